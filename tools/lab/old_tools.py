# SPDX-License-Identifier: Apache-2.0
"""The compiler, libraries and Python of RHEL 9 on a Debian 12 machine: GCC 11 from Debian, the rest from conda-forge.
Neither has libmicrohttpd 0.9.72."""

import shutil
from pathlib import Path

from . import procs
from .build import ROOT
from .settings import LabError

BUILD = Path(ROOT, "build/portability")
PREFIXES = Path(ROOT, "build/old-tools")
# Each in a prefix of its own: curl brings the headers of an OpenSSL that is older than RHEL 9's.
_WANTED = {"libraries": ["--no-deps", "libprotobuf=3.14", "fmt=8.1"], "curl": ["libcurl=7.76.1"],
           "python": ["python=3.9"]}
PYTHON = PREFIXES / "python/bin/python3"


def ensure() -> None:
    """Installs what is missing below PREFIXES."""
    for name, packages in _WANTED.items():
        prefix, stamp = PREFIXES / name, PREFIXES / f"{name}.done"
        if stamp.exists() and stamp.read_text(encoding="ascii") == str(packages):
            continue
        if not shutil.which("micromamba"):
            raise LabError("the old libraries come from conda-forge, and micromamba is not on the PATH. Install that "
                           "single program as the Mamba project's manual describes, then run this again. Or test only "
                           'the RPMs: sudo tools/test portability --only "RPMs on real nodes"')
        shutil.rmtree(prefix, ignore_errors=True)
        procs.run(["micromamba", "create", "--yes", "--quiet", "--prefix", str(prefix), "--channel", "conda-forge",
                   *packages], timeout=900)
        stamp.write_text(str(packages), encoding="ascii")
    (PREFIXES / "pkgconfig").mkdir(exist_ok=True)
    shutil.copy(PREFIXES / "curl/lib/pkgconfig/libcurl.pc", PREFIXES / "pkgconfig")


def configure_command() -> list[str]:
    """Without optimization, for only the programs' sources are in question. RHEL has no static libcrypto."""
    return ["env", f"PKG_CONFIG_PATH={PREFIXES / 'pkgconfig'}", "cmake", "-B", str(BUILD), "-G", "Ninja",
            "-DCMAKE_CXX_COMPILER=g++-11", "-DCMAKE_BUILD_TYPE=None", "-DCMAKE_CXX_FLAGS=-O0", "-DDUET_HARDEN=OFF",
            "-DCMAKE_UNITY_BUILD_BATCH_SIZE=36", "-DDUET_CRYPTO_ARCHIVE=",
            f"-DCMAKE_PREFIX_PATH={PREFIXES / 'libraries'}"]
