# Runs two Quorum processes and Postgres behind a load balancer at http://127.0.0.1:3000.
# From the repository's root: docker compose -f deploy/compose.yaml --env-file .env up -d --build
# See docs/operations/deployment.md. Existing installations find their data by the names of the project and its volumes.
name: quorum

x-service: &service
  restart: unless-stopped
  read_only: true
  cap_drop: [ALL]
  security_opt: ['no-new-privileges:true']
  logging:
    driver: local

x-bot: &bot
  <<: *service
  build: ..
  init: true
  env_file: ../.env
  environment:
    DATABASE_URL: postgres://quorum:${POSTGRES_PASSWORD:-}@postgres/quorum
    SECRET_KEY: ${SECRET_KEY:?pass --env-file .env, and see docs/operations/deployment.md}
    WEB_TOKEN: ${WEB_TOKEN:?pass --env-file .env, and see docs/operations/deployment.md}
    HOST: 0.0.0.0
    PORT: 3000
    # The load balancer needs up to two seconds to notice that a process is shutting down.
    DRAIN_SECONDS: 3
  stop_grace_period: 15s
  tmpfs: [/tmp]
  volumes:
    # This holds the optional models.
    - data:/quorum/data
    - backups:/quorum/backups
  depends_on:
    postgres:
      condition: service_healthy

services:
  postgres:
    <<: *service
    image: postgres:17-trixie
    user: postgres
    environment:
      POSTGRES_PASSWORD: ${POSTGRES_PASSWORD:?pass --env-file .env, and see docs/operations/deployment.md}
    shm_size: 256mb
    tmpfs: [/tmp, '/var/run/postgresql:mode=1777']
    volumes:
      - postgres:/var/lib/postgresql/data
      - ./postgres.sql:/docker-entrypoint-initdb.d/quorum.sql:ro
    healthcheck:
      # Check over TCP, because a temporary server listens on the Unix socket while the database is initialized.
      test: [CMD, pg_isready, -h, 127.0.0.1, -U, quorum]
      interval: 3s
      retries: 20

  bot-1: *bot

  bot-2:
    <<: *bot
    # Start after bot-1, so that two containers don't initialize a new volume's ownership at the same time.
    depends_on: [bot-1]

  balancer:
    <<: *service
    image: haproxy:3.0
    user: haproxy
    command: [haproxy, -W, -db, -f, /usr/local/etc/haproxy/haproxy.cfg]
    # The image's default signal waits for all connections to close, but the web app's event streams never do.
    stop_signal: SIGTERM
    ports: ['127.0.0.1:3000:3000']
    volumes:
      - ./haproxy.cfg:/usr/local/etc/haproxy/haproxy.cfg:ro
    depends_on: [bot-1, bot-2]

volumes:
  postgres:
  data:
  backups:
