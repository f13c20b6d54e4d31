# SPDX-License-Identifier: Apache-2.0
"""The linters and the type checker, on each file that the first release did not have (unlinted.txt)."""

import hashlib
import json
import os
import re
import shlex
import subprocess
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


def unlinted() -> set[str]:
    """The sources of the first release. A list and not a question to git: a shallow clone lacks that commit."""
    lines = (HERE / "unlinted.txt").read_text(encoding="utf-8").splitlines()
    return {line for line in lines if not line.startswith("#")}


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


def _clang_tidy(root: Path, path: str, options: list[str], cache: Path) -> str:
    """A file takes many seconds, so a pass is remembered by a digest of all that clang-tidy would read."""
    # A header is read as a source file: given -x c++-header, clang-tidy drops all options.
    options = ["-x", "c++", "-Wno-pragma-once-outside-header", *options]
    rules = CONFIGURATION / ".clang-tidy"
    text = subprocess.run(["clang++-14", "-E", "-P", "-frewrite-includes", *options, path], cwd=root,
                          capture_output=True, timeout=_SECONDS, check=False)
    read = text.stdout + shlex.join(options).encode() + rules.read_bytes()
    passed = cache / hashlib.sha256(read.replace(bytes(root), b"")).hexdigest()
    if text.returncode == 0 and passed.exists():
        return ""
    findings = _findings(root, ["clang-tidy-14", "--quiet", f"--config-file={rules}", path, "--", *options])
    if not findings:
        cache.mkdir(parents=True, exist_ok=True)
        passed.touch()
    return findings


def check(root: Path, options: list[str], cache: Path) -> list[Verdict]:
    """Runs each linter on the new files of its language. `options` are those of the C++ compiler."""
    settings = str(CONFIGURATION / "setup.cfg")
    # Debian's programs by their paths: another version on the PATH would have other findings.
    commands = {"flake8": ["/usr/bin/flake8", "--config", settings],
                "mypy": ["/usr/bin/mypy", "--config-file", settings, f"--cache-dir={os.devnull}"],
                "shellcheck": ["/usr/bin/shellcheck", "--format=gcc", "--external-sources"]}
    linters = {"c++": ["clang-tidy"], "python": ["flake8", "mypy"], "shell": ["shellcheck"]}

    def judge(work: tuple[str, str]) -> Verdict:
        linter, path = work
        if linter == "clang-tidy":
            return Verdict(linter, path, _clang_tidy(root, path, options, cache))
        return Verdict(linter, path, _findings(root, [*commands[linter], path]))

    work = [(linter, path) for path, kind in new_sources(root).items() for linter in linters[kind]
            if not (linter == "mypy" and path.startswith("tests/"))]
    with ThreadPoolExecutor(os.cpu_count()) as pool:
        return list(pool.map(judge, work))
