name: test

on:
  push:
    branches: [main]
  pull_request:
  workflow_call:

permissions:
  contents: read

jobs:
  all:
    runs-on: ubuntu-24.04
    timeout-minutes: 100
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/setup-go@b7ad1dad31e06c5925ef5d2fc7ad053ef454303e # v7.0.0
        with:
          go-version-file: testing/binaries/release-tools/go.mod
          cache-dependency-path: testing/binaries/*/go.sum
      # The tests with network namespaces and kubelets need root.
      - run: sudo --preserve-env env "PATH=$PATH" .ci/run
        env:
          # A release calls this workflow, and must not pass without the tests on a real cluster.
          KSERF_REQUIRE_CLUSTER: "true"

  native:
    runs-on: ubuntu-24.04
    timeout-minutes: 100
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/setup-go@b7ad1dad31e06c5925ef5d2fc7ad053ef454303e # v7.0.0
        with:
          go-version-file: testing/binaries/release-tools/go.mod
          cache-dependency-path: testing/binaries/*/go.sum
      - uses: graalvm/setup-graalvm@0def53c0fd8534bc13416c9469f5be45265824fd # v1.6.3
        with:
          distribution: graalvm-community
          java-version: "25"
      - run: sudo apt-get update && sudo apt-get install --yes zlib1g-dev
      - run: sudo --preserve-env env "PATH=$PATH" .ci/native
      - run: sudo --preserve-env env "PATH=$PATH" ./mvnw -B -ntp -Pe2e -pl testing/e2e -am verify
        env:
          CI: "true"

  kubernetes-1-37:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/setup-go@b7ad1dad31e06c5925ef5d2fc7ad053ef454303e # v7.0.0
        with:
          go-version-file: testing/binaries/release-tools/go.mod
          cache-dependency-path: testing/binaries/*/go.sum
      - run: sudo --preserve-env env "PATH=$PATH" ./mvnw -B -ntp -Pe2e,kubernetes-1.37 -pl testing/e2e -am verify
        env:
          CI: "true"

  k3s:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/setup-go@b7ad1dad31e06c5925ef5d2fc7ad053ef454303e # v7.0.0
        with:
          go-version-file: testing/binaries/release-tools/go.mod
          cache-dependency-path: testing/binaries/*/go.sum
      - run: sudo --preserve-env env "PATH=$PATH" ./mvnw -B -ntp -Pe2e -pl testing/e2e -am verify -De2e=k3s
        env:
          CI: "true"

  # The runner has Docker, kind, kubectl and Helm.
  quick-start:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - run: .github/quick-start

  workflows:
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/setup-go@b7ad1dad31e06c5925ef5d2fc7ad053ef454303e # v7.0.0
        with:
          go-version-file: testing/binaries/release-tools/go.mod
          cache-dependency-path: testing/binaries/*/go.sum
      - run: go run github.com/rhysd/actionlint/cmd/actionlint@v1.7.12
