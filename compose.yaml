# Runs Quorum in one container, with its SQLite database, settings and backups on one volume.
# See docs/operations/hosting.md.
name: quorum

services:
  bot:
    build: .
    restart: unless-stopped
    init: true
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
