# SPDX-License-Identifier: Apache-2.0
"""The linters and the type checker, on each file that the first release did not have (unlinted.txt)."""

from __future__ import annotations

import hashlib
import json
import os
import re
import shlex
import subprocess
import tempfile
from concurrent.futures import ThreadPoolExecutor, wait
from functools import partial
from pathlib import Path
from typing import Callable, NamedTuple, Sequence

from . import command

HERE = Path(__file__).resolve().parent
CONFIGURATION = HERE.parent.parent
_SHEBANGS = {"python": re.compile(rb"#!.*\bpython"), "shell": re.compile(rb"#!.*\b(ba|da)?sh\b")}
_SUFFIXES = {".cpp": "c++", ".hpp": "c++", ".py": "python", ".sh": "shell"}
_SECONDS = 3 * 3600  # only ends a hang; in `full` the linters yield to the end-to-end tests for an hour
_REPORT_EVERY = 15.0  # seconds
# The two parts of .clang-tidy. Each only takes checks away, so no check can be missing from both.
_WITHOUT_ANALYZER = "-clang-analyzer-*"
_ANALYZER = "-bugprone-*,-cert-*,-misc-*,-modernize-*,-performance-*"
_PLUGIN_SOURCE = HERE / "own_code_only.cpp"
_PLUGIN = CONFIGURATION / "build/lint/own_code_only.so"
_CLANG_HEADERS = ["-isystem", "/usr/lib/llvm-22/include"]  # for the plugin, which is linted too


class Verdict(NamedTuple):
    """What one linter says about one file; no findings is a pass."""
    linter: str
    path: str
    findings: str


def language(path: Path) -> str | None:
    """The file's language, from its suffix or else from its shebang line."""
    if path.suffix in _SUFFIXES:
        return _SUFFIXES[path.suffix]
    with path.open("rb") as content:
        first = content.readline(200)
    return next((name for name, pattern in _SHEBANGS.items() if pattern.match(first)), None)


def unlinted() -> dict[str, str]:
    """{path of a source of the first release: its path in that release}. Read from a file, because a shallow
    clone lacks that release's commit."""
    lines = (HERE / "unlinted.txt").read_text(encoding="utf-8").splitlines()
    return {line.split()[0]: line.split()[-1] for line in lines if not line.startswith("#")}


def new_sources(root: Path) -> dict[str, str]:
    """Maps each source to lint, committed or not, to its language. Paths are relative to the top of the tree."""
    exempt, found = unlinted(), {}
    generated = {root / name for name in (".git", ".cache", "build", "debian/tmp", "debian/duet", "debian/duet-virtd",
                                          "debian/.debhelper")}
    for folder, folders, names in os.walk(root):
        folders[:] = sorted(name for name in folders if Path(folder, name) not in generated)
        for path in (Path(folder, name) for name in sorted(names)):
            relative = str(path.relative_to(root))
            if relative not in exempt and path.is_file() and (kind := language(path)):
                found[relative] = kind
    return found


def compiler_options(build: Path) -> list[str]:
    """The include paths and macros of all targets together. The build compiles batches with precompiled
    headers, so it has no command for a single file."""
    options: dict[str, list[str]] = {}
    for entry in json.loads((build / "compile_commands.json").read_text(encoding="utf-8")):
        words = shlex.split(entry["command"])
        for word, following in zip(words, words[1:]):
            if word == "-isystem":
                options[following] = [word, following]
            elif word.startswith(("-I", "-D", "--gcc-install-dir")) and not word.startswith("-D_FORTIFY_SOURCE"):
                options.setdefault(word.partition("=")[0], [word])
    return ["-std=c++23", *_CLANG_HEADERS, *(word for key in sorted(options) for word in options[key])]


def _findings(root: Path, argv: list[str]) -> str:
    try:
        status, output = command.capture(argv, str(root), _SECONDS)
    except (OSError, subprocess.TimeoutExpired) as failed:
        return f"{argv[0]} did not run: {failed}"
    return "" if status == 0 else output.strip() or f"exit status {status}"


def _build_plugin() -> str:
    """Returns the compiler's complaints, if any."""
    if _PLUGIN.exists() and _PLUGIN.stat().st_mtime > _PLUGIN_SOURCE.stat().st_mtime:
        return ""
    _PLUGIN.parent.mkdir(parents=True, exist_ok=True)
    return _findings(HERE, ["clang++-22", "-shared", "-fPIC", *_CLANG_HEADERS, str(_PLUGIN_SOURCE), "-o", str(_PLUGIN)])


