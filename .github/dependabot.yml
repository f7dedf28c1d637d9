# One pull request a month for each group. See docs/development/dependencies.md.
version: 2
updates:
  - package-ecosystem: npm
    directories: ['/', '/deploy/startos', '/test/portable/react-native']
    schedule:
      interval: monthly
    # Most malicious releases are withdrawn within days.
    cooldown:
      default-days: 14
    # Replaces an exact version with an exact version.
    versioning-strategy: increase
    # A package belongs to the first group that matches it.
    groups:
      cryptography:
        patterns:
          - '@noble/*'
          - '@scure/*'
          - '*sodium*'
          - age-encryption
          - canonicalize
          - hash-wasm
          - hpke
          - shamir-secret-sharing
      database:
        patterns: [prisma, '@prisma/*', kysely, libsql, pg]
      others:
        patterns: ['*']
    ignore:
      # A new major version needs changes here, so a maintainer chooses it.
      - dependency-name: '*'
        update-types: ['version-update:semver-major']
      # The project pins 0.44.0.
      - dependency-name: argon2
      # Its URL throws in Metro's bundle on Hermes.
      - dependency-name: core-js-pure
        versions: ['3.52.0']
      # The Fedimint guide describes the behaviour of this build.
      - dependency-name: '@fedimint/*'

  - package-ecosystem: cargo
    directories: ['/libs/rust', '/test/fedimint/programs']
    schedule:
      interval: monthly
    cooldown:
      default-days: 14
    # The crate's version ranges decide which wallets can use it, so they stay.
    versioning-strategy: lockfile-only
    allow:
      - dependency-type: all
    groups:
      rust:
        patterns: ['*']
    ignore:
      # The tests run the release of Fedimint that the guide names.
      - dependency-name: 'fedimint*'

  - package-ecosystem: github-actions
    directories: ['/', '/.github/actions/prepare']
    schedule:
      interval: monthly
    cooldown:
      default-days: 14
    groups:
      actions:
        patterns: ['*']
