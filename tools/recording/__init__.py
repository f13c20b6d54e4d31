# SPDX-License-Identifier: Apache-2.0
"""The parts of tools/record-demo: `terminal` runs commands and reads their screens, and `svg` animates the screens."""
