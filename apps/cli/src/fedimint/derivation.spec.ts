import { expect, it } from '@jest/globals';
import { readFileSync } from 'node:fs';
import { deriveFederationSecret, type WalletPath } from './derivation.js';

const vectors: { mnemonic: string; federationId: string; path: WalletPath; secret: string }[] = JSON.parse(
  readFileSync(new URL('../../../../test/vectors/fedimint-derivation.json', import.meta.url), 'utf8'),
);

it.each(vectors)("derives what Fedimint's crate does for path $path in $federationId", (vector) => {
  expect(deriveFederationSecret(vector.mnemonic, vector.federationId, vector.path)).toBe(vector.secret);
});
