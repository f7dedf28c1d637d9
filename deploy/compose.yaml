# One guardian node, on SQLite or, with the profile "postgres", on PostgreSQL. A reverse proxy on the host terminates TLS.
# The node needs "init" before its first start: see "With Docker" in deploy/runbook.md.
services:
  guardian:
    build:
      context: ..
      dockerfile: deploy/Dockerfile
      args:
        WARDKEEP_COMMIT: ${WARDKEEP_COMMIT:-}
    # Not "unless-stopped": Docker takes any "kill", even with SIGHUP, for a manual stop, and would not restart the node.
    restart: always
    read_only: true
    cap_drop: [ALL]
    security_opt: ['no-new-privileges:true']
    tmpfs: [/tmp]
    volumes:
      - guardian:/data
      # For automatic share files, a folder on another disk that user 1000 owns:
      # - /mnt/backup/wardkeep:/share-files
    environment:
      # Empty: SQLite in the data folder.
      DATABASE_URL: ${DATABASE_URL:-}
    ports:
      # The public listener, for the proxy on this machine.
      - '127.0.0.1:8420:8420'
      # The admin app, for this machine alone: http://localhost:8421, or through an SSH tunnel.
      - '127.0.0.1:8421:8421'
    stop_grace_period: 30s
    healthcheck:
      test:
        - CMD
        - node
        - -e
        - "fetch('http://127.0.0.1:8420/health/live').then((r) => process.exit(r.ok ? 0 : 1), () => process.exit(1))"
      interval: 30s
      timeout: 5s
      start_period: 30s

  postgres:
    image: postgres:17
    profiles: [postgres]
    restart: always
    environment:
      POSTGRES_USER: wardkeep
      POSTGRES_DB: wardkeep
      POSTGRES_PASSWORD: ${POSTGRES_PASSWORD:-}
    volumes:
      - postgres:/var/lib/postgresql/data
    # Over TCP: while the image creates the database, the server listens only on its socket.
    healthcheck:
      test: [CMD, pg_isready, --host=127.0.0.1, --username=wardkeep]
      interval: 5s
      start_period: 60s

volumes:
  guardian:
  postgres:
