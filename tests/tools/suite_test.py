# SPDX-License-Identifier: Apache-2.0
"""What the modes of tools/test choose, and how they count."""

import contextlib
import io
import json
import subprocess
import tempfile
import threading
import unittest
from pathlib import Path
from unittest import mock

from harness import runner
from lab import released
from lab.prerequisites import Lack
from suite import changed, command, inputs, machine, modes, named, parts, passes, real_nodes, run

ROOT = Path(command.ROOT)
NO_PASSES = mock.Mock(run=lambda name, tests, *_: tests())


def names(mode):
    return [part.name for stage in modes.MODES[mode].stages(NO_PASSES) for part in (*stage.parts, *stage.beside)]


def end_to_end_parts(mode):
    return [part for stage in modes.MODES[mode].stages(NO_PASSES) for part in stage.parts
            if getattr(part.run, "func", None) is modes.real_nodes.end_to_end]


class Modes(unittest.TestCase):
    def test_only_seeds_and_release_take_seeds_from_the_clock(self):
        fresh = {name for name, mode in modes.MODES.items() if name != "changed"
                 for stage in mode.stages(NO_PASSES) for part in (*stage.parts, *stage.beside)
                 if getattr(part.run, "func", None) in (parts.fresh_seeds, parts.campaign)}
        self.assertEqual(fresh, {"seeds", "release"})

    def test_the_gate_and_full_put_the_shipped_build_on_the_nodes(self):
        for mode, build in (("gate", modes._SHIPPED), ("full", modes._RELEASE)):
            self.assertEqual({part.run.args[1] for part in end_to_end_parts(mode)}, {"release"})
            self.assertTrue(all(build.name in part.needs for part in end_to_end_parts(mode)))
            self.assertEqual(build.run.args[1], "release")
            self.assertIn("-DDUET_WARNINGS_AS_ERRORS=ON", build.run.args[3])

    def test_full_builds_its_checker_after_tools_package(self):
        self.assertIn("-DBUILD_TESTING=ON", modes._RELEASE.run.args[3])

    def test_full_has_all_of_the_gate(self):
        self.assertEqual(set(names("gate")) - set(names("full")), {modes.PRODUCT, modes.TESTS, modes._SHIPPED.name})

    def test_release_has_all_of_the_other_modes(self):
        others = {name for mode in ("full", "vm", "debian13", "portability") for name in names(mode)}
        # The release mode tests the RPMs among its end-to-end tests.
        self.assertEqual(others - set(names("release")), {modes.PRODUCT, "RPMs on real nodes"})

    def release(self, failing=""):
        """The parts of `release` that run if the part `failing` fails, in their order, and the results."""
        ran, results = [], {}

        def stand_in(part):
            return part._replace(run=lambda: ran.append(part.name) or parts.Count(1, int(part.name == failing)))

        stages = [stage.with_rows(lambda row: list(map(stand_in, row)))
                  for stage in modes.MODES["release"].stages(NO_PASSES)]
        with contextlib.redirect_stdout(io.StringIO()), mock.patch.object(command, "end_all"):
            run._run_stages(stages, NO_PASSES, results, {})
        return ran, results

    def test_a_release_begins_with_fresh_seeds_and_ends_if_they_fail(self):
        ran, results = self.release("fresh seeds")
        self.assertEqual(ran, [modes.SIMULATOR, "fresh seeds", *(f"campaign of {name}" for name in modes.CAMPAIGNS)])
        self.assertIn("not run, because of fresh seeds", results["the rest"].causes[0])

    def test_other_distributions_come_last_and_only_if_nothing_has_failed(self):
        others = {*names("debian13"), *names("portability"), "build file by file"} - {
            *names("full"), modes.PRODUCT, "RPMs on real nodes"}
        everything = self.release()[0]
        self.assertEqual(sorted(everything), sorted(set(names("release"))))
        self.assertEqual(set(everything[-len(others):]), others)
        self.assertEqual(set(self.release("unit")[0]), set(everything) - others)

    def test_the_release_preset_keeps_the_warning_option_of_the_suite(self):
        # tools/package configures build/release again. A reset of the option would recompile the tested build.
        presets = json.loads((ROOT / "CMakePresets.json").read_text(encoding="utf-8"))["configurePresets"]
        release = next(preset for preset in presets if preset["name"] == "release")
        self.assertIsNone(release["cacheVariables"]["DUET_WARNINGS_AS_ERRORS"])

    def end_to_end_tests(self, mode):
        chosen = {part.run.args[2] for part in end_to_end_parts(mode)}
        return {test for test in self.all_tests if runner.part_of(test[0], test[2]) in chosen}

    def test_each_end_to_end_test_has_its_mode(self):
        self.all_tests = set(runner.discover(long=True))
        on_demand = {test for test in self.all_tests if getattr(test[2], "on_demand", False)}
        self.assertEqual(self.end_to_end_tests("release"), self.all_tests - on_demand)
        emulated = {test for test in self.all_tests if getattr(test[2], "vm", False)}
        long = {test for test in self.all_tests if getattr(test[2], "long", False)}
        other_builds = {test for test in self.all_tests
                        if test[0] in ("packages/test_upgrade", "packages/test_debian13")}
        self.assertEqual(self.end_to_end_tests("vm"), emulated - long)
        self.assertEqual(self.end_to_end_tests("full"), self.all_tests - emulated - long - other_builds)

    def test_only_the_long_modes_skip_what_has_passed(self):
        self.assertEqual({name for name, mode in modes.MODES.items() if mode.continues}, {"full", "vm", "release"})

    def test_a_part_needs_only_what_has_ended_before_it_or_what_it_can_wait_for(self):
        for name in modes.MODES.keys() - {"changed"}:
            ended = set()
            for stage in modes.MODES[name].stages(NO_PASSES):
                for part in (*stage.beside, *stage.parts):
                    self.assertLessEqual(set(part.needs), ended, name)
                    ended.add(part.name)

    def test_single_parts_come_with_what_they_need(self):
        stages = modes.MODES["full"].stages(NO_PASSES)
        chosen = [part.name for stage in modes.only(stages, ["mutants", "unit"])
                  for part in (*stage.parts, *stage.beside)]
        self.assertEqual(chosen, ["build", "unit", "sanitizer build", "mutants"])
        self.assertRaisesRegex(modes.LabError, "no part 'mutant'.* mutants", modes.only, stages, ["mutant"])

    def run_stage(self, build):
        """Runs a stage whose test needs `build` from the parallel row, which continues until the test has run."""
        results, reached, tested = {}, threading.Event(), threading.Event()
        own = [modes.Part("first", (), lambda: reached.set() or parts.Count(1)),
               modes.Part("test", ("build",), lambda: parts.Count(1)),
               modes.Part("last", (), lambda: tested.set() or parts.Count(1))]
        beside = [modes.Part("build", (), lambda: reached.wait(60) and build()),
                  modes.Part("more", (), lambda: parts.Count(int(tested.wait(60))))]
        with contextlib.redirect_stdout(io.StringIO()), mock.patch.object(command, "end_all"):
            run._run_stages([modes.Stage(own, beside)], NO_PASSES, results, {})
        return {name for name, count in results.items() if count.failed}

    def test_a_part_waits_for_what_it_needs_of_the_other_row_and_no_longer(self):
        self.assertEqual(self.run_stage(lambda: parts.Count(1)), set())
        self.assertEqual(self.run_stage(lambda: parts.Count(0, 1)), {"build", "test"})
        self.assertRaises(ZeroDivisionError, self.run_stage, lambda: 1 / 0)

    def test_an_interruption_ends_the_other_row_without_counting_failures(self):
        logs, results = self.enterContext(tempfile.TemporaryDirectory()), {}

        def interrupt():
            raise KeyboardInterrupt

        for start in (lambda: command.run("sleep", ["sleep", "60"], 60).status,
                      lambda: command.capture(["sleep", "60"], logs, 60)[0]):
            beside = [modes.Part(name, (), lambda: parts.Count(0, int(start() != 0))) for name in ("ended", "next")]
            stage = modes.Stage([modes.Part("interrupted", (), interrupt)], beside)
            with contextlib.redirect_stdout(io.StringIO()), \
                    mock.patch.multiple(command, _ending=threading.Event(), LOGS=logs):
                self.assertRaises(KeyboardInterrupt, run._run_stages, [stage], NO_PASSES, results, {})
            self.assertEqual(results, {})

    def test_each_release_has_fixtures_and_the_last_one_is_the_floor(self):
        versions = {release.version for release in released.RELEASES}
        self.assertEqual({path.name for path in (ROOT / "tests/releases").iterdir() if path.is_dir()}, versions)
        self.assertIn(f'oldest_release = "{released.RELEASES[-1].version}"',
                      (ROOT / "core/model/features.hpp").read_text(encoding="utf-8"))

    def test_the_gate_runs_each_of_its_end_to_end_tests_and_shares_the_machine_only_where_allowed(self):
        labs = {runner.GATE_PARTS[part.run.args[2]]: part.run.args[3] for part in end_to_end_parts("gate")}
        self.assertEqual({runner.part_of(file, function) for file, _, function in runner.of_the_gate()}, set(labs))
        self.assertEqual(labs["alone"], 1)


