# SPDX-License-Identifier: Apache-2.0
"""The real linters on small trees: a finding in a new file fails, and the files of the first release are left alone."""

import contextlib
import io
import subprocess
import tempfile
import threading
import unittest
from pathlib import Path
from unittest import mock

from suite import lint, modes, parts

BAD_CPP = "int* nothing() { return 0; }\n"
BAD_HPP = "#pragma once\ninline int* none() { return 0; }\n"
GOOD_CPP = "int* nothing() { return nullptr; }\n"
UNTYPED = "def twice(value):\n    return 2 * value\n"
UNQUOTED = "#!/bin/sh\nrm $1\n"


class Linters(unittest.TestCase):
    def setUp(self):
        self.root = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.printed = self.enterContext(contextlib.redirect_stdout(io.StringIO()))

    def write(self, files):
        for name, text in files.items():
            (self.root / name).parent.mkdir(parents=True, exist_ok=True)
            (self.root / name).write_text(text)

    def verdicts(self, files, check=lint.check):
        self.write(files)
        found = check(self.root, ["-std=c++23", f"-I{self.root}"], self.root / ".cache")
        return {(verdict.linter, verdict.path): verdict.findings for verdict in found}

    def count(self, mode, name):
        """Runs the part `name` of a mode of tools/test on the tree and returns its count."""
        stages = modes.MODES[mode].stages(mock.Mock())
        named = {part.name: part for stage in stages for part in (*stage.parts, *stage.beside)}
        self.write({"build/gate/compile_commands.json": "[]"})
        with mock.patch.object(parts, "ROOT", str(self.root)), \
                mock.patch.dict("os.environ", XDG_CACHE_HOME=str(self.root / ".cache")):
            return named[name].run()

    def test_each_linter_finds_its_fault(self):
        found = self.verdicts({"core/new.cpp": BAD_CPP, "core/new.hpp": BAD_HPP,
                               "tools/unused.py": "import os\n", "tools/untyped.py": UNTYPED, "tools/script": UNQUOTED,
                               "tools/program": "#!/usr/bin/python3\n" + UNTYPED})
        self.assertIn("modernize-use-nullptr", found["clang-tidy", "core/new.cpp"])
        self.assertIn("modernize-use-nullptr", found["clang-tidy", "core/new.hpp"])
        self.assertIn("F401", found["flake8", "tools/unused.py"])
        self.assertIn("no-untyped-def", found["mypy", "tools/untyped.py"])
        self.assertIn("no-untyped-def", found["mypy", "tools/program"])
        self.assertIn("SC2086", found["shellcheck", "tools/script"])

    def test_tests_are_linted_but_need_no_annotations(self):
        found = self.verdicts({"tests/untyped.py": UNTYPED, "tests/unused.py": "import os\n", "tests/new.cpp": BAD_CPP})
        self.assertEqual({key: bool(findings) for key, findings in found.items()},
                         {("flake8", "tests/untyped.py"): False, ("flake8", "tests/unused.py"): True,
                          ("clang-tidy", "tests/new.cpp"): True})

    def test_a_header_is_read_with_the_include_paths(self):
        found = self.verdicts({"core/new.hpp": '#pragma once\n#include "core/base/error.hpp"\nNumber zero();\n',
                               "core/base/error.hpp": "#pragma once\nusing Number = int;\n"})
        self.assertEqual(found, {("clang-tidy", "core/new.hpp"): ""})

    def test_files_that_are_read_together_keep_their_own_verdicts(self):
        found = self.verdicts({"core/a/a.cpp": GOOD_CPP, "core/b/b.hpp": BAD_HPP})
        self.assertEqual(found["clang-tidy", "core/a/a.cpp"], "")
        self.assertIn("modernize-use-nullptr", found["clang-tidy", "core/b/b.hpp"])

    def test_files_with_the_same_names_in_them_are_read_apart(self):
        found = self.verdicts({"cli/a/a.cpp": "static " + GOOD_CPP, "cli/b/a.cpp": "static " + GOOD_CPP,
                               "cli/b/b.cpp": "static " + BAD_CPP})
        self.assertEqual([path for (_, path), findings in found.items() if findings], ["cli/b/b.cpp"])
        self.assertIn("modernize-use-nullptr", found["clang-tidy", "cli/b/b.cpp"])
        self.assertIn("redefinition of 'nothing'", self.printed.getvalue())

    def test_a_failure_outside_the_new_files_is_no_pass(self):
        found = self.verdicts({"core/new.cpp": '#include "core/base/error.hpp"\n', "core/base/error.hpp": "Unknown a;"})
        self.assertIn("unknown type name", found["clang-tidy", "core/new.cpp"])

    def test_code_around_the_templates_and_macros_of_libraries_is_examined(self):
        self.write({"build/library.hpp": "#pragma GCC system_header\n#define CASE int* generated()\n"})
        found = self.verdicts({
            "core/macro.cpp": '#include "build/library.hpp"\nCASE { return 0; }\n',
            "core/moved.cpp": "#include <string>\ntemplate <class T> T twice(T a) {\n  T b = std::move(a);\n"
                              "  return a + b;\n}\nauto text = twice(std::string{});\n"})
        self.assertIn("modernize-use-nullptr", found["clang-tidy", "core/macro.cpp"])
        self.assertIn("bugprone-use-after-move", found["clang-tidy", "core/moved.cpp"])

    def test_reserved_identifiers_are_found(self):
        found = self.verdicts({"core/name.cpp": "int _Count;\n", "core/macro.cpp": "#define __COUNT 1\n"})
        self.assertIn("reserved-identifier", found["clang-tidy", "core/name.cpp"])
        self.assertIn("reserved-macro-identifier", found["clang-tidy", "core/macro.cpp"])

    def test_the_path_analysis_of_full_finds_what_has_passed_the_gate(self):
        files = {"core/new.cpp": "int half(int a) {\n  int zero = 0;\n  return a / zero;\n}\n"}
        self.assertEqual(self.verdicts(files), {("clang-tidy", "core/new.cpp"): ""})
        self.assertIn("core.DivideZero", self.verdicts(files, lint.analyze)["clang-tidy", "core/new.cpp"])
        self.assertIn("core.DivideZero", self.count("release", "path analysis").causes[0])

    def test_progress_is_printed_while_a_linter_runs(self):
        reported, tidy = threading.Event(), lint._clang_tidy

        def slow_tidy(*arguments):
            self.assertTrue(reported.wait(60))  # on a busy machine, the real one may end before the first report
            return tidy(*arguments)

        with mock.patch.object(lint, "_REPORT_EVERY", 0.001), mock.patch.object(lint, "_clang_tidy", slow_tidy), \
                mock.patch.object(lint.command, "say", side_effect=lambda _: reported.set()) as say:
            self.verdicts({"core/new.cpp": GOOD_CPP})
        self.assertRegex(say.call_args.args[0], r"linters: \d/4")

    def test_files_of_the_first_release_are_not_checked(self):
        self.assertEqual(self.verdicts({"cli/main.cpp": BAD_CPP, "tools/lab/lab.py": UNTYPED, ".ci/run": UNQUOTED}), {})

    def test_a_remembered_pass_ends_with_any_change(self):
        key, silenced = ("clang-tidy", "core/new.cpp"), BAD_CPP.replace("\n", "  // NOLINT\n")
        self.assertEqual(self.verdicts({"core/new.cpp": silenced})[key], "")
        self.assertNotEqual(self.verdicts({"core/new.cpp": BAD_CPP})[key], "")
        user = '#include "core/base/error.hpp"\nNumber zero() { return 0; }\n'
        self.assertEqual(self.verdicts({"core/new.cpp": user, "core/base/error.hpp": "using Number = int;\n"})[key], "")
        self.assertNotEqual(self.verdicts({"core/base/error.hpp": "using Number = int*;\n"})[key], "")

    def test_a_finding_fails_the_gate(self):
        self.write({"core/good.cpp": GOOD_CPP, "tools/script": UNQUOTED})
        count = self.count("gate", "linters")
        self.assertEqual((count.passed, count.failed), (1, 1))

    def test_the_list_has_only_files_of_the_first_release(self):
        listed = subprocess.run(["git", "-C", lint.HERE, "ls-tree", "-r", "--full-tree", "--name-only", "350c4cc"],
                                capture_output=True, text=True, check=False)
        if listed.returncode != 0:
            self.skipTest("this checkout lacks the commit")
        self.assertEqual(set(lint.unlinted().values()) - set(listed.stdout.splitlines()), set())


if __name__ == "__main__":
    unittest.main()
