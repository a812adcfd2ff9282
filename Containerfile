# Plenum in an image that holds a runtime and one file: no shell, no package manager, nothing to write to.
#
#     podman build --format docker --tag localhost/plenum .
#     podman build --format docker --tag localhost/plenum --target deno .
#
# --format docker keeps HEALTHCHECK, for which the OCI format has no place. Docker takes --file Containerfile instead.
ARG BUILD_IMAGE=docker.io/library/node:24-trixie-slim
ARG NODE_IMAGE=gcr.io/distroless/nodejs24-debian13
ARG DENO_IMAGE=docker.io/denoland/deno:distroless-2.9.5

FROM ${BUILD_IMAGE} AS build
WORKDIR /build
COPY package.json package-lock.json ./
# No install scripts: the build needs our own alone, and what the others prepare is for tests.
RUN ["npm", "ci", "--ignore-scripts", "--prefer-offline", "--no-audit", "--no-fund"]
COPY build.js build-compress.js build-pages.js build-program.js check-patches.js tsconfig.json ./
COPY patches ./patches
COPY src ./src
RUN ["node", "node_modules/patch-package/index.js", "--error-on-fail", "--error-on-warn"]
RUN ["node", "build.js"]

FROM ${DENO_IMAGE} AS deno
LABEL org.opencontainers.image.title="Plenum" org.opencontainers.image.licenses="MIT"
COPY --from=build /build/dist/plenum.js /plenum.js
# Programs are found by PATH: images keep their runtimes in different places. There are no accounts in here whose names
# could be the database role's, so that it is said: the one that plenum.service has.
ENV PATH=/usr/local/bin:/usr/bin:/bin DENO_DIR=/tmp/deno PLENUM_LISTEN=:8199 PGUSER=plenum
EXPOSE 8199
# A number, so that whoever runs the image can see that it is not root's.
USER 65532:65532
STOPSIGNAL SIGTERM
ENTRYPOINT ["deno", "run", "--quiet", "--no-prompt", "--no-config", "--no-code-cache", "--allow-net", \
  "--allow-env=PLENUM_*,PG*,LISTEN_PID,LISTEN_FDS,LISTEN_FDNAMES,NOTIFY_SOCKET,WATCHDOG_USEC,WATCHDOG_PID,JOURNAL_STREAM,WS_NO_BUFFER_UTIL", \
  "--allow-sys=uid,gid,userInfo,homedir", "--allow-read", "--allow-write", "/plenum.js"]
CMD ["serve"]
HEALTHCHECK --interval=30s --timeout=10s --start-period=30s \
  CMD ["deno", "run", "--quiet", "--no-prompt", "--no-config", "--no-code-cache", "--allow-net", \
  "--allow-env=PLENUM_*,PG*,LISTEN_PID,LISTEN_FDS,LISTEN_FDNAMES,NOTIFY_SOCKET,WATCHDOG_USEC,WATCHDOG_PID,JOURNAL_STREAM,WS_NO_BUFFER_UTIL", \
  "--allow-sys=uid,gid,userInfo,homedir", "--allow-read", "--allow-write", "/plenum.js", "health"]

# The last one is what is built unless --target says otherwise. Its lines mean what they mean above.
FROM ${NODE_IMAGE} AS node
LABEL org.opencontainers.image.title="Plenum" org.opencontainers.image.licenses="MIT"
COPY --from=build /build/dist/plenum.js /plenum.js
ENV PATH=/nodejs/bin:/usr/local/bin:/usr/bin:/bin PLENUM_LISTEN=:8199 PGUSER=plenum
EXPOSE 8199
USER 65532:65532
STOPSIGNAL SIGTERM
ENTRYPOINT ["node", "/plenum.js"]
CMD ["serve"]
HEALTHCHECK --interval=30s --timeout=10s --start-period=30s CMD ["node", "/plenum.js", "health"]
