name: CI

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

concurrency:
  group: ci-${{ github.ref }}
  cancel-in-progress: true

jobs:
  test:
    runs-on: ubuntu-latest
    timeout-minutes: 90
    container:
      image: debian:12
      # The tests create network namespaces.
      options: --privileged --init
    env:
      CCACHE_DIR: /var/cache/ccache
      CCACHE_MAXSIZE: 1G
    steps:
      - run: apt-get update && apt-get install -y bzip2 ca-certificates git
      - uses: actions/checkout@v4
      - uses: actions/setup-go@v5
        with:
          go-version: stable
          cache: false
      # GCC, CMake and Python come from conda-forge, because those of Debian are too old.
      - uses: mamba-org/setup-micromamba@v2
        with:
          init-shell: none
      - uses: actions/cache@v4
        with:
          path: ${{ env.CCACHE_DIR }}
          key: ccache-${{ github.sha }}
          restore-keys: ccache-
      - run: .ci/run
      - uses: actions/upload-artifact@v4
        if: always()
        with:
          name: test-report
          path: build/dev/test-report.xml

  # No maintainer has run Swimscope on macOS, so only a failed build fails this job.
  macos:
    runs-on: macos-latest
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v4
      - run: >-
          brew install asio boost c-ares cli11 cmake googletest ninja nlohmann-json openssl pkgconf
          protobuf python qt libyaml snappy spdlog sqlite tomlplusplus zstd
      - run: cmake --preset dev -DBUILD_TESTING=ON
      - run: cmake --build --preset dev --target unit_tests
      - run: ctest --preset dev -L unit -E '^library[.]' -j 4
        continue-on-error: true
