# SPDX-License-Identifier: Apache-2.0
"""No folder of the product, of tools or of tests/e2e is too crowded to take in at a glance."""
from collections import Counter

from .tree import PRODUCT

FILES = 50
CHECKED = tuple(f"{top}/" for top in (*PRODUCT, "proto", "tools", "tests/e2e"))
# These folders have one subject each and are larger. They may not grow.
CEILINGS = {"core/policy": 86, "core/codec": 63, "daemon/virtd": 54}


def _filled(folder, files):
    return {f"{folder}/{number}.txt": "" for number in range(files)}


class Folders:
    BAD = [
        (_filled("daemon/execd", FILES + 1), "daemon/execd: 51 files, at most 50"),
        (_filled("tools", FILES + 1), "tools: 51 files"),
        (_filled("tests/e2e/fencing", FILES + 1), "tests/e2e/fencing: 51 files"),
        (_filled("core/policy", CEILINGS["core/policy"] + 1), "core/policy: "),
        (_filled("core/policy/part", FILES + 1), "core/policy/part: 51 files"),
    ]
    GOOD = [
        {**_filled("tools/lab", FILES), **_filled("tools/lab/part", FILES)},
        _filled("core/policy", CEILINGS["core/policy"]),
        {**_filled("tests/unit/cli", FILES + 1), **_filled("docs", FILES + 1)},
    ]

    @staticmethod
    def find(tree):
        sizes = Counter(path.rpartition("/")[0] for path in tree.files if path.startswith(CHECKED))
        return [f"{folder}: {size} files, at most {limit}; split it into parts whose names say what belongs there"
                for folder, size in sizes.items() if size > (limit := CEILINGS.get(folder, FILES))]
