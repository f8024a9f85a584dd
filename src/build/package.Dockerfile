# Builds the Debian package and the jar for script/package. The JDK is Temurin, whose runtime also fits hosts with an old C library.
ARG JDK=eclipse-temurin:25-jdk

# Only this step runs a program of the servers' architecture, because an emulated Maven is many times slower.
FROM ${JDK} AS linker
COPY src/main/dist/modules src/build/jlink.options /
RUN jlink @/jlink.options --add-modules "$(grep -o '^[a-z][a-z0-9.]*' /modules | tr '\n' ,)" --output /runtime

FROM scratch AS runtime
COPY --from=linker /runtime /

FROM --platform=$BUILDPLATFORM ${JDK} AS jdk

FROM --platform=$BUILDPLATFORM node:26-trixie-slim AS tools
ENV JAVA_HOME=/opt/java/openjdk LANG=C.UTF-8
COPY --from=jdk $JAVA_HOME $JAVA_HOME

FROM tools AS builder
ARG TARGETARCH
WORKDIR /dockermod
COPY . .
COPY --from=runtime / target/runtime
# The cache keeps the downloads of Maven and npm. The history of a worktree is in another directory, which is not here.
RUN --mount=type=cache,target=/root,from=tools,source=/root,sharing=locked \
    { [ -d .git ] || rm -f .git; } && ./mvnw -B -ntp -Dmaven.test.skip -Dmaven.antrun.skip "-Ddeb.arch=$TARGETARCH" package

FROM scratch AS package
COPY --from=builder /dockermod/target/dockermod.jar /dockermod/target/dockermod_*.deb /
