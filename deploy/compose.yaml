# One guardian node. Its variables go in a file ".env" beside this one: see docs/operations/docker.md. HTTPS comes from
#   - Caddy, if WARDKEEP_DOMAIN is set;
#   - Tailscale, with the profile "tailscale", WARDKEEP_TAILNET and TS_AUTHKEY;
#   - otherwise your own reverse proxy on the host.

x-logging: &logging
  driver: json-file
  options:
    max-size: 10m
    max-file: '5'

# These containers must not share the node's network namespace: Tailscale would offer all its loopback ports to the tailnet.
x-tailscale: &tailscale
  image: tailscale/tailscale:stable
  profiles: [tailscale]
  restart: always
  logging: *logging
  security_opt: ['no-new-privileges:true']

x-tailscale-environment: &tailscale-environment
  TS_AUTHKEY: ${TS_AUTHKEY:-}
  TS_AUTH_ONCE: 'true'
  TS_STATE_DIR: /var/lib/tailscale
  TS_USERSPACE: 'true'

services:
  guardian:
    build:
      context: ..
      dockerfile: deploy/Dockerfile
      args:
        WARDKEEP_COMMIT: ${WARDKEEP_COMMIT:-}
    # Not "unless-stopped": Docker takes any "kill", even with SIGHUP, for a manual stop, and would not restart the node.
    restart: always
    logging: *logging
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
      # The node reads the rest only during its first run.
      WARDKEEP_BIND: 0.0.0.0
      WARDKEEP_DOMAIN: ${WARDKEEP_DOMAIN:-}
      WARDKEEP_PUBLIC_URL: ${WARDKEEP_TAILNET:+https://wardkeep.${WARDKEEP_TAILNET}}
      WARDKEEP_INTERNET_ADMIN_URL: ${WARDKEEP_TAILNET:+https://wardkeep-admin.${WARDKEEP_TAILNET}}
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

  caddy:
    image: caddy:2
    deploy:
      # One with a domain. None without, when ports 80 and 443 may belong to a proxy on the host.
      replicas: 0${WARDKEEP_DOMAIN:+1}
    restart: always
    logging: *logging
    security_opt: ['no-new-privileges:true']
    environment:
      WARDKEEP_DOMAIN: ${WARDKEEP_DOMAIN:-}
      WARDKEEP_UPSTREAM: guardian
    volumes:
      - ./Caddyfile:/etc/caddy/Caddyfile:ro
      - caddy:/data
    # IPv4 only: Docker would hide the addresses of IPv6 clients, who would then share one rate limit.
    ports:
      - '0.0.0.0:80:80'
      - '0.0.0.0:443:443'

  # The node, for the whole internet.
  tailscale-public:
    <<: *tailscale
    environment:
      <<: *tailscale-environment
      TS_HOSTNAME: wardkeep
      TS_SERVE_CONFIG: /config/public.json
    volumes:
      - ./tailscale:/config:ro
      - tailscale-public:/var/lib/tailscale

  # The admin app, for the tailnet only. A second machine gives it its own host name.
  tailscale-admin:
    <<: *tailscale
    environment:
      <<: *tailscale-environment
      TS_HOSTNAME: wardkeep-admin
      TS_SERVE_CONFIG: /config/admin.json
    volumes:
      - ./tailscale:/config:ro
      - tailscale-admin:/var/lib/tailscale

  postgres:
    image: postgres:17
    profiles: [postgres]
    restart: always
    logging: *logging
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

# Never rename these or give the project a name: Compose would start an existing guardian on new, empty volumes.
volumes:
  guardian:
  caddy:
  tailscale-public:
  tailscale-admin:
  postgres:
