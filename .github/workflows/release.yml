# Pushing a tag such as v0.1.0 publishes that version. CONTRIBUTING.md describes the release process.
name: release

on:
  push:
    tags: ["v[0-9]+.[0-9]+.[0-9]+"]

permissions:
  contents: read

jobs:
  test:
    uses: ./.github/workflows/test.yml

  # This job runs on each architecture, because a native build cannot cross-compile.
  images:
    strategy:
      matrix:
        runner: [ubuntu-24.04, ubuntu-24.04-arm]
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - name: Check that the tag matches the version
        run: grep --fixed-strings "<revision>${GITHUB_REF_NAME#v}</revision>" pom.xml
      - uses: actions/setup-java@b6effb05e454b25005698d916606bdc6ffcbf961 # v5.7.0
        with:
          distribution: temurin
          java-version: "25"
      - uses: actions/setup-go@b7ad1dad31e06c5925ef5d2fc7ad053ef454303e # v7.0.0
        with:
          go-version-file: testing/binaries/release-tools/go.mod
          cache: false
      # The e2e profile skips the tests of other modules. The test job runs them, and some need programs that arm64 lacks.
      - run: sudo --preserve-env env "PATH=$PATH" ./mvnw -B -ntp -Pe2e -pl deploy/images -am verify -Dimages.native=true -Dimages.fence-agents=true
      - name: Extract the executable for the packages and the kubectl plugin
        run: |
          mkdir native
          docker cp "$(docker create "ghcr.io/kserf/kserf:${GITHUB_REF_NAME#v}"):/opt/kserf/bin/kserf" "native/linux-$(dpkg --print-architecture)"
      - run: sudo --preserve-env env "PATH=$PATH" ./mvnw -B -ntp -Ppackages -pl deploy/packages -am verify -Dpackages.program="$(echo native/*)"
      - uses: actions/upload-artifact@bbbca2ddaa5d8feaa63e36b76fdaad77386f024f # v7.0.0
        with:
          name: images-${{ matrix.runner }}
          path: |
            deploy/images/target/*.tar
            deploy/packages/target/*.deb
            deploy/packages/target/*.rpm
            native
          if-no-files-found: error

  publish:
    needs: [test, images]
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    permissions:
      contents: write # the release
      packages: write # images and chart
      id-token: write # signatures without a key
      attestations: write
      artifact-metadata: write
    env:
      REGISTRY: ghcr.io/kserf
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/setup-go@b7ad1dad31e06c5925ef5d2fc7ad053ef454303e # v7.0.0
        with:
          go-version-file: testing/binaries/release-tools/go.mod
          cache: false
      - uses: sigstore/cosign-installer@6f9f17788090df1f26f669e9d70d6ae9567deba6 # v4.1.2
      - uses: actions/download-artifact@3e5f45b2cfb9172054b4087a40e8e0b5a5461e7c # v8.0.1
        with:
          merge-multiple: true
      - run: docker login ghcr.io --username "$GITHUB_ACTOR" --password-stdin <<<"$TOKEN"
        env:
          TOKEN: ${{ github.token }}
      - run: deploy/publish --built "$REGISTRY"
      - name: Sign the images and the chart
        id: signed
        run: deploy/release/sign "$REGISTRY" >>"$GITHUB_OUTPUT"
      - uses: actions/attest@1e69f48acb82d1966a394da916b4c1698aa569d6 # v4.2.2
        with:
          subject-name: ${{ env.REGISTRY }}/kserf
          subject-digest: ${{ steps.signed.outputs.kserf }}
          push-to-registry: true
      - uses: actions/attest@1e69f48acb82d1966a394da916b4c1698aa569d6 # v4.2.2
        with:
          subject-name: ${{ env.REGISTRY }}/kserf-operator
          subject-digest: ${{ steps.signed.outputs.kserf-operator }}
          push-to-registry: true
      - name: Pack the kubectl plugin
        run: |
          deploy/release/krew-manifest "${GITHUB_REF_NAME#v}" "https://github.com/$GITHUB_REPOSITORY/releases/download/$GITHUB_REF_NAME" plugin \
            linux-amd64=native/linux-amd64 linux-arm64=native/linux-arm64
      - run: gh release create "$GITHUB_REF_NAME" --verify-tag --generate-notes plugin/* deploy/packages/target/*.{deb,rpm} deploy/images/target/*.cdx.json
        env:
          GH_TOKEN: ${{ github.token }}

  # This job runs last, because nothing can be deleted from Maven Central.
  libraries:
    needs: [publish]
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    environment: maven-central
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - run: ./mvnw -B -ntp -Pcentral -pl testing/binaries,agent/swim,agent/serf,agent/rpc,agent/node,agent/spectator,agent/integrations/discovery,agent/integrations/stork,agent/integrations/spring deploy -DskipTests --settings .github/central.xml
        env:
          CENTRAL_USER: ${{ secrets.CENTRAL_USER }}
          CENTRAL_PASSWORD: ${{ secrets.CENTRAL_PASSWORD }}
          MAVEN_GPG_KEY: ${{ secrets.GPG_KEY }}
          MAVEN_GPG_PASSPHRASE: ${{ secrets.GPG_PASSPHRASE }}