class FailedSeeds(unittest.TestCase):
    # Seed 7 violates an invariant and is shrunk. Seed 17 crashes, which leaves no plan.
    SIMULATOR = """#!/bin/sh
while [ $# -gt 0 ]; do
  case $1 in --plans) echo shrunk >"$2/S1-7.plan";; --print-plan) echo whole >"$2"; exit 10;; esac
  shift
done
echo 'replay:   duet-sim --seed 7 --trace out.jsonl   story: duet-sim --seed 7 --explain'
echo 'replay:   duet-sim --clones --seed 17 --explain'
echo '20 seeds, 2 failed'
exit 11
"""

    def corpus_after(self, part):
        corpus, logs = (self.enterContext(tempfile.TemporaryDirectory()) for _ in range(2))
        simulator = Path(logs, "duet-sim")
        simulator.write_text(self.SIMULATOR)
        simulator.chmod(0o755)
        with (mock.patch.multiple(parts, CORPUS=corpus, _simulator=lambda _: str(simulator)),
              mock.patch.object(command, "LOGS", logs), contextlib.redirect_stdout(io.StringIO())):
            self.assertEqual(part().failed, 2)
        return {path.name: path.read_text() for path in Path(corpus).iterdir()}

    def test_a_fresh_one_joins_the_corpus(self):
        for part in (lambda: parts.fresh_seeds(1, 1), lambda: parts.campaign("campaign", [], 1)):
            self.assertEqual(self.corpus_after(part), {"S1-7.plan": "shrunk\n", "seed-17.plan": "whole\n"})

    def test_a_fixed_one_does_not(self):
        self.assertEqual(self.corpus_after(lambda: parts.simulator("seeds", 20, [])), {})


