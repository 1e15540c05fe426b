# Runs the tests on every push. All steps are in .ci/run, so that they also run on your machine.
name: CI

on: [push, pull_request]

permissions:
  contents: read

jobs:
  test:
    runs-on: ubuntu-latest
    container: debian:12
    timeout-minutes: 90
    steps:
      - run: apt-get update && apt-get install --yes git ca-certificates
      - uses: mamba-org/setup-micromamba@v3 # for the compiler, CMake and Node.js
        with:
          init-shell: none
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0
      - run: git config --global --add safe.directory "$PWD"
      - run: .ci/run

  # What new random seeds find is seldom the fault of this commit, so it is shown and doesn't block.
  new-seeds:
    runs-on: ubuntu-latest
    container: debian:12
    timeout-minutes: 30
    continue-on-error: true
    steps:
      - run: apt-get update && apt-get install --yes git ca-certificates
      - uses: mamba-org/setup-micromamba@v3
        with:
          init-shell: none
      - uses: actions/checkout@v7
      - run: git config --global --add safe.directory "$PWD"
      - run: tests/explore.sh
