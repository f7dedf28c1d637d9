name: Publish the app

# By hand only, because whatever is published runs on every owner's secret (docs/operations/publishing.md).
on:
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: publish

jobs:
  build:
    runs-on: ubuntu-latest
    timeout-minutes: 20
    container: node:26-bookworm
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: ./.github/actions/prepare
      - run: npm run build
      - uses: actions/upload-artifact@v5
        with:
          name: app
          path: apps/portal/dist
          if-no-files-found: error

  # A job of its own, so that no dependency of the build runs beside the host's token.
  publish:
    needs: build
    if: vars.CLOUDFLARE_PAGES_PROJECT != '' && github.ref == 'refs/heads/main'
    runs-on: ubuntu-latest
    timeout-minutes: 10
    environment: home
    steps:
      - uses: actions/download-artifact@v5
        with:
          name: app
          path: app
      - uses: cloudflare/wrangler-action@v4
        with:
          apiToken: ${{ secrets.CLOUDFLARE_API_TOKEN }}
          accountId: ${{ secrets.CLOUDFLARE_ACCOUNT_ID }}
          command: pages deploy app --project-name=${{ vars.CLOUDFLARE_PAGES_PROJECT }} --branch=main