class RememberedPasses(unittest.TestCase):
    def setUp(self):
        self.root = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.enterContext(contextlib.redirect_stdout(io.StringIO()))
        subprocess.run(["git", "init", self.root], capture_output=True, check=True)
        (self.root / "tests/e2e").mkdir(parents=True)
        for name, text in {".gitignore": "build", "main.cpp": "", "tests/e2e/test_a.py": "", "tests/e2e/test_b.py": "",
                           "tests/e2e/test_c.py": "from test_a import ready"}.items():
            (self.root / name).write_text(text)

    def what_runs(self, recalls=True, failing=(), meanwhile=lambda: None):
        ran, remembered = [], passes.Passes(self.root, recalls)
        for name in ("unit", "a", "b", "c"):
            reads = ["*.cpp", "build/unit"] if name == "unit" else real_nodes.file_reads(f"test_{name}", "release")

            def tests(name=name):
                ran.append(name)
                meanwhile()
                return parts.Count(7, int(name in failing))
            self.assertEqual(remembered.run(name, tests, reads).passed, 7)
        return ran

    def test_only_what_has_not_passed_runs_again(self):
        self.assertEqual(self.what_runs(failing=["b"]), ["unit", "a", "b", "c"])
        self.assertEqual(self.what_runs(), ["b"])
        self.assertEqual(self.what_runs(), [])

    def test_a_later_failure_deletes_a_pass(self):
        self.what_runs()
        self.assertEqual(self.what_runs(recalls=False, failing=["unit"]), ["unit", "a", "b", "c"])
        self.assertEqual(self.what_runs(), ["unit"])

    def test_a_changed_source_or_variable_repeats_everything(self):
        self.what_runs()
        (self.root / "main.cpp").write_text("changed")
        self.assertEqual(len(self.what_runs()), 4)
        with mock.patch.dict("os.environ", DUET_FENCE_AGENT="original"):
            self.assertEqual(len(self.what_runs()), 4)

    def test_a_changed_test_repeats_its_file_and_those_that_import_it(self):
        self.what_runs()
        (self.root / "tests/e2e/test_a.py").write_text("changed")
        self.assertEqual(self.what_runs(), ["a", "c"])

    def test_a_changed_program_repeats_its_tests(self):
        program = self.root / "build/unit/folder/program"
        program.parent.mkdir(parents=True)
        program.touch(0o755)
        self.what_runs()
        program.with_name("log").write_text("no program")
        self.assertEqual(self.what_runs(), [])
        program.write_text("changed")
        self.assertEqual(self.what_runs(), ["unit"])

    def test_a_changed_page_repeats_the_tests_that_can_read_it(self):
        (self.root / "docs").mkdir()
        (self.root / "tests/e2e/test_a.py").write_text('open(os.path.join(ROOT, "docs", "README.md"))')
        (self.root / "tests/e2e/test_b.py").write_text('open(f"docs/{name}.md")')
        self.what_runs()
        for page, repeated in (("docs/README.md", ["a", "b", "c"]), ("CHANGELOG.md", ["b"])):
            (self.root / page).write_text("changed")
            self.assertEqual(self.what_runs(), repeated)

    def test_a_build_is_repeated_when_its_result_is_gone(self):
        result = self.root / "build/result"
        build = mock.Mock(side_effect=lambda: result.mkdir(parents=True) or parts.Count(1))
        for calls in (1, 2):
            for _ in range(2):
                passes.Passes(self.root, True).run("build", build, ["*.cpp"], "build/result")
            self.assertEqual(build.call_count, calls)
            result.rmdir()

    def test_a_part_with_skips_runs_again(self):
        passes.Passes(self.root, True).run("unit", lambda: parts.Count(7, skipped=["needs root"]), ["*.cpp"])
        self.assertIn("unit", self.what_runs())

    def test_a_pass_during_an_edit_does_not_count(self):
        self.what_runs(meanwhile=lambda: (self.root / "main.cpp").write_text("changed"))
        (self.root / "main.cpp").write_text("")
        self.assertEqual(len(self.what_runs()), 4)


