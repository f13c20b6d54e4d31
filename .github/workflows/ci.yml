# SPDX-License-Identifier: Apache-2.0
# The unit tests, the linters and the packages, by the commands of the README. The tests on real nodes need a machine
# of their own: .ci/run without a mode runs those.
name: CI

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

env:
  DEBIAN_FRONTEND: noninteractive  # Ubuntu's python3 brings tzdata, which asks for a time zone

jobs:
  test:
    name: tools/test ${{ matrix.mode }} on ${{ matrix.image }}
    runs-on: ubuntu-latest
    timeout-minutes: 90
    container:
      image: ${{ matrix.image }}
      # In .ci/run, a test fails if it cannot make namespaces. --init reaps the processes that tests orphan.
      options: --privileged --init
    strategy:
      fail-fast: false
      matrix:
        include:
          - {mode: unit, image: "debian:12"}
          - {mode: lint, image: "debian:12"}
          - {mode: unit, image: "ubuntu:24.04"}
    steps:
      - name: Install what a bare container lacks
        run: apt-get update && apt-get install -y --no-install-recommends ca-certificates git python3
      - uses: actions/checkout@v4
      - uses: mamba-org/setup-micromamba@v2
      - run: tools/toolchain "$RUNNER_TEMP/toolchain" >>"$GITHUB_PATH"
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - run: .ci/run ${{ matrix.mode }}

  debian-packages:
    name: Packages of ${{ matrix.system }} ${{ matrix.release }}
    runs-on: ubuntu-latest
    timeout-minutes: 60
    container: ${{ matrix.system }}:${{ matrix.release }}
    strategy:
      fail-fast: false
      matrix:
        include:
          - {system: debian, release: "12"}
          - {system: debian, release: "13"}
          - {system: ubuntu, release: "24.04"}
    steps:
      - name: Install what a bare container lacks
        run: apt-get update && apt-get install -y --no-install-recommends ca-certificates git python3
      - uses: actions/checkout@v4
      - uses: mamba-org/setup-micromamba@v2
      - run: tools/toolchain "$RUNNER_TEMP/toolchain" >>"$GITHUB_PATH"
      - run: tools/package
      - uses: actions/upload-artifact@v4
        with:
          name: ${{ matrix.system }}-${{ matrix.release }}
          path: build/release/packages/*.deb
          if-no-files-found: error

  rpms:
    name: Packages of Rocky Linux 9
    runs-on: ubuntu-latest
    timeout-minutes: 60
    container: rockylinux/rockylinux:9
    steps:
      - name: Enable the repositories of docs/reference/packages.md
        run: |
          dnf install -y git python3 rpm-build dnf-plugins-core epel-release
          dnf config-manager --set-enabled crb highavailability
      - uses: actions/checkout@v4
      - uses: mamba-org/setup-micromamba@v2
      - run: tools/toolchain "$RUNNER_TEMP/toolchain" >>"$GITHUB_PATH"
      - run: dnf builddep -y rpm/duet.spec
      - run: tools/package
      - uses: actions/upload-artifact@v4
        with:
          name: rocky-9
          path: build/rpm/**/*.rpm
          if-no-files-found: error
