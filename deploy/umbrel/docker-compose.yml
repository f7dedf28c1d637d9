# `npm run pack:umbrel` fills in the values between @ signs.
x-service: &service
  restart: on-failure
  security_opt: ['no-new-privileges:true']
  logging:
    driver: json-file
    options:
      max-size: 10m
      max-file: '5'

x-tailscale-environment: &tailscale-environment
  TS_AUTH_ONCE: 'true'
  TS_SERVE_CONFIG: /config/serve.json
  TS_STATE_DIR: /var/lib/tailscale
  TS_USERSPACE: 'true'

services:
  app_proxy:
    environment:
      APP_HOST: wardkeep-guardian_page_1
      APP_PORT: 8423

  # All that Umbrel's address and the other apps can reach. It has no secret and no access to the node.
  page:
    <<: *service
    image: '@IMAGE@'
    entrypoint: [node, /usr/local/lib/node_modules/wardkeep/deploy/umbrel/page.mjs]
    command: ['0.0.0.0', '8423']
    init: true
    user: '1000:1000'
    read_only: true
    cap_drop: [ALL]

  guardian:
    <<: *service
    image: '@IMAGE@'
    entrypoint: [node, /usr/local/lib/node_modules/wardkeep/deploy/umbrel/guardian.mjs]
    command: [start]
    user: '1000:1000'
    read_only: true
    cap_drop: [ALL]
    tmpfs: [/tmp]
    stop_grace_period: 30s
    networks: [private]
    environment:
      APP_PASSWORD: ${APP_PASSWORD}
      WARDKEEP_BIND: 0.0.0.0
      WARDKEEP_SHARE_FILES_DIR: /share-files
    volumes:
      - ${APP_DATA_DIR}/data/node:/data
      - ${APP_DATA_DIR}/data/share-files:/share-files

  # Tailscale can exit with status 0 by itself, which "on-failure" would take for a wanted stop.
  tailscale-public:
    <<: *service
    image: '@TAILSCALE_IMAGE@'
    restart: unless-stopped
    networks: [private]
    environment:
      <<: *tailscale-environment
      TS_HOSTNAME: wardkeep
    configs:
      - { source: serve-public, target: /config/serve.json }
    volumes:
      - ${APP_DATA_DIR}/data/tailscale-public:/var/lib/tailscale

  tailscale-admin:
    <<: *service
    image: '@TAILSCALE_IMAGE@'
    restart: unless-stopped
    networks: [private]
    environment:
      <<: *tailscale-environment
      TS_HOSTNAME: wardkeep-admin
    configs:
      - { source: serve-admin, target: /config/serve.json }
    volumes:
      - ${APP_DATA_DIR}/data/tailscale-admin:/var/lib/tailscale

# Every app is on Umbrel's default network, where any of them could pose as the node's proxy.
networks:
  private: {}

configs:
  serve-public:
    content: '@SERVE_PUBLIC@'
  serve-admin:
    content: '@SERVE_ADMIN@'
