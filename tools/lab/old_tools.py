# SPDX-License-Identifier: Apache-2.0
"""The libraries and Python of RHEL 9 on a Debian 12 machine, from conda-forge.
That has no libmicrohttpd 0.9.72."""

import shutil
from pathlib import Path

from . import procs
from .build import ROOT
from .settings import LabError, as_root

PREFIXES = Path(ROOT, "build/old-tools")
# Each entry gets its own prefix, because curl brings the headers of an OpenSSL that is older than RHEL 9's.
_WANTED = {"libraries": ["--no-deps", "libprotobuf=3.14"], "curl": ["libcurl=7.76.1"],
           "python": ["python=3.9"], "glibc": ["sysroot_linux-64=2.34"]}
PYTHON = PREFIXES / "python/bin/python3"
SYSROOT = PREFIXES / "glibc/x86_64-conda-linux-gnu/sysroot"
# The C library's headers and libc.so.6 come from the sysroot. This machine supplies only what the sysroot lacks.
_GLIBC_COMPILE = [f"--sysroot={SYSROOT}", "-idirafter /usr/include", "-idirafter /usr/include/x86_64-linux-gnu"]
# Debian's shared libraries need a newer C library themselves, which is no fault of our programs.
_GLIBC_LINK = [f"-B{SYSROOT}/usr/lib64", f"-L{SYSROOT}/usr/lib64", "-L/usr/lib/x86_64-linux-gnu",
               "-Wl,--allow-shlib-undefined"]
BUILD = Path(ROOT, "build/portability")
# Optimization is off, because only the portability of the sources is tested. RHEL has no static libcrypto.
CONFIGURE = ["env", f"PKG_CONFIG_PATH={PREFIXES / 'pkgconfig'}", "cmake", "-B", str(BUILD), "-G", "Ninja",
             "-DCMAKE_BUILD_TYPE=None", "-DDUET_HARDEN=OFF", "-DCMAKE_UNITY_BUILD_BATCH_SIZE=36",
             f"-DCMAKE_CXX_FLAGS={' '.join(['-O0', *_GLIBC_COMPILE])}",
             f"-DCMAKE_EXE_LINKER_FLAGS={' '.join(_GLIBC_LINK)}", f"-DCMAKE_PREFIX_PATH={PREFIXES / 'libraries'}",
             "-DCMAKE_LIBRARY_ARCHITECTURE=x86_64-linux-gnu", "-DDUET_CRYPTO_ARCHIVE="]


def ensure() -> None:
    """Installs what is missing below PREFIXES."""
    for name, packages in _WANTED.items():
        prefix, stamp = PREFIXES / name, PREFIXES / f"{name}.done"
        if stamp.exists() and stamp.read_text(encoding="ascii") == str(packages):
            continue
        if not shutil.which("micromamba"):
            raise LabError("the old libraries come from conda-forge, and micromamba is not on the PATH. Install that "
                           "single program as the Mamba project's manual describes, then run this again. Or test only "
                           "the RPMs: " + as_root('tools/test portability --only "RPMs on real nodes"'))
        shutil.rmtree(prefix, ignore_errors=True)
        procs.run(["micromamba", "create", "--yes", "--quiet", "--prefix", str(prefix), "--channel", "conda-forge",
                   *packages], timeout=900)
        stamp.write_text(str(packages), encoding="ascii")
    (PREFIXES / "pkgconfig").mkdir(exist_ok=True)
    shutil.copy(PREFIXES / "curl/lib/pkgconfig/libcurl.pc", PREFIXES / "pkgconfig")
