# Builds Baokeeper with nothing but Docker or Podman, for the architecture of their machine (docs/release.md).
#
#   docker build -t baokeeper/baokeeper:VERSION .                       the operator's image
#   docker build --target plugin --ulimit nofile=4096 --output DIR .    the kubectl plugin; for a Mac, see SYSTEM below
#   docker build --target dev -t baokeeper-dev .                        for dev/demo and dev/test
#
# It only calls the commands under dev/, and has no syntax that needs BuildKit.
ARG BASE=docker.io/library/debian:13

# The compiler and the libraries come before the source, so that an edit does not fetch them again.
FROM ${BASE} AS tools
ENV LANG=C.UTF-8
WORKDIR /src
COPY .python-version ./
COPY dev/setup dev/tools dev/tools.txt dev/
RUN dev/setup && dev/tools
COPY dev/releasing/sysroot.py dev/releasing/packages.txt dev/releasing/
RUN dev/releasing/sysroot.py

FROM tools AS source
COPY . .

# The sandbox of the demo makes namespaces and mounts, which a container may not by default:
#   docker run --rm -it --privileged baokeeper-dev dev/demo
FROM source AS dev
# Tests ask git which files are the project's, and the source may have come without its history.
RUN git init --quiet --initial-branch=main && git add --all \
    && git -c user.name=Dockerfile -c user.email=dockerfile@example.com commit --quiet --message "The source"
CMD ["bash"]

FROM source AS plugin-build
# linux-amd64, linux-arm64, darwin-amd64 or darwin-arm64. Empty: Linux on this architecture.
ARG SYSTEM=
RUN system="${SYSTEM:-linux-$(dpkg --print-architecture)}" && dev/plugin "$system" \
    && mv "build/plugin/kubectl-baokeeper-$system" build/plugin/kubectl-baokeeper \
    && if [ -e LICENSE ]; then cp LICENSE build/plugin/; fi

FROM scratch AS plugin
COPY --from=plugin-build /src/build/plugin/ /

FROM source AS image-build
RUN dev/image --root /image

# The same files and settings as in the image of dev/image.
FROM scratch AS image
ARG REVISION=unknown
COPY --from=image-build /image/ /
LABEL org.opencontainers.image.title=baokeeper \
      org.opencontainers.image.version=0.1.0 \
      org.opencontainers.image.revision=${REVISION}
ENV PATH=/usr/local/bin:/usr/bin:/bin:/
USER 65532:65532
ENTRYPOINT ["/baokeeper"]