def _clang_tidy(root: Path, paths: list[str], options: list[str], cache: Path, checks: str) -> list[Verdict]:
    """Most of the time goes to the libraries' headers, so the files are read as one translation unit. A pass is
    remembered by a digest of all that clang-tidy would read."""
    rules = CONFIGURATION / ".clang-tidy"
    with tempfile.TemporaryDirectory() as folder:
        # The static analyzer examines included sources only in a file of this name.
        unit = Path(folder, "UnifiedSource.cpp")
        unit.write_text("".join(f'#include "{root / path}"  // NOLINT\n' for path in paths), encoding="utf-8")
        status, text = command.capture(["clang++-22", "-E", "-P", "-frewrite-includes", *options, str(unit)],
                                       str(root), _SECONDS)
        read = (text + shlex.join([checks, *options])).encode() + rules.read_bytes() + _PLUGIN_SOURCE.read_bytes()
        passed = cache / hashlib.sha256(read.replace(bytes(root), b"")).hexdigest()
        if status == 0 and passed.exists():
            return [Verdict("clang-tidy", path, "") for path in paths]
        names = "|".join(re.escape(path) for path in paths)
        plugin = [] if checks == _ANALYZER else [f"--load={_PLUGIN}"]  # the analyzer follows calls into the libraries
        output = _findings(root, ["clang-tidy-22", "--quiet", *plugin, f"--config-file={rules}", f"--checks={checks}",
                                  f"--header-filter=/({names})$", str(unit), "--", *options])
    if paths[1:] and (error := re.search(r"^.*\[clang-diagnostic-error\]", output, re.MULTILINE)):
        # Files that are fine on their own may define the same names.
        command.say(f"  clang-tidy reads {len(paths)} files again in smaller units, which is slow: {error.group(0)}")
        folders = _translation_units(root, paths, os.path.dirname)
        verdicts = [verdict for part in (folders if folders[1:] else [[path] for path in paths])
                    for verdict in _clang_tidy(root, part, options, cache, checks)]
    else:
        found = dict.fromkeys(paths, "")
        for finding in re.split(r"^(?=\S+: error: )", output, flags=re.MULTILINE):
            if match := re.match(rf"\S*/({names}):\d+:\d+: error: ", finding):
                found[match.group(1)] += finding
        if not any(found.values()):  # a failure that names no file counts against every file
            found = dict.fromkeys(paths, output)
        verdicts = [Verdict("clang-tidy", *item) for item in found.items()]
    if not any(verdict.findings for verdict in verdicts):
        cache.mkdir(parents=True, exist_ok=True)
        passed.touch()
    return verdicts


def _top_folder(path: str) -> str:
    """The top-level directory of a path, such as core, or its mirror tests/unit/core."""
    return "/".join(Path(path).parent.parts[:3 if path.startswith("tests/unit/") else 1])


def _translation_units(root: Path, paths: list[str], folder_of: Callable[[str], str]) -> list[list[str]]:
    """Groups the files by directory, the largest group first. A program or fuzz target is a group of its own."""
    units: dict[str, list[str]] = {}
    for path in paths:
        is_program = re.search(rb"int (main|LLVMFuzzerTestOneInput)\(", (root / path).read_bytes())
        units.setdefault(path if is_program else folder_of(path), []).append(path)
    return sorted(units.values(), key=len, reverse=True)


def _run_all(name: str, jobs: Sequence[Callable[[], list[Verdict]]]) -> list[Verdict]:
    with ThreadPoolExecutor(os.cpu_count()) as pool:
        futures = [pool.submit(job) for job in jobs]
        try:
            while left := wait(futures, _REPORT_EVERY).not_done:
                command.say(f"  {name}: {len(jobs) - len(left)}/{len(jobs)}")
        except KeyboardInterrupt:
            command.end_all()  # the pool waits for its threads
            raise
    return [verdict for future in futures for verdict in future.result()]


def check(root: Path, options: list[str], cache: Path) -> list[Verdict]:
    """Runs each linter on the new files of its language. `options` are those of the C++ compiler."""
    if complaints := _build_plugin():
        return [Verdict("clang++", _PLUGIN_SOURCE.name, complaints)]
    settings = str(CONFIGURATION / "setup.cfg")
    # Absolute paths select Debian's programs, because another version on the PATH would have other findings.
    commands = {"flake8": ["/usr/bin/flake8", "--config", settings],
                "mypy": ["/usr/bin/mypy", "--config-file", settings],
                "shellcheck": ["/usr/bin/shellcheck", "--format=gcc", "--external-sources"]}

    def judge(linter: str, paths: list[str], *more: str) -> list[Verdict]:
        return [Verdict(linter, path, _findings(root, [*commands[linter], *more, path])) for path in paths]

    sources = new_sources(root)
    cpp, python, shell = ([path for path in sources if sources[path] == kind] for kind in ("c++", "python", "shell"))
    typed = [path for path in python if not path.startswith("tests/")]
    jobs = [partial(_clang_tidy, root, unit, options, cache, _WITHOUT_ANALYZER)
            for unit in _translation_units(root, cpp, _top_folder)]
    with tempfile.TemporaryDirectory() as types:  # so that mypy reads the standard library once
        return _run_all("linters", [*jobs, partial(judge, "mypy", typed, f"--cache-dir={types}"),
                                    partial(judge, "flake8", python), partial(judge, "shellcheck", shell)])


def analyze(root: Path, options: list[str], cache: Path) -> list[Verdict]:
    """clang-tidy's path analysis, which check() leaves out. Its units are smaller, because it does not examine a
    function on its own once it has followed a call to it."""
    cpp = [path for path, kind in new_sources(root).items() if kind == "c++"]
    return _run_all("path analysis", [partial(_clang_tidy, root, unit, options, cache, _ANALYZER)
                                      for unit in _translation_units(root, cpp, os.path.dirname)])
