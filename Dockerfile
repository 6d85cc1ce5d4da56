# syntax=docker/dockerfile:1

# Builds the operator's image with a container engine. Releases are built with ko ("make image-push") instead, from the same base
# image and with the same binary path.

# The compiler runs on the builder's platform and cross-compiles.
FROM --platform=$BUILDPLATFORM golang:1.27 AS build
WORKDIR /src

COPY go.mod go.sum ./
RUN --mount=type=cache,target=/go/pkg/mod go mod download

# .dockerignore limits which files are copied.
COPY . .
ARG TARGETOS
ARG TARGETARCH
RUN --mount=type=cache,target=/go/pkg/mod --mount=type=cache,target=/root/.cache/go-build \
    CGO_ENABLED=0 GOOS=$TARGETOS GOARCH=$TARGETARCH go build -trimpath -ldflags '-s -w' -o /manager .

# hack/make/build.mk reads the base image from this line. The digest keeps releases reproducible.
FROM gcr.io/distroless/static-debian13:nonroot@sha256:f7f8f729987ad0fdf6b05eeeae94b26e6a0f613bdf46feea7fc40f7bd72953e6
COPY --from=build /manager /ko-app/capk3s
USER 65532:65532
ENTRYPOINT ["/ko-app/capk3s"]
