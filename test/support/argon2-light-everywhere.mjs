/** Nodes, commands and the test itself derive lookup ids from an identity, so all of them need the same Argon2id. */
export default function preloadLightArgon2() {
  const preload = new URL('argon2-light.mjs', import.meta.url).href;
  process.env['NODE_OPTIONS'] = `${process.env['NODE_OPTIONS'] ?? ''} --import=${preload}`.trim();
}
