# SPDX-License-Identifier: Apache-2.0
"""What each mode of tools/test runs, in which order, and what runs side by side."""

import os
from functools import partial
from pathlib import Path
from typing import Callable, NamedTuple, Sequence

from lab import old_tools, released
from lab.settings import LabError, as_root

from . import changed, inputs, lint, parts, real_nodes
from .command import ROOT, say
from .parts import Count
from .passes import Passes

QUICK_SEEDS = 100
CHANGED_SEEDS = 20
PAIRS = 3000  # how many pairs of faults to run; any slice of the pairs has all kinds
SANITIZED_SEEDS = 5
SANITIZED_STORMS = 25  # a storm has as many faults as a seed, at a fifth of the cost under sanitizers
# Pacemaker's root has no sanitizer library. The other tests measure speed and memory, which a sanitizer distorts.
NOT_SANITIZED = r"^(xvm\.pacemaker|virtd\.host\.flood|virtd\.host\.answered_and_not_closed)$"
FULL_SEEDS = 200  # enough for two canaries
FRESH_SEEDS_SECONDS = 60  # in `release`, beside its campaigns
SEEDS_ALONE_SECONDS = 300
CAMPAIGNS: dict[str, list[str]] = {"seeds": [], "storms": ["--storm"], "clones": ["--clones"],
                                   "clone storms": ["--clones", "--storm"], "DLM": ["--dlm"],
                                   "stateless services": ["--stateless"], "turns": ["--turns"]}
CAMPAIGN_SECONDS = 360  # per campaign
LABS = 4  # parallel labs in `full`; together they keep two cores busy
GATE_LABS = 2  # parallel labs in the gate, one per core; with more labs, end-to-end tests miss their time limits
BUILD = "build"
PRODUCT = "build of the programs"
TESTS = "build of the tests"
SIMULATOR = "build of the simulator"
DEBIAN_13_BUILD = "build on Debian 13"
NODE_ROOT = "nodes' file system"  # also supplies corosync for the integration tests
# What a machine may be unable to run.
NODES, LINTERS, SCRIPTS = "real nodes", "linters", "tests of the tree and the tools"


class Part(NamedTuple):
    """Tests that are counted and timed together; it runs only if the parts in `needs` have passed. If a part declares
    what it `reads` (inputs.py), its pass can stand in for a later run while the path that it `leaves` exists. On a
    machine that cannot run what the part `uses`, its size() tests are skipped."""
    name: str
    needs: Sequence[str]
    run: Callable[[], Count]
    reads: Sequence[str] = ()
    leaves: str = ""
    uses: str = ""
    size: Callable[[], int] = lambda: 1


class Stage(NamedTuple):
    """Two rows of parts that run at the same time. Tests of real nodes mostly wait, so CPU-bound parts run
    `beside` them, on the processor time that they leave. One of `parts` can need one of `beside`, and then waits for
    it. Cores idle at the end of a stage, so there are few stages. The run ends after a `decisive` stage if anything has
    failed so far."""
    parts: Sequence[Part]
    beside: Sequence[Part] = ()
    decisive: bool = False

    def with_rows(self, change: Callable[[Sequence[Part]], Sequence[Part]]) -> "Stage":
        """The same stage, with change() applied to each row."""
        return self._replace(parts=change(self.parts), beside=change(self.beside))


class Mode(NamedTuple):
    """`packages` are sections of tools/packages.txt. A mode that `continues` skips what has passed before. A mode
    is refused on a machine that cannot run what it `insists_on`."""
    stages: Callable[[Passes], list[Stage]]
    packages: Sequence[str]
    insists_on: str = ""
    continues: bool = False


def only(stages: Sequence[Stage], names: Sequence[str]) -> list[Stage]:
    """The parts of those names, and the parts that they need."""
    known = {part.name: part for stage in stages for part in (*stage.parts, *stage.beside)}
    if unknown := [name for name in names if name not in known]:
        raise LabError(f"this mode has no part '{unknown[0]}'; it has: {', '.join(known)}")
    chosen = list(names)
    for name in chosen:
        chosen.extend(known[name].needs)
    return [stage.with_rows(lambda row: [part for part in row if part.name in chosen]) for stage in stages]


def build_part(name: str, preset: str, targets: Sequence[str] = (), options: Sequence[str] = ()) -> Part:
    return Part(name, (), partial(parts.build, name, preset, targets, options))


def ctest_part(name: str, needs: Sequence[str], arguments: Sequence[str], preset: str = "gate") -> Part:
    folder = os.path.join(ROOT, "build", preset)
    return Part(name, needs, partial(parts.ctest, name, folder, arguments, str(os.cpu_count() or 2), 5400))


def _reading(reads: Sequence[str], *slow: Part) -> list[Part]:
    return [part._replace(reads=reads) for part in slow]


def _built(preset: str, *paths: str) -> tuple[str, ...]:
    return tuple(f"build/{preset}/{path}" for path in paths)


def _unit_reads(preset: str) -> tuple[str, ...]:
    # Some unit tests read the product's sources and its manual pages.
    folders = ("tests/unit", "tests/checker", "tests/fuzz", "tests/releases")
    return (*inputs.PRODUCT, "docs/man/*", *_built(preset, *folders), *(f"{folder}/*" for folder in folders),
            "tests/CMakeLists.txt", "tests/golden/*")


def _integration_reads(preset: str) -> tuple[str, ...]:
    return (*inputs.PRODUCT, *_built(preset, "tests/integration"), "tests/CMakeLists.txt", "tests/integration/*",
            "tests/e2e/agents/*")


def _end_to_end(passes: Passes, name: str, needs: Sequence[str], preset: str, part: str, labs: int = 1) -> Part:
    return Part(name, (*needs, NODE_ROOT), partial(real_nodes.end_to_end, name, preset, part, labs, passes),
                uses=NODES, size=lambda: real_nodes.number_of_tests("--part", part) or 1)  # an old Python lists none


def _seeds(last: int, name: str = "fixed seeds", options: Sequence[str] = ("--canary",)) -> Part:
    return Part(name, (BUILD,), partial(parts.simulator, name, last, options))


def _fresh_seeds(seconds: int) -> Part:
    return Part("fresh seeds", (SIMULATOR,), partial(parts.fresh_seeds, seconds, FULL_SEEDS))


def _campaign(name: str, family: list[str], seconds: int) -> Part:
    return Part(name, (SIMULATOR,), partial(parts.campaign, name, family, seconds))


_DUET_SIM = "tests/sim/duet-sim"
_SIMULATOR_SOURCES = ("CMake*", "cmake/*", "core/*", "proto/*", "tests/CMakeLists.txt", "tests/checker/*",
                      "tests/plancheck/*", "tests/sim/*")
_PACKAGED = (*inputs.PRODUCT, *inputs.PAGES, "tools/package")
_ALL = build_part(BUILD, "gate")
_ONLY_THE_SIMULATOR = build_part(SIMULATOR, "gate", ["duet-sim"])
_PRODUCT = build_part(PRODUCT, "gate", ["duet_product"])
# duet-check reads all traces of a lab after each test, which is slow without optimisation. tools/package
# turns the tests off in the same folder.
_STRICTLY = ["-DDUET_WARNINGS_AS_ERRORS=ON", "-DBUILD_TESTING=ON"]
_SHIPPED = build_part("shipped build", "release", ["duet_product", "duet-check"], _STRICTLY)
_RELEASE = build_part("release build", "release", ["duet_product", "duet-sim", "duet-check"], _STRICTLY)
FOR_NODES = (_PRODUCT, _SHIPPED)
_BUILDS = (BUILD, _RELEASE.name)  # the nodes get the release build, and the test of the tutorial the quick one
NODE_ROOT_PART = Part(NODE_ROOT, (), parts.node_root, uses=NODES)
_UNIT = ctest_part("unit", (BUILD,), ["-L", "unit"])._replace(reads=_unit_reads("gate"))
_SIMULATOR = ctest_part("simulator", (BUILD,), ["-L", "sim"])._replace(reads=(
    *_built("gate", "tests/sim", "tests/tour"), *_SIMULATOR_SOURCES, "tests/scenario/*",
    "tests/tour/*", "tools/lab/simulated.py"))
_INTEGRATION = ctest_part("integration", (BUILD, NODE_ROOT), ["-L", "integration"])._replace(
    reads=_integration_reads("gate"))
_STYLE_TESTS = r"^(arch\.format|tools\.lint)$"
_RULES = ctest_part("tree rules and tools", (BUILD,),
                    ["-LE", "unit|sim|integration", "-E", _STYLE_TESTS])._replace(uses=SCRIPTS)
_LINT = [Part("linters", (BUILD,), partial(parts.linters, lint.check), uses=LINTERS),
         ctest_part("formatter", (BUILD,), ["-R", _STYLE_TESTS])._replace(uses=LINTERS)]
_ANALYSIS = [Part("path analysis", (BUILD,), partial(parts.linters, lint.analyze), uses=LINTERS)]
_RELEASES = [Part(f"packages of {release.version}", (), partial(parts.release_packages, release))
             for release in released.RUN]


def _in_debian13(name: str, needs: Sequence[str], reads: Sequence[str], *commands: str) -> Part:
    return Part(name, needs, partial(parts.in_debian13, name, "; ".join(commands)),
                (*reads, "tools/lab/debian13.py", "tools/toolchain"), "build/debian13/packages")


_DEBIAN_13_BUILD = _in_debian13(
    DEBIAN_13_BUILD, (), (*_PACKAGED, "tests/*.[ch]pp", "tests/*CMakeLists.txt", "tests/releases/*"),
    "cmake -B build -U BUILD_TESTING", "cmake --build build", "tools/package --build build",
    "cmake --install build", "duet --version", "systemd-analyze verify duetd.service",
    "cmake -B build -D BUILD_TESTING=ON", "cmake --build build --target duet_unit_tests")
_DEBIAN_13_UNIT = _in_debian13("unit on Debian 13", (DEBIAN_13_BUILD,), _unit_reads("debian13"),
                               "DUET_TEST_STRICT=1 ctest --test-dir build -j 2 -L unit --output-on-failure")
_RHEL_9_BUILD = Part("build with the libraries of RHEL 9", (), parts.old_tools_build,
                     (*inputs.PRODUCT, "tools/lab/old_tools.py"), str(old_tools.BUILD / "cli/duet"))
_OLD_TOOLS = [_RHEL_9_BUILD,
              Part("RPMs of that build", (_RHEL_9_BUILD.name,), parts.old_tools_rpms,
                   (*_PACKAGED, "tools/lab/old_tools.py"))]


def _gate(passes: Passes) -> list[Stage]:
    # The integration tests mostly wait, so they begin while the simulator is still being compiled.
    tests = build_part(TESTS, "gate", ["duet_integration_tests", "duet_unit_tests"])
    builds = [part.name for part in FOR_NODES]
    return [Stage(FOR_NODES, [NODE_ROOT_PART]),
            Stage([_end_to_end(passes, "end to end", builds, "release", "gate", GATE_LABS),
                   _end_to_end(passes, "end to end alone", builds, "release", "gate-alone"),
                   _INTEGRATION._replace(needs=(TESTS, NODE_ROOT)), _UNIT._replace(needs=(TESTS,))],
                  [tests, _ALL, *_LINT, _RULES, _SIMULATOR])]


def _full(passes: Passes) -> list[Stage]:
    sanitized = "sanitizer build"
    waiting = [_end_to_end(passes, "end to end alone", _BUILDS, "release", "alone"),
               Part("soak", _BUILDS, partial(real_nodes.soak, "release"),
                    (*real_nodes.reads("release"), "tools/soak*"), uses=NODES),
               _INTEGRATION]
    simulated = [*_reading(_built("gate", _DUET_SIM),
                           Part("each fault", (BUILD,), partial(parts.enumerated, "each fault", 1)),
                           Part("pairs of faults", (BUILD,), partial(parts.enumerated, "pairs of faults", 2, PAIRS)),
                           _seeds(FULL_SEEDS),
                           _seeds(FULL_SEEDS, "fixed clone seeds", ["--clones"])),
                 Part("simulator with sanitizers", (_RELEASE.name, sanitized),
                      partial(parts.sanitized_seeds, SANITIZED_SEEDS, SANITIZED_STORMS),
                      (*_built("asan", _DUET_SIM), *_built("release", _DUET_SIM)))]
    # A part can starve for half an hour beside several labs, so tests with time limits of their own run beside none.
    return [Stage([_ALL, _UNIT, _SIMULATOR, _RELEASE], [NODE_ROOT_PART]),
            Stage([_end_to_end(passes, "end to end", _BUILDS, "release", "beside", LABS)],
                  [*_LINT, _RULES, build_part(sanitized, "asan", ["duet_unit_tests", "duet-sim"])]),
            Stage(waiting, simulated),
            # The corpus of the fuzz targets is replayed by tests of the label `unit`.
            Stage([*_reading(_unit_reads("asan"),
                             ctest_part("unit with sanitizers", (sanitized,), ["-L", "unit"], "asan")),
                   Part("mutants", (BUILD, sanitized), parts.mutants,
                        (*_unit_reads("asan"), *_built("gate", _DUET_SIM), "tests/sim/*"))])]


def _vm(passes: Passes) -> list[Stage]:
    # The time limits of emulated machines assume optimised programs.
    return [Stage([_PRODUCT, _RELEASE, NODE_ROOT_PART,
                   _end_to_end(passes, "emulated machines", (PRODUCT, _RELEASE.name), "release", "vm")])]


