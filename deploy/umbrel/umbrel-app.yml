# `npm run pack:umbrel` fills in the values between @ signs.
# Version 2.0 of the format adds the app's settings.
manifestVersion: '2.0'
id: wardkeep-guardian
storage:
  dataRoot: data
environment:
  - name: WARDKEEP_TAILNET
    services: [guardian, page]
    note: Your tailnet's name from Tailscale's DNS page, such as tail1234.ts.net.
  - name: TS_AUTHKEY
    services: [tailscale-public, tailscale-admin]
    note: A reusable Tailscale auth key. Revoke it once the admin app opens.
category: bitcoin
name: Wardkeep
version: '@VERSION@'
tagline: Help friends recover and pass on their wallet keys
description: >-
  You need a Tailscale account, and Tailscale on your phone. Open the app for the steps.
  The password that Umbrel shows is your setup code.


  Wardkeep makes you one of several guardians who each keep a shard of people's wallet keys.
  Together you can return a key to its owner, or release it to their heirs.


  Umbrel's backups do not contain your guardian, and uninstalling deletes it with its share files.
  Let Wardkeep send copies to storage of your own, and keep its rescue sheet in another building.
releaseNotes: ''

developer: Wardkeep
website: '@REPOSITORY@'
dependencies: []
repo: '@REPOSITORY@'
support: '@REPOSITORY@'

# On the host, where it must differ from the port of every other app.
port: 28423
gallery: []
path: ''

defaultUsername: ''
defaultPassword: ''
deterministicPassword: true

# A restored node folder would be a rollback that the node cannot detect. Tailscale's state holds the TLS keys.
# The empty folders stay in the backup, so that they return with their owner.
backupIgnore:
  - data/node/*
  - data/tailscale-public/*
  - data/tailscale-admin/*

submitter: Wardkeep
submission: '@REPOSITORY@'
