import { systemRng } from '@wardkeep/crypto/internal';
import { KeySource } from '@wardkeep/guardian/dist/platform/keystore/index.js';
import type { KeySourceRequest } from '@wardkeep/operator';
import { join } from 'node:path';

/*
 * A program for tests: changes the key source of a node's folder from beginning to end, and may be killed at any moment of it. New
 * unseal keys are printed as soon as somebody could have them.
 */
const [folder = '', request = ''] = process.argv.slice(2);
const { present, next } = JSON.parse(request) as KeySourceRequest;
const source = new KeySource({ folder, keyFile: join(folder, 'root.key') }, systemRng);

const unsealKeys = await source.change(present, next);
process.stdout.write(`${JSON.stringify(unsealKeys)}\n`);
const { change } = await source.describe();
const secrets = next.kind === 'passphrase' ? [next.passphrase] : unsealKeys;
for (const secret of secrets) await source.verify({ nonce: change?.nonce ?? '', secret });
