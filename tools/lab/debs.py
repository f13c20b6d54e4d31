# SPDX-License-Identifier: Apache-2.0
"""Duet's Debian packages, made from a build directory; only anew when something in them has changed."""

import fcntl
import glob
import hashlib
import os
import re
import shutil
from dataclasses import dataclass

from . import procs
from .build import ROOT, is_quick, package_folder
from .settings import LabError


@dataclass(frozen=True)
class Packages:
    """The packages of one build: {name: path of the .deb}, and a digest of all that is in them."""
    files: dict
    digest: str


def current_version() -> str:
    """The version of this checkout."""
    return procs.run(["dpkg-parsechangelog", "--show-field", "Version"], cwd=ROOT).stdout.strip()


def make(build_dir, version=None, tell=lambda text: None):
    """The packages of what is compiled in build_dir, in its package_folder(). `version` instead of that in
    debian/changelog; tell() hears how far it is. debian/rules does the work, in a copy: the checkout stays clean."""
    build_dir = os.path.abspath(build_dir)
    folder = package_folder(build_dir, "packages" + (f"-{version}" if version else ""))
    source, stamp = os.path.join(folder, "source"), os.path.join(folder, "digest")
    os.makedirs(folder, exist_ok=True)
    with open(os.path.join(folder, "lock"), "w", encoding="ascii") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        digest = _stage(build_dir, source, version)
        if _read(stamp) != digest or not found_in(folder):
            for old in glob.glob(os.path.join(folder, "duet*.*")) + glob.glob(stamp):
                os.unlink(old)
            _build(build_dir, source, os.path.join(folder, "log"), tell)
            with open(stamp, "w", encoding="ascii") as out:
                out.write(digest)
        shutil.rmtree(source)
        return Packages(found_in(folder), digest)


def _read(path):
    try:
        with open(path, encoding="ascii") as content:
            return content.read()
    except FileNotFoundError:
        return None


def found_in(folder):
    """{name: path} of the packages there."""
    return {os.path.basename(path).split("_")[0]: path for path in sorted(glob.glob(os.path.join(folder, "duet*.deb")))}


def _stage(build_dir, source, version):
    """Lays out what the packages are made of; returns its digest."""
    shutil.rmtree(source, ignore_errors=True)
    shutil.copytree(os.path.join(ROOT, "debian"), os.path.join(source, "debian"))
    if version:
        changelog = os.path.join(source, "debian/changelog")
        with open(changelog, encoding="utf-8") as lines:
            text = re.sub(r"\(.*?\)", f"({version})", lines.read(), count=1)
        with open(changelog, "w", encoding="utf-8") as out:
            out.write(text)
    content = os.path.join(source, "debian/tmp")
    procs.run(["cmake", "--install", build_dir], timeout=120, env=dict(os.environ, DESTDIR=content), cwd=ROOT)
    total = hashlib.sha256()
    for place, folders, names in os.walk(source):
        folders.sort()
        for name in sorted(names):
            path = os.path.join(place, name)
            if os.path.islink(path):  # the link's target may be in another package
                total.update(f"{os.path.relpath(path, source)} -> {os.readlink(path)}\n".encode())
                continue
            with open(path, "rb") as data:
                mark = hashlib.file_digest(data, "sha256").hexdigest()
            total.update(f"{os.path.relpath(path, source)} {os.stat(path).st_mode:o} {mark}\n".encode())
    return total.hexdigest()


def _build(build_dir, source, log_path, tell):
    """dpkg-buildpackage; the packages come to lie beside `source`. None for symbols: those are in build_dir."""
    env = dict(os.environ, DUET_BUILD=build_dir, DEB_BUILD_OPTIONS="noautodbgsym", LC_ALL="C.UTF-8",
               DPKG_DEB_COMPRESSOR_LEVEL="1")  # the default takes six times as long to save a quarter of 3 MB
    command = ["dpkg-buildpackage", "-b", "-us", "-uc"]
    if is_quick(build_dir):  # its programs are stripped already and several times as large, and nobody uploads them
        env.update(DPKG_DEB_COMPRESSOR_TYPE="gzip", DEB_BUILD_OPTIONS=f"nostrip parallel={os.cpu_count() or 2}")
        command = ["debian/rules", "binary"]
    with open(log_path, "w", encoding="utf-8") as log:
        status, tail = procs.follow(command, log, 600, tell, r"^ +(dh_\w+.*)", env=env, cwd=source)
    if status != 0:
        raise LabError(f"{command[0]} failed; all of it in {log_path}:\n{tail}")


def download(build_dir: str, name: str) -> str:
    """A package of Debian, from where apt finds it."""
    folder = os.path.join(build_dir, "packages", "debian")
    os.makedirs(folder, exist_ok=True)
    procs.run(["apt-get", "download", name], cwd=folder, timeout=120)
    return os.path.join(folder, sorted(found for found in os.listdir(folder) if found.startswith(name + "_"))[-1])
