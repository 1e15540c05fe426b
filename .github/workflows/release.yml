# For a tag such as v1.4.0, runs every test, and attaches the files of tools/release to the release of that name.
name: Release

on:
  push:
    tags: ["v[0-9]+.[0-9]+.[0-9]+"]

permissions:
  contents: read

jobs:
  test:
    runs-on: ubuntu-latest
    container: debian:12
    timeout-minutes: 180
    steps:
      - run: apt-get update && apt-get install --yes git ca-certificates
      - uses: mamba-org/setup-micromamba@v3 # for the compiler, CMake, Node.js and PowerShell
        with:
          init-shell: none
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0
      - run: git config --global --add safe.directory "$PWD"
      - run: ./run-tests --all

  build:
    runs-on: ubuntu-latest
    container: debian:12
    timeout-minutes: 90
    steps:
      - run: apt-get update && apt-get install --yes git ca-certificates
      - uses: mamba-org/setup-micromamba@v3 # for the compiler, CMake and Node.js
        with:
          init-shell: none
      - uses: actions/checkout@v7
      - run: git config --global --add safe.directory "$PWD"
      - run: tools/release release
      - name: Check that the tag names this version
        run: test -e "release/clustersim-${GITHUB_REF_NAME#v}-windows.zip"
      - uses: actions/upload-artifact@v7
        with:
          name: release
          path: release

  publish:
    needs: [test, build]
    runs-on: ubuntu-latest
    permissions:
      contents: write
    env:
      GH_TOKEN: ${{ github.token }}
      GH_REPO: ${{ github.repository }}
    steps:
      - uses: actions/download-artifact@v8
        with:
          name: release
      - run: gh release view "$GITHUB_REF_NAME" || gh release create "$GITHUB_REF_NAME" --verify-tag --notes ""
      - run: gh release upload "$GITHUB_REF_NAME" --clobber ./*
