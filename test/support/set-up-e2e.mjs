import { fileURLToPath } from 'node:url';

/** Jest's global set-up of the end-to-end tests. */
export default function setUpEndToEndTests() {
  // Nodes, commands and the test itself derive lookup ids from an identity, so all of them need the same Argon2id.
  const preload = new URL('argon2-light.mjs', import.meta.url).href;
  process.env['NODE_OPTIONS'] = `${process.env['NODE_OPTIONS'] ?? ''} --import=${preload}`.trim();
  // Every node downloads each peer's portal to compare it with its own. The harness gives its nodes one of a single page.
  process.env['WARDKEEP_TEST_PORTAL'] = fileURLToPath(new URL('../e2e/harness/small-portal', import.meta.url));
}
