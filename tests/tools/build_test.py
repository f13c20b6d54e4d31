# SPDX-License-Identifier: Apache-2.0
"""The demo and the gate share the quick build, and nobody is handed its packages."""

import glob
import json
import shutil
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path
from unittest import mock

from lab import build
from suite import modes, parts


class QuickBuild(unittest.TestCase):
    def folder(self, quick):
        folder = self.enterContext(tempfile.TemporaryDirectory())
        Path(folder, "CMakeCache.txt").write_text(f"DUET_QUICK:BOOL={quick}\n")
        return folder

    def package(self, folder):
        return subprocess.run([sys.executable, Path(build.ROOT, "tools/package"), "--build", folder],
                              capture_output=True, text=True, check=False, timeout=60)

    def test_the_demo_and_the_gate_configure_one_folder_alike(self):
        root = self.enterContext(tempfile.TemporaryDirectory())
        with mock.patch.object(build, "ROOT", root), mock.patch("lab.procs.follow", return_value=(0, "")) as demo:
            build.quick(["duet_product"])
        with mock.patch.object(parts, "ROOT", root), mock.patch("suite.command.run") as gate:
            modes.MODES["gate"].stages(None)[0].parts[0].run()
        self.assertEqual(demo.call_args_list[0].args[0], gate.call_args_list[0].args[1])

    def test_only_the_cache_of_an_older_compiler_is_discarded(self):
        folder = self.folder("ON")
        self.assertIn("--fresh", build.commands("gate", folder, [], [])[0])
        Path(folder, "CMakeCache.txt").write_text("DUET_HAS_GCC_16:INTERNAL=1\n")
        self.assertNotIn("--fresh", build.commands("gate", folder, [], [])[0])

    def test_the_compiler_of_debian_12_is_refused(self):
        folder = self.enterContext(tempfile.TemporaryDirectory())
        if not shutil.which("g++-12"):
            self.skipTest("needs g++-12")
        refused = subprocess.run(["cmake", "-S", build.ROOT, "-B", folder, "-DCMAKE_CXX_COMPILER=g++-12"],
                                 capture_output=True, text=True, check=False, timeout=300)
        self.assertIn("Duet needs GCC 16 or later", refused.stderr)
        self.assertIn("--fresh", build.commands("release", folder, [], [])[0])

    def test_a_pattern_finds_only_hardened_packages(self):
        for quick, found in (("ON", []), ("OFF", ["packages/duet.deb"])):
            folder = self.folder(quick)
            packages = Path(build.package_folder(folder, "packages"))
            packages.mkdir(parents=True)
            (packages / "duet.deb").touch()
            self.assertEqual(glob.glob("**/*.deb", root_dir=folder, recursive=True), found)

    def test_the_quick_build_is_not_packed_for_users(self):
        refused = self.package(self.folder("ON"))
        self.assertEqual(refused.returncode, 1)
        self.assertIn("not hardened. Leave out --build", refused.stderr)

    def test_a_folder_without_a_build_is_named(self):
        self.assertIn("/missing is not a build directory", self.package(self.folder("OFF") + "/missing").stderr)


class DevPreset(unittest.TestCase):
    def test_each_source_has_a_compile_command(self):
        folder = self.enterContext(tempfile.TemporaryDirectory())
        subprocess.run(build.commands("dev", folder, [], [])[0], cwd=build.ROOT, capture_output=True, check=True,
                       timeout=600)
        commands = {entry["file"]: entry["command"]
                    for entry in json.loads(Path(folder, "compile_commands.json").read_text())}
        sources = {str(path) for top in Path(build.ROOT).glob("[a-z]*") if top.name not in ("build", "debian")
                   for path in top.rglob("*.cpp")}
        self.assertGreater(len(sources), 800)
        self.assertEqual(sources - commands.keys(), set())
        self.assertIn("-DDUET_EXECD=", commands[f"{build.ROOT}/tests/integration/execd/executor.cpp"])


if __name__ == "__main__":
    unittest.main()
