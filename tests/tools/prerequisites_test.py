# SPDX-License-Identifier: Apache-2.0
"""What tools/demo and tools/test do on a machine that lacks something. Scripts on the PATH play that machine's
programs, so these tests need no root and install nothing."""

import contextlib
import io
import os
import shutil
import tempfile
import unittest
from pathlib import Path
from unittest import mock

from lab import build, demo, distribution, prerequisites, rootfs
from lab.lab import Lab
from lab.settings import LabError
from suite import machine, modes

REFUSES = "echo 'unshare: unshare failed: Operation not permitted' >&2; exit 1"
NO_CANDIDATE = "echo \"E: Package 'haproxy' has no installation candidate\"; echo E: $* >&2; exit 1"


class PlayedMachine(unittest.TestCase):
    """Root on a Debian 12 that allows everything and has no package installed."""

    def setUp(self):
        self.top = Path(self.enterContext(tempfile.TemporaryDirectory()))
        for name in prerequisites._FILES_THAT_FIND:
            (self.top / name).parent.mkdir(parents=True)
            shutil.copy(Path(build.ROOT, name), self.top / name)
        (self.top / "bin").mkdir()
        (self.top / "calls").touch()
        (self.top / "mounts").write_text(f"none {self.top} cgroup2 rw 0 0\n")
        for name in ("unshare", "ip", "apt-get", "apt-config", "dpkg-query", "mmdebstrap", "cmake"):
            self.program(name, "")
        cache = str(self.top / "cache")
        for patch in (mock.patch.dict(os.environ, PATH=f"{self.top}/bin:{os.environ['PATH']}", DUET_TEST_STRICT=""),
                      mock.patch.multiple(prerequisites, ROOT=str(self.top), CACHE=cache, DATA=str(self.top / "data"),
                                          _MOUNTS=self.top / "mounts"),
                      mock.patch.multiple(rootfs, CACHE=cache, CONTAINED=[]),
                      mock.patch.object(build, "ROOT", str(self.top)),
                      mock.patch.object(distribution, "sources_for", return_value=[]),
                      contextlib.redirect_stdout(io.StringIO())):
            self.enterContext(patch)
        os.environ.pop("SUDO_USER", None)
        self.user = self.enterContext(mock.patch("os.geteuid", return_value=0))
        self.disk = self.enterContext(mock.patch("shutil.disk_usage", return_value=mock.Mock(free=10**12)))()
        self.system = self.enterContext(mock.patch.object(
            distribution, "of_machine", return_value=distribution.Distribution("bookworm", "bookworm")))

    def program(self, name, script):
        path = self.top / "bin" / name
        path.write_text(f'#!/bin/sh\necho {name} "$@" >>{self.top}/calls\n{script}\n')
        path.chmod(0o755)

    def calls(self):
        return (self.top / "calls").read_text()


class Demo(PlayedMachine):
    def refusal(self, before="apt-get"):
        """The error of `up`, which must have short lines and come before a call of `before`."""
        with self.assertRaises(LabError) as caught, mock.patch.object(Lab, "lock", side_effect=AssertionError):
            demo.up(Lab("played"), None)
        self.assertNotIn(before, self.calls())
        self.assertLessEqual(max(map(len, str(caught.exception).splitlines())), 100)
        return " ".join(str(caught.exception).split())

    def test_a_container_learns_all_that_it_lacks(self):
        self.program("unshare", REFUSES)
        (self.top / "mounts").write_text("none /nonexistent cgroup2 ro 0 0\n")
        self.assertRegex(self.refusal(), r"namespaces .*\(Operation not permitted\) - cgroups .*--privileged.*simulate")

    def test_a_user_is_offered_the_simulation(self):
        self.user.return_value = 1000
        self.assertRegex(self.refusal(), "need root .*as root.* sudo .*tools/demo simulate")

    def test_a_hint_has_sudo_unless_root_has_typed_the_command(self):
        self.assertRegex(prerequisites._how_to_install(["build"]), "^apt-get install")
        with mock.patch.dict(os.environ, SUDO_USER="someone"):
            self.assertRegex(prerequisites._how_to_install(["build"]), "^sudo apt-get install")
        self.user.return_value = 1000
        self.assertRegex(prerequisites._how_to_install(["build"]), "^sudo apt-get install")

    def test_the_first_pages_need_no_sudo(self):
        checkout = Path(__file__).parents[2]
        for page in ("README.md", "CONTRIBUTING.md", "docs/start/tutorial.md"):
            self.assertNotRegex((checkout / page).read_text(encoding="utf-8"), r"sudo \w", page)
        self.assertRegex((checkout / "README.md").read_text(encoding="utf-8"),
                         r"(?ms)^    tools/demo up$.*^    tools/test$")

    def test_a_kernel_without_overlays_or_bridges(self):
        self.program("unshare", 'case "$*" in *overlay*|*bridge*) exit 32;; esac')
        self.assertRegex(self.refusal(), "an overlay .*volumes.* a bridge .*modules")

    def test_a_full_disk(self):
        self.disk.free = 5 * 10**6
        self.assertRegex(self.refusal(), "5 MB are free for .*cache and .*data")
        self.assertRaisesRegex(LabError, "build/gate", demo.simulate)

    def test_the_versions_of_ubuntu_22_04(self):
        self.program("cmake", "echo cmake version 3.22.1")
        self.program("protoc", "echo libprotoc 3.12.4")
        self.program("g++", "echo 'g++ (Ubuntu 11.4.0-1ubuntu1~22.04) 11.4.0'")
        self.assertRegex(self.refusal(), r"cmake is 3.22, but 4.4 .* g\+\+ is 11.4, but 16.1 .* tools/toolchain "
                                         r".* protoc is 3.12, but 3.14")
        with mock.patch("sys.version_info", (3, 10, 12)):
            self.assertIn("Python is 3.10, but 3.11", self.refusal())

    def test_the_real_cmake_names_each_missing_library(self):
        (self.top / "bin/cmake").unlink()
        with open(self.top / prerequisites._FILES_THAT_FIND[0], "a", encoding="utf-8") as searches:
            searches.write("find_package(Absent REQUIRED)\npkg_check_modules(GONE REQUIRED libgone>=2)\n"
                           "find_library(LOST NAMES lost REQUIRED)\nfind_library(OPTIONAL NAMES optional)\n")
        self.assertIn("does not find: Absent, libgone>=2, lost Fix: apt-get install", self.refusal("mmdebstrap"))

    def test_a_package_that_the_nodes_cannot_have(self):
        self.program("apt-get", '[ "$1" != download ]')
        self.program("mmdebstrap", NO_CANDIDATE)
        self.assertIn("'haproxy' has no installation candidate", self.refusal("cmake --preset"))

    def test_old_indexes_of_the_machine_are_no_obstacle(self):
        self.program("apt-get", "exit 100")
        self.assertEqual(prerequisites.for_nodes_after_installation("base"), [])

    def test_a_failure_of_the_file_system_ends_the_build(self):
        self.program("cmake", f'[ "$1" != --build ] || {{ sleep 100; echo compiled >>{self.top}/calls; }}')
        self.program("mmdebstrap",
                     f"for _ in $(seq 600); do grep -q 'cmake --build' {self.top}/calls && break; sleep 0.1; done\n"
                     + NO_CANDIDATE)
        self.assertIn("'haproxy' has no installation candidate", self.refusal("compiled"))
        self.assertIn("cmake --build", self.calls())

    def test_the_simulation_needs_neither_root_nor_debian(self):
        self.user.return_value, self.system.side_effect = 1000, LabError("needs Debian")
        with mock.patch("lab.simulated.run", return_value=7):
            self.assertEqual(demo.run(mock.Mock(command="simulate")), 7)
        self.assertNotRegex(self.calls(), "apt-get|dpkg|unshare")


class Suite(PlayedMachine):
    def test_where_nodes_run_no_test_may_skip_itself(self):
        self.assertEqual(machine.prepare(modes.MODES["gate"])[modes.NODES], [])
        self.assertEqual(os.environ[machine.STRICT], "1")

    def test_a_container_gets_no_packages_for_nodes(self):
        self.program("unshare", REFUSES)
        self.assertRaisesRegex(LabError, "namespaces", machine.prepare, modes.MODES["vm"])
        self.assertNotIn("apt-get", self.calls())
        self.assertIn("namespaces", machine.prepare(modes.MODES["gate"])[modes.NODES][0].what)
        self.assertIn("clang-tidy", self.calls())
        self.assertNotIn("qemu", self.calls())
        self.assertEqual(os.environ[machine.STRICT], "")

    def test_root_on_another_distribution(self):
        self.system.side_effect = LabError("needs Debian")
        self.assertEqual(machine.prepare(modes.MODES["unit"]), {})
        lacks = machine.prepare(modes.MODES["gate"])
        self.assertEqual({what for what in lacks if lacks[what]}, {modes.NODES, modes.LINTERS})
        self.assertRaisesRegex(LabError, "Debian 12", machine.prepare, modes.MODES["lint"])
        self.assertNotRegex(self.calls(), "apt-get|dpkg")

    def test_the_libraries_are_enough_if_apt_fails(self):
        self.program("apt-get", "echo E: no network; exit 100")
        self.assertEqual(machine.prepare(modes.MODES["unit"]), {})
        self.assertIn("no network", machine.prepare(modes.MODES["gate"])[modes.NODES][0].what)


if __name__ == "__main__":
    unittest.main()
