# See docs/operations/hosting.md for how to run this image.
FROM node:24-trixie-slim AS build
WORKDIR /app
COPY package.json package-lock.json .npmrc ./
COPY bin/node bin/node
COPY packages packages
RUN npm ci
COPY . .
# Without its build script, Quorum behaves as an installed package, which keeps its caches in its home folder.
RUN npm run build && npm prune --omit=dev --no-save && rm -r bin/build && chmod -R a+rX .

FROM node:24-trixie-slim
# Backups need a pg_dump that is at least as new as the server, which is version 17 in deploy/compose.yaml.
RUN apt-get update \
 && apt-get install -y --no-install-recommends postgresql-client-17 \
 && rm -rf /var/lib/apt/lists/*
WORKDIR /app
# Root owns the application files, so the bot can modify only its data.
COPY --from=build /app .
RUN install -d -o node -g node /quorum \
 && install -d -o node -g node -m 700 /quorum/data /quorum/backups \
 && ln -s /app/bin/quorum.mjs /usr/local/bin/quorum
WORKDIR /quorum
# These override the settings file, so set only what the volume, the published port and the health check depend on.
ENV NODE_ENV=production QUORUM_HOME=/quorum HOST=0.0.0.0 PORT=3000
# `quorum model install` runs npm, and /tmp stays writable when the root file system is read-only.
ENV npm_config_cache=/tmp/npm
# This is the image's `node` user. The numeric ID lets Kubernetes verify that it is not root.
USER 1000:1000
VOLUME /quorum
EXPOSE 3000
HEALTHCHECK --interval=15s --timeout=5s --start-period=60s \
  CMD ["node", "-e", "fetch(`http://127.0.0.1:${process.env.PORT}/healthz/ready`).then((r) => process.exit(r.ok ? 0 : 1), () => process.exit(1))"]
# Run Node directly instead of through `npm start`, so that the bot receives the stop signal.
CMD ["node", "/app/bin/quorum.mjs", "start"]