class InputsOfThisCheckout(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        checkout = passes._checkout(ROOT)
        if checkout is None:
            raise unittest.SkipTest("no git checkout, so no pass is recorded")
        reads = {part.name: part.reads for stage in modes.MODES["release"].stages(NO_PASSES)
                 for part in (*stage.parts, *stage.beside) if part.reads}
        cls.files = {"setup/test_newcomer", "failover/test_power", "compatibility/test_automation",
                     "packages/test_debs", "setup/test_readme", "monitoring/test_prometheus"}
        reads |= {file: real_nodes.file_reads(file, "release") for file in cls.files}
        cls.inputs = {name: inputs.files(ROOT, checkout, patterns) for name, patterns in reads.items()}
        cls.simulated = {name for name, patterns in reads.items() if "build/gate/tests/sim/duet-sim" in patterns}

    def voided_by(self, path):
        self.assertTrue((ROOT / path).is_file(), path)
        return {name for name, found in self.inputs.items() if path in found}

    def test_what_voids_end_to_end_passes(self):
        for path, voided in {"cli/main.cpp": self.files, "systemd/duetd.service": self.files,
                             "debian/duet.postinst": self.files, "examples/haproxy-pair/cluster.sh": self.files,
                             "tools/lab/node.py": self.files, "tests/e2e/harness/cluster.py": self.files,
                             "tests/e2e/agents/Puppet": self.files, "tools/packages.txt": self.files,
                             "tools/suite/real_nodes.py": self.files,
                             "docs/reference/fencing.md": {"packages/test_debs"},
                             "docs/man/duet.8.scd": {"packages/test_debs"},
                             "tests/e2e/packages/manifest.txt": {"packages/test_debs"},
                             "docs/start/virtual-machines.md": {"packages/test_debs", "setup/test_newcomer"},
                             "docs/start/tutorial.md": {"packages/test_debs", "setup/test_readme"},
                             "examples/ansible/README.md": {"packages/test_debs", "compatibility/test_automation"},
                             "tools/demo": {"setup/test_newcomer", "setup/test_readme"},
                             "tests/golden/cli/cluster/setup.txt": {"setup/test_newcomer"},
                             "tests/e2e/monitoring/rules_test.yml": {"monitoring/test_prometheus"},
                             "tests/e2e/failover/test_power.py": {"failover/test_power"},
                             "tests/unit/cli/schema_test.cpp": set(), "tools/suite/lint.py": set()}.items():
            self.assertEqual(self.voided_by(path) & self.files, voided, path)

    def test_the_simulator_depends_neither_on_the_command_line_nor_on_real_nodes(self):
        simulated = self.simulated - {"mutants"} | {"simulator"}  # unit tests find some mutants
        self.assertLessEqual({"fresh seeds", "campaign of storms", "fixed seeds", "each fault"}, simulated)
        for path in ("cli/main.cpp", "tests/e2e/failover/test_power.py", "docs/reference/fencing.md"):
            self.assertEqual(self.voided_by(path) & simulated, set(), path)
        self.assertIn("simulator", self.voided_by("docs/start/tutorial.md"))

    def test_other_compilers_depend_on_the_sources(self):
        builds = {modes.DEBIAN_13_BUILD, "build with the libraries of RHEL 9", "build file by file"}
        self.assertLessEqual(builds, self.voided_by("proto/state.proto"))
        self.assertEqual(builds & self.voided_by("tests/e2e/failover/test_power.py"), set())


class Changed(unittest.TestCase):
    def test_a_file_selects_the_tests_of_its_folder(self):
        for path, programs, simulator in [("core/policy/trouble.cpp", ["policy_test"], True),
                                          ("cli/commands/drills/drill.cpp", ["cli_test"], False),
                                          ("status/events.cpp", ["cli_test"], False),
                                          ("tests/unit/platform/log/log_test.cpp", ["log_test"], False),
                                          ("proto/state.proto", ["codec_test"], False),
                                          ("tests/sim/main.cpp", ["sim_test"], True)]:
            self.assertEqual(changed.select(ROOT, [path]), (programs, simulator, []))

    def test_a_file_without_unit_tests_is_named(self):
        paths = ["README.md", "tests/integration/tls/flood_test.cpp"]
        self.assertEqual(changed.select(ROOT, paths), ([], False, paths))

    def test_edits_or_else_the_last_commit(self):
        root = Path(self.enterContext(tempfile.TemporaryDirectory()))
        git = ["git", "-C", root, "-c", "user.name=test", "-c", "user.email=test@example.org"]
        for name in ("first", "second"):
            (root / name).write_text("1")
            for words in (["init"], ["add", "."], ["commit", "-m", name]):
                subprocess.run([*git, *words], capture_output=True, check=True)
        self.assertEqual(changed.edited(root), ["second"])
        (root / "first").write_text("2")
        (root / "a new one").write_text("1")
        self.assertEqual(changed.edited(root), ["a new one", "first"])


class Named(unittest.TestCase):
    tests = {"policy_test": named.Test(["unit"]), "base_test": named.Test(["unit"]), "sim.stories": named.Test(["sim"]),
             "xvm.interop.impostor": named.Test(["integration"]),
             "tools.suite": named.Test(["tools"], ["python3", __file__])}

    def test_a_text_finds_each_kind_of_case(self):
        story = next(ROOT.glob("tests/scenario/*.story")).name
        golden = next(ROOT.glob("tests/golden/policy/*/*.case")).name
        for text, chosen in {"BLANKS go, and only": {"base_test": [r"*BLANKS go\, and only*"]},
                             "base_test": {"base_test": []}, "interop.impost": {"xvm.interop.impostor": []},
                             "finds_each_kind": {"tools.suite": ["-k", "finds_each_kind"]},
                             story: {"sim.stories": [f"--only={story}"]},
                             golden: {"policy_test": ["[golden]"]}}.items():
            self.assertEqual(named.select(text, self.tests), chosen)

    def test_only_what_the_cases_need_is_built(self):
        build, test = named.stages("blanks go, and only", self.tests)[0].parts
        self.assertEqual((build.run.args[2], test.name), (["test_prep/base_test"], "base_test"))
        on_nodes = named.stages("test_power_cut_of_the_active_node", self.tests)[0].parts
        self.assertEqual(list(on_nodes[:-1]), [modes.NODE_ROOT_PART, *modes.FOR_NODES])
        self.assertEqual(on_nodes[-1].size(), 1)

    def test_a_text_that_no_test_has_is_refused(self):
        self.assertRaisesRegex(modes.LabError, "'relaese' is no mode.* release", named.stages, "relaese", self.tests)


class Counting(unittest.TestCase):
    def counted(self, script):
        """Runs the real ctest with `script` as its only test and returns (passed, failed, reason of each skip...)."""
        folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        (folder / "program").write_text(script)
        (folder / "CTestTestfile.cmake").write_text("add_test(program sh program)\n")
        with mock.patch.object(command, "LOGS", str(folder)), contextlib.redirect_stdout(io.StringIO()):
            count = parts.ctest("counting", str(folder), [], "1", 60)
        return count.passed, count.failed, *count.skipped.elements()

    def test_each_case_of_a_program_counts(self):
        self.assertEqual(self.counted("seq 5000; echo 'All tests passed (90 assertions in 7 test cases)'"), (7, 0))
        self.assertEqual(self.counted("echo 'test cases:  7 |  5 passed | 2 failed'; exit 2"), (5, 2))

    def test_another_program_is_one_test(self):
        self.assertEqual(self.counted("true"), (1, 0))
        self.assertEqual(self.counted("false"), (0, 1))

    def test_a_failure_after_the_last_case_counts(self):
        self.assertEqual(self.counted("echo 'All tests passed (9 assertions in 7 test cases)'; exit 1"), (7, 1))

    def test_a_skipped_case_has_not_passed(self):
        skip = "echo 'SKIPPED disk: full: needs root'"
        self.assertEqual(self.counted(skip), (0, 0, "needs root"))
        twice = f"{skip}; {skip}; seq 5000"  # once for each of its sections
        self.assertEqual(self.counted(f"{twice}; echo 'All tests passed (9 assertions in 7 test cases)'"),
                         (6, 0, "needs root"))
        self.assertEqual(self.counted(f"{skip}; echo 'test cases: 7 | 5 passed | 2 failed'; exit 2"),
                         (4, 2, "needs root"))


class Skipping(unittest.TestCase):
    def gate(self, lacks, strict=""):
        """(exit status, output) of a gate in which each part that runs is one passed test."""
        self.ran, printed = [], io.StringIO()

        def stand_in(part):
            return part._replace(run=lambda: self.ran.append(part.name) or parts.Count(1), reads=())

        gate = modes.MODES["gate"]
        stages = [stage.with_rows(lambda row: list(map(stand_in, row))) for stage in gate.stages(NO_PASSES)]
        with (mock.patch.dict(modes.MODES, gate=gate._replace(stages=lambda _: stages)),
              mock.patch.object(machine, "prepare", return_value=lacks), mock.patch.object(run, "Passes"),
              mock.patch.multiple(command, end_all=mock.Mock(), LOGS=self.enterContext(tempfile.TemporaryDirectory())),
              mock.patch.dict("os.environ", DUET_TEST_STRICT=strict), mock.patch("sys.argv", ["test"]),
              contextlib.redirect_stdout(printed)):
            return run.main(""), printed.getvalue().splitlines()

    def test_without_skips_the_sum_names_none(self):
        status, lines = self.gate({modes.NODES: []})
        self.assertEqual((status, lines[-1]), (0, f"{len(names('gate'))} passed, 0 failed"))

    def test_tests_on_nodes_are_skipped_or_in_ci_failed(self):
        lacks = {modes.NODES: [Lack("no namespaces", "")]}
        on_nodes = len(list(runner.of_the_gate())) + 1  # and their file system
        status, lines = self.gate(lacks)
        self.assertEqual((status, lines[-1]), (0, f"{len(self.ran)} passed, 0 failed, {on_nodes} skipped"))
        self.assertIn(f"{modes.NODE_ROOT}: 1 skipped: no namespaces", lines)
        self.assertLessEqual({"unit", "integration", "linters"}, set(self.ran))
        status, lines = self.gate(lacks, strict="1")
        self.assertEqual((status, lines[-1]), (1, f"{len(self.ran)} passed, {on_nodes} failed"))


if __name__ == "__main__":
    unittest.main()
