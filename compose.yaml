# Runs Quorum in one container, with its SQLite database, settings and backups on one volume.
# See docs/operations/hosting.md.
name: quorum

services:
  bot:
    build: .
    restart: unless-stopped
    # In version 2.0, this file ran Postgres and required POSTGRES_PASSWORD. Such an installation must not come up empty.
    # Compose has no "fail if set", so the variable makes this value invalid, and Compose prints it and changes nothing.
    init: "${POSTGRES_PASSWORD:+this installation uses Postgres, and its Compose file has moved. Run `docker compose -f deploy/compose.yaml --env-file .env down`, and then the same with `up -d --build`. POSTGRES_PASSWORD is set: }true"
    environment:
      # Messages name commands with this prefix, because `exec` can't enter a container that keeps restarting.
      QUORUM_COMMAND: docker compose run --rm bot quorum
    ports: ['127.0.0.1:3000:3000']
    volumes: ['home:/quorum']
    stop_grace_period: 15s
    read_only: true
    tmpfs: [/tmp]
    cap_drop: [ALL]
    security_opt: ['no-new-privileges:true']
    logging:
      driver: local

volumes:
  home:
