# SPDX-License-Identifier: Apache-2.0
"""Which distributions the tools accept, and which package sources they take for the nodes."""

import tempfile
import unittest
from pathlib import Path
from unittest import mock

from lab import distribution, packages, rootfs
from lab.settings import LabError


class Identify(unittest.TestCase):
    def test_debian_and_derivatives(self):
        for release, version, expected in (({"ID": "debian"}, "12.11\n", ("bookworm", "bookworm")),
                                           ({"ID": "debian"}, "13.1\n", ("trixie", "trixie")),
                                           ({"ID": "linuxmint", "VERSION_CODENAME": "faye"}, "12.1", ("bookworm",) * 2),
                                           ({"UBUNTU_CODENAME": "noble"}, "trixie/sid\n", ("trixie", "noble"))):
            self.assertEqual(distribution.identify(release, version), expected)

    def test_others_are_refused_by_name(self):
        for version in ("11.9", "forky/sid", ""):
            with self.assertRaisesRegex(LabError, "this is Other OS"):
                distribution.identify({"PRETTY_NAME": "Other OS"}, version)


class Sources(unittest.TestCase):
    def test_only_the_archives_of_the_distribution_count(self):
        with tempfile.TemporaryDirectory() as folder:
            apt = Path(folder)
            (apt / "sources.list.d").mkdir()
            (apt / "sources.list").write_text("deb http://a.example trixie contrib main\n"
                                              "# deb http://b.example trixie main\n"
                                              "deb http://c.example trixie vendor\n"
                                              "deb http://d.example vendor-trixie main\n")
            (apt / "sources.list.d/x.sources").write_text(
                "Types: deb\nURIs: http://e.example\nSuites: trixie-updates trixie-backports\nComponents: main\n"
                "Signed-By: /k.gpg\n\nTypes: deb\nEnabled: no\nURIs: http://f.example\nSuites: trixie\n"
                "Components: main\n")
            self.assertEqual(distribution.package_sources("trixie", apt),
                             ["deb http://a.example trixie contrib main",
                              "deb [signed-by=/k.gpg] http://e.example trixie-updates main"])


class Ubuntu(unittest.TestCase):
    def test_universe_counts_on_a_line_of_its_own(self):
        apt = Path(self.enterContext(tempfile.TemporaryDirectory()))
        lines = ["deb http://a.example noble main restricted", "deb http://a.example noble universe"]
        (apt / "sources.list").write_text("\n".join(lines))
        self.assertEqual(distribution.package_sources("noble", apt), lines)

    def asked_for(self, recipe):
        """The packages that mmdebstrap is asked for on Ubuntu 24.04."""
        with (mock.patch.multiple(distribution, of_machine=lambda: distribution.Distribution("trixie", "noble"),
                                  sources_for=lambda suite: []),
              mock.patch("lab.procs.run", return_value=mock.Mock(returncode=0, stdout="")) as run):
            rootfs._bootstrap(recipe, "root")
        return {word.removeprefix("--include=") for word in run.call_args.args[0]}

    def test_the_nodes_get_the_names_of_their_own_archive(self):
        names = {"resource-agents", "resource-agents-base", "resource-agents-extra"}
        self.assertEqual(self.asked_for("base") & names, names - {"resource-agents"})
        self.assertEqual(self.asked_for("debian13") & names, {"resource-agents"})

    def test_each_translated_name_is_in_use(self):
        used = set(Path(packages.LIST).read_text(encoding="utf-8").split()).union(*rootfs.RECIPES.values())
        self.assertLessEqual(set(packages._IN_UBUNTU), used)


if __name__ == "__main__":
    unittest.main()
