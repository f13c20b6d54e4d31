# SPDX-License-Identifier: Apache-2.0
"""The cache of disk images for emulated machines."""

import errno
import tempfile
import unittest
from pathlib import Path
from unittest import mock

from lab import bootable


def make_image(layers, _prepare, path):
    Path(path).write_text(layers[-1], encoding="ascii")


class ImageCache(unittest.TestCase):
    def setUp(self):
        self.cache, self.layer, self.labs = (Path(self.enterContext(tempfile.TemporaryDirectory())) for _ in range(3))
        self.enterContext(mock.patch.multiple(bootable, CACHE=str(self.cache), _make=make_image))

    def check_eviction(self):
        roots = [f"root{number}" for number in range(bootable.KEPT + 1)]
        for root in roots:
            bootable.image([str(self.layer), root], (), str(self.labs / root))
        self.assertEqual(len(list(self.cache.glob("disk-*"))), bootable.KEPT)
        self.assertEqual([(self.labs / root).read_text(encoding="ascii") for root in roots], roots)

    def test_a_lab_keeps_an_image_that_the_cache_evicts(self):
        self.check_eviction()

    def test_a_lab_on_another_file_system_keeps_its_image(self):
        with mock.patch("os.link", side_effect=OSError(errno.EXDEV, "Invalid cross-device link")):
            self.check_eviction()


if __name__ == "__main__":
    unittest.main()
