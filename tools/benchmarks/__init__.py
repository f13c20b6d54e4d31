# SPDX-License-Identifier: Apache-2.0
"""The measurements of tools/bench, on the nodes of tools/lab.

bench.py has the pairs that are compared and the usual figures. Each other *_bench.py adds figures of one kind.
"""
