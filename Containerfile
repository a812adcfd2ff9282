# An image with only a runtime and Plenum's single file: no shell, no package manager, nothing writable.
#
#     podman build --pull=always --format docker --tag localhost/plenum .
#     podman build --pull=always --format docker --tag localhost/plenum --target deno .
#
# The target "data" also has PostgreSQL, and runs everything from the volume at /data.
#
#     podman build --pull=always --format docker --tag localhost/plenum-data --target data .
#
# --format docker keeps HEALTHCHECK, which the OCI format lacks. With Docker, pass --file Containerfile instead.
ARG BUILD_IMAGE=docker.io/library/node:26-trixie-slim
ARG NODE_IMAGE=gcr.io/distroless/nodejs26-debian13
ARG DENO_IMAGE=docker.io/denoland/deno:distroless-2.9.11
ARG POSTGRES_IMAGE=docker.io/library/postgres:18-trixie

FROM ${BUILD_IMAGE} AS build
WORKDIR /build
COPY package.json package-lock.json ./
COPY test/api-client/package.json ./test/api-client/
# No install scripts: the build needs only our own, and the others only prepare things for tests.
RUN ["npm", "ci", "--ignore-scripts", "--prefer-offline", "--no-audit", "--no-fund"]
COPY LICENSE tsconfig.json ./
COPY build ./build
COPY docs ./docs
COPY patches ./patches
COPY src ./src
RUN ["node", "node_modules/patch-package/index.js", "--error-on-fail", "--error-on-warn"]
# For "plenum version": --build-arg PLENUM_COMMIT=$(git rev-parse HEAD)
ARG PLENUM_COMMIT
RUN ["node", "build/build.js"]

FROM ${DENO_IMAGE} AS deno
LABEL org.opencontainers.image.title="Plenum" org.opencontainers.image.licenses="MIT"
COPY --from=build /build/dist/plenum.js /plenum.js
# Programs are looked up in PATH, because images keep their runtimes in different places. The image has no account whose
# name could serve as the database role, so PGUSER names the role that plenum.service uses.
ENV PATH=/usr/local/bin:/usr/bin:/bin DENO_DIR=/tmp/deno PLENUM_LISTEN=:8199 PGUSER=plenum
EXPOSE 8199
# A numeric id, so that anyone who runs the image can see that it is not root.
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

FROM ${POSTGRES_IMAGE} AS data
LABEL org.opencontainers.image.title="Plenum" org.opencontainers.image.licenses="MIT"
COPY --from=build /usr/local/bin/node /usr/local/bin/node
# Node needs this library, and PostgreSQL's image lacks it. If it lacks another, the build fails at the RUN.
COPY --from=build /usr/lib/*-linux-gnu/libatomic.so.1* /usr/lib/
COPY --from=build /build/dist/plenum.js /plenum.js
RUN ["node", "/plenum.js", "version"]
# A new volume takes the owner of this folder. PostgreSQL needs a user with an account: 999 is that of its image.
RUN ["install", "-d", "-o", "999", "-g", "999", "-m", "700", "/data"]
# The units cannot set no-new-privileges under AppArmor, so no program may raise its privileges.
RUN ["find", "/usr", "-xdev", "-type", "f", "-perm", "/6000", "-exec", "chmod", "a-s", "{}", "+"]
ENV PLENUM_DATA=/data/plenum
USER 999:999
STOPSIGNAL SIGTERM
ENTRYPOINT ["node", "/plenum.js"]
CMD ["serve"]
HEALTHCHECK --interval=30s --timeout=10s --start-period=30s CMD ["node", "/plenum.js", "health"]

# The last stage is built unless --target says otherwise. The comments above apply here too.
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