def _release(passes: Passes) -> list[Stage]:
    sanitized, threads = "sanitizer build of everything", "thread sanitizer build"
    fresh = _reading(_built("gate", _DUET_SIM), _fresh_seeds(FRESH_SEEDS_SECONDS),
                     *(_campaign(f"campaign of {name}", family, CAMPAIGN_SECONDS)
                       for name, family in CAMPAIGNS.items()))
    # First the builds that the other row needs.
    computing = [*_RELEASES, build_part(sanitized, "asan"), build_part(threads, "tsan", parts.THREADED), *_ANALYSIS]
    waiting = [
        _end_to_end(passes, "upgrades", (*_BUILDS, *(part.name for part in _RELEASES)), "release", "upgrade"),
        *_reading(_integration_reads("asan"), ctest_part("integration with sanitizers", (sanitized, NODE_ROOT),
                                                         ["-L", "integration", "-E", NOT_SANITIZED], "asan")),
        Part("threads with sanitizer", (threads, NODE_ROOT), parts.threads,
             (*_integration_reads("tsan"), *_built("tsan", "tests/unit"))),
    ]
    # A batch hides a missing #include.
    file_by_file = _reading(_SIMULATOR_SOURCES, build_part("build file by file", "dev", ["duet-sim"]))
    # Fresh seeds are the likeliest to find a fault, and its fix voids nearly every other pass. The other
    # distributions and compilers wait until no fix is pending, so that they are compiled once.
    return [Stage([_ONLY_THE_SIMULATOR, *fresh], decisive=True),
            *_full(passes),
            Stage(waiting, computing),
            # Emulated machines miss their time limits beside a compiler.
            Stage([_end_to_end(passes, "emulated machines", _BUILDS, "release", "vm"),
                   _end_to_end(passes, "long tests", _BUILDS, "release", "long")], decisive=True),
            Stage([_end_to_end(passes, "end to end on Debian 13", (*_BUILDS, DEBIAN_13_BUILD), "release", "debian13"),
                   _DEBIAN_13_UNIT],
                  [_DEBIAN_13_BUILD, *_OLD_TOOLS, *file_by_file])]


def _debian13(passes: Passes) -> list[Stage]:
    checker = build_part(PRODUCT, "gate", ["duet_product", "duet-check"])
    return [Stage([checker, NODE_ROOT_PART, _DEBIAN_13_BUILD, _DEBIAN_13_UNIT,
                   _end_to_end(passes, "end to end on Debian 13", (PRODUCT, DEBIAN_13_BUILD), "gate", "debian13")])]


def _portability(_: Passes) -> list[Stage]:
    return [Stage([*_OLD_TOOLS, _PRODUCT, _RELEASE,
                   Part("RPMs on real nodes", (PRODUCT, _RELEASE.name), real_nodes.rpms_on_nodes)])]


def _quick(_: Passes) -> list[Stage]:
    return [Stage([_ALL], [NODE_ROOT_PART]),
            Stage([_INTEGRATION, _UNIT], [*_LINT, _RULES, _SIMULATOR, _seeds(QUICK_SEEDS)])]


def _changed(_: Passes) -> list[Stage]:
    selection = changed.select(Path(ROOT), changed.edited(Path(ROOT)))
    for path in selection.uncovered:
        say(f"no unit test program covers {path}; `{as_root('tools/test')}` runs the other tests")
    if not selection.programs and not selection.simulator:
        return []
    chosen = [build_part(BUILD, "gate", [*selection.programs, *(["duet-sim"] if selection.simulator else [])])]
    if selection.programs:
        chosen.append(ctest_part("unit", (BUILD,), ["-R", f"^({'|'.join(selection.programs)})$"]))
    return [Stage(chosen[:1]), Stage(chosen[1:], [_seeds(CHANGED_SEEDS)] if selection.simulator else [])]


_COMPILE = ("build", "presets")
# The integration tests use the original fence agent and its daemon, so `quick` needs the lab's packages, too.
_EVERYTHING = (*_COMPILE, "test", "lint", "package", "lab", "vm")
MODES = {
    "gate": Mode(_gate, _EVERYTHING),
    "full": Mode(_full, (*_EVERYTHING, "monitoring", "rpm"), continues=True),
    "vm": Mode(_vm, (*_COMPILE, "test", "package", "lab", "vm"), NODES, continues=True),
    "release": Mode(_release, (*_EVERYTHING, "monitoring", "rpm"), NODES, continues=True),
    "debian13": Mode(_debian13, _EVERYTHING, NODES),
    "portability": Mode(_portability, (*_COMPILE, "test", "package", "lab", "rpm"), NODES),
    "quick": Mode(_quick, _EVERYTHING),
    "unit": Mode(lambda _: [Stage([_ALL, _UNIT, _SIMULATOR])], _COMPILE),
    "changed": Mode(_changed, _COMPILE),
    "lint": Mode(lambda _: [Stage([build_part(BUILD, "gate", ["duet_proto"]), *_LINT])], (*_COMPILE, "lint"), LINTERS),
    "seeds": Mode(lambda _: [Stage([_ONLY_THE_SIMULATOR, _fresh_seeds(SEEDS_ALONE_SECONDS)])], _COMPILE),
}
