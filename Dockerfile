# Builds Kserf's images from a clean checkout, for the architecture of the builder. See docs/reference/images.md.
#
#   docker build --target agent-jvm --tag ghcr.io/kserf/kserf:VERSION .
#   docker build --target operator-jvm --tag ghcr.io/kserf/kserf-operator:VERSION .
#
# Releases use the targets agent-native and operator-native, which take longer to build. The target fence-agents is for the
# fence method fenceAgent.

# A JDK 25 on Debian or Ubuntu. The images get their Java runtime and their libc from it.
ARG JDK_IMAGE=docker.io/library/eclipse-temurin:25-jdk-noble
# The libc of this image must not be newer than the libc of JDK_IMAGE.
ARG GRAALVM_IMAGE=ghcr.io/graalvm/native-image-community:25-ol9
# The base of the fence agents' image.
ARG DEBIAN_IMAGE=docker.io/library/debian:12-slim
# The operator starts agents from REGISTRY/kserf:VERSION, unless a SerfCluster names another image.
ARG REGISTRY=ghcr.io/kserf
ARG VERSION=0.1.0-SNAPSHOT
# The parent of Maven's directory .m2. Set it to a mounted directory to use your own settings and downloads.
ARG MAVEN_HOME_PARENT=/root

FROM ${JDK_IMAGE} AS build
ARG VERSION
ARG MAVEN_HOME_PARENT
ENV KSERF_BUILD_CONTAINER=true HOME=${MAVEN_HOME_PARENT} MAVEN_OPTS=-Duser.home=${MAVEN_HOME_PARENT} \
    MAVEN_ARGS="-B -ntp -DskipTests -Dkserf.aot.skip=true -Drevision=${VERSION}"
WORKDIR /src
COPY . .
RUN --mount=type=cache,target=/root/.m2,sharing=locked \
    ./mvnw -Pimages -pl deploy/images -am package -Dimages.out=/out

FROM ${GRAALVM_IMAGE} AS compile-native
ARG VERSION
# The Maven wrapper needs gzip to unpack its download.
RUN command -v gzip || microdnf install -y gzip
WORKDIR /src
COPY . .
RUN --mount=type=cache,target=/root/.m2,sharing=locked \
    ./mvnw -B -ntp -DskipTests -Drevision=${VERSION} -Pnative -pl agent/app,operator -am package

# To use executables that were built elsewhere, pass --build-context executables=DIRECTORY. Its directory lib may have the shared libraries
# that they need besides libc. With a stock GraalVM, there are none.
FROM scratch AS executables
COPY --from=compile-native /src/agent/app/target/kserf /src/operator/target/kserf-operator /

FROM build AS build-native
COPY --from=executables / /executables
RUN mkdir -p /executables/lib
RUN --mount=type=cache,target=/root/.m2,sharing=locked \
    ./mvnw -Pimages -pl deploy/images -am package -Dquarkus.build.skip -Dimages.out=/out-native -Dimages.executables=/executables

# The base image contains only libc: no shell and no package manager.
FROM scratch AS base
COPY --from=build /out/libc /
ARG VERSION
ARG REVISION
LABEL org.opencontainers.image.vendor=Kserf \
      org.opencontainers.image.source=https://github.com/kserf/kserf \
      org.opencontainers.image.licenses=Apache-2.0 \
      org.opencontainers.image.version=${VERSION} \
      org.opencontainers.image.revision=${REVISION}
ENV PATH=/opt/kserf/bin LC_CTYPE=C.UTF-8
USER 65532:65532

# The agent and operator images share this layer, so a node stores it only once.
FROM base AS java
COPY --from=build /out/runtime /opt/kserf/lib/runtime

FROM ${DEBIAN_IMAGE} AS fence-agents
# The agents call ipmitool, snmpget, ssh and telnet. The SSH client refuses to run as a user who is not in /etc/passwd.
RUN apt-get update && \
    DEBIAN_FRONTEND=noninteractive apt-get install -y --no-install-recommends \
        ca-certificates fence-agents ipmitool openssh-client python3 snmp telnet && \
    apt-get clean && rm -rf /var/lib/apt/lists/* && \
    echo 'kserf:x:65532:65532::/tmp:/usr/sbin/nologin' >>/etc/passwd
COPY deploy/images/fence-agents/kserf-fence /usr/local/bin/
ARG VERSION
ARG REVISION
LABEL org.opencontainers.image.vendor=Kserf \
      org.opencontainers.image.source=https://github.com/kserf/kserf \
      org.opencontainers.image.version=${VERSION} \
      org.opencontainers.image.revision=${REVISION} \
      org.opencontainers.image.title="Kserf fence agents" \
      org.opencontainers.image.description="The ClusterLabs fence agents, which turn machines off and on"
ENV PATH=/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin HOME=/tmp LC_CTYPE=C.UTF-8
USER 65532:65532
ENTRYPOINT ["/usr/local/bin/kserf-fence"]

FROM base AS operator-native
ARG REGISTRY
ARG VERSION
COPY --from=build-native /executables/lib /usr/lib
COPY --from=build-native /out-native/operator/opt /opt
LABEL org.opencontainers.image.title="Kserf operator" \
      org.opencontainers.image.description="Runs clusters of Kserf agents on Kubernetes, and heals nodes"
ENV KSERF_AGENT_IMAGE=${REGISTRY}/kserf:${VERSION}
EXPOSE 8080
ENTRYPOINT ["/opt/kserf/bin/kserf-operator"]

FROM java AS operator-jvm
ARG REGISTRY
ARG VERSION
COPY --from=build /out/operator/opt /opt
LABEL org.opencontainers.image.title="Kserf operator" \
      org.opencontainers.image.description="Runs clusters of Kserf agents on Kubernetes, and heals nodes"
ENV KSERF_AGENT_IMAGE=${REGISTRY}/kserf:${VERSION}
EXPOSE 8080
ENTRYPOINT ["/opt/kserf/bin/kserf-operator"]

FROM base AS agent-native
COPY --from=build-native /executables/lib /usr/lib
COPY --from=build-native /out-native/agent/opt /opt
LABEL org.opencontainers.image.title="Kserf agent" \
      org.opencontainers.image.description="Serf's gossip membership, failure detection, events and queries"
EXPOSE 7946 7946/udp 7373
ENTRYPOINT ["/opt/kserf/bin/kserf"]

FROM java AS agent-jvm
COPY --from=build /out/agent/opt /opt
LABEL org.opencontainers.image.title="Kserf agent" \
      org.opencontainers.image.description="Serf's gossip membership, failure detection, events and queries"
EXPOSE 7946 7946/udp 7373
ENTRYPOINT ["/opt/kserf/bin/kserf"]
