# SPDX-License-Identifier: Apache-2.0
"""The linters and the type checker, on each file that the first release did not have (unlinted.txt)."""

import hashlib
import json
import os
import re
import shlex
import subprocess
import tempfile
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import NamedTuple

HERE = Path(__file__).resolve().parent
CONFIGURATION = HERE.parent.parent
_SHEBANGS = {"python": re.compile(rb"#!.*\bpython"), "shell": re.compile(rb"#!.*\b(ba|da)?sh\b")}
_SUFFIXES = {".cpp": "c++", ".hpp": "c++", ".py": "python", ".sh": "shell"}
_SECONDS = 900  # only ends a hang


class Verdict(NamedTuple):
    """What one linter says about one file; no findings is a pass."""
    linter: str
    path: str
    findings: str


def language(path: Path) -> str | None:
    """By the end of the name, or else by the first line."""
    if path.suffix in _SUFFIXES:
        return _SUFFIXES[path.suffix]
    with path.open("rb") as content:
        first = content.readline(200)
    return next((name for name, pattern in _SHEBANGS.items() if pattern.match(first)), None)


def unlinted() -> dict[str, str]:
    """{path of a source of the first release: its path in that release}. A list and not a question to git: a shallow
    clone lacks that commit."""
    lines = (HERE / "unlinted.txt").read_text(encoding="utf-8").splitlines()
    return {line.split()[0]: line.split()[-1] for line in lines if not line.startswith("#")}


def new_sources(root: Path) -> dict[str, str]:
    """{path from the top of the tree: language}, committed or not."""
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
    """The include paths and macros of all targets together. The build compiles batches with GCC's precompiled
    headers, so it has no command for a single file that clang could use."""
    options: dict[str, list[str]] = {}
    for entry in json.loads((build / "compile_commands.json").read_text(encoding="utf-8")):
        words = shlex.split(entry["command"])
        for word, following in zip(words, words[1:]):
            if word == "-isystem":
                options[following] = [word, following]
            elif word.startswith(("-I", "-D")) and not word.startswith("-D_FORTIFY_SOURCE"):
                options.setdefault(word.partition("=")[0], [word])
    return ["-std=c++20", *(word for key in sorted(options) for word in options[key])]


def _findings(root: Path, argv: list[str]) -> str:
    try:
        done = subprocess.run(argv, cwd=root, stdin=subprocess.DEVNULL, capture_output=True, text=True,
                              errors="replace", timeout=_SECONDS, check=False)
    except (OSError, subprocess.TimeoutExpired) as failed:
        return f"{argv[0]} did not run: {failed}"
    return "" if done.returncode == 0 else (done.stdout + done.stderr).strip() or f"exit status {done.returncode}"


def _clang_tidy(root: Path, paths: list[str], options: list[str], cache: Path) -> dict[str, str]:
    """{path: findings}. Most of the time goes to the libraries' headers, so the files are read as one translation unit.
    A pass is remembered by a digest of all that clang-tidy would read."""
    rules = CONFIGURATION / ".clang-tidy"
    with tempfile.TemporaryDirectory() as folder:
        # The static analyzer examines included sources only in a file of this name.
        unit = Path(folder, "UnifiedSource.cpp")
        unit.write_text("".join(f'#include "{root / path}"  // NOLINT\n' for path in paths), encoding="utf-8")
        text = subprocess.run(["clang++-14", "-E", "-P", "-frewrite-includes", *options, str(unit)], cwd=root,
                              capture_output=True, timeout=_SECONDS, check=False)
        read = text.stdout + shlex.join(options).encode() + rules.read_bytes()
        passed = cache / hashlib.sha256(read.replace(bytes(root), b"")).hexdigest()
        if text.returncode == 0 and passed.exists():
            return dict.fromkeys(paths, "")
        names = "|".join(re.escape(path) for path in paths)
        output = _findings(root, ["clang-tidy-14", "--quiet", f"--config-file={rules}", f"--header-filter=/({names})$",
                                  str(unit), "--", *options])
    found = dict.fromkeys(paths, "")
    for finding in re.split(r"^(?=\S+: error: )", output, flags=re.MULTILINE):
        if match := re.match(rf"\S*/({names}):\d+:\d+: error: ", finding):
            found[match.group(1)] += finding
    if output and ("clang-diagnostic-error" in output or not any(found.values())):
        # Files that are fine on their own may define the same names.
        found = {path: _clang_tidy(root, [path], options, cache)[path] if paths[1:] else output for path in paths}
    if not any(found.values()):
        cache.mkdir(parents=True, exist_ok=True)
        passed.touch()
    return found


def _translation_units(root: Path, paths: list[str]) -> list[list[str]]:
    """The files of each folder together, but each main() alone; the largest first."""
    units: dict[str, list[str]] = {}
    for path in paths:
        is_program = b"\nint main(" in (root / path).read_bytes()
        units.setdefault(path if is_program else os.path.dirname(path), []).append(path)
    return sorted(units.values(), key=len, reverse=True)


def check(root: Path, options: list[str], cache: Path) -> list[Verdict]:
    """Runs each linter on the new files of its language. `options` are those of the C++ compiler."""
    settings = str(CONFIGURATION / "setup.cfg")
    # Debian's programs by their paths: another version on the PATH would have other findings.
    commands = {"flake8": ["/usr/bin/flake8", "--config", settings],
                "mypy": ["/usr/bin/mypy", "--config-file", settings, f"--cache-dir={os.devnull}"],
                "shellcheck": ["/usr/bin/shellcheck", "--format=gcc", "--external-sources"]}
    linters: dict[str, list[str]] = {"c++": [], "python": ["flake8", "mypy"], "shell": ["shellcheck"]}

    def judge(work: tuple[str, list[str]]) -> list[Verdict]:
        linter, paths = work
        if linter == "clang-tidy":
            return [Verdict(linter, *item) for item in _clang_tidy(root, paths, options, cache).items()]
        return [Verdict(linter, paths[0], _findings(root, [*commands[linter], *paths]))]

    sources = new_sources(root)
    units = _translation_units(root, [path for path, kind in sources.items() if kind == "c++"])
    work = [("clang-tidy", unit) for unit in units]
    work += [(linter, [path]) for path, kind in sources.items() for linter in linters[kind]
             if not (linter == "mypy" and path.startswith("tests/"))]
    with ThreadPoolExecutor(os.cpu_count()) as pool:
        return [verdict for verdicts in pool.map(judge, work) for verdict in verdicts]
