/*
 * Copies of the SMTP password, the ntfy topic and the webhook secret that a sealed node can read, so that it can report being sealed (docs/adr/notifications.md).
 *
 * The database holds each secret encrypted under the root key. The copy is in the data folder, encrypted under a key derived from
 * that ciphertext. Neither place alone reveals the secret, and a replaced secret's copy cannot be opened.
 */
import { readFileSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { isDeepStrictEqual } from 'node:util';
import { Inject, Injectable } from '@nestjs/common';
import { decodeBase64url, encodeBase64url, fromUtf8, hmacSha256, openAead, type Rng } from '@wardkeep/crypto/internal';
import { sealAead, sha256, utf8 } from '@wardkeep/crypto/internal';
import { RNG } from '../../../platform/clock/rng.js';
import { NodeConfig } from '../../../platform/config/node-config.js';
import { Database } from '../../../platform/database/index.js';
import { writeFileAtomically } from '../../../platform/files/atomic-file.js';
import { Keystore } from '../../../platform/keystore/index.js';
import { codeOf } from '../../../platform/system-fault.js';

const FILE = 'alert-secrets';
const NO_AAD = new Uint8Array();

export interface AlertSecret {
  /** As stored in the database. */
  readonly encrypted: Uint8Array;
  readonly text: string;
}

function keyOf(encrypted: Uint8Array): { readonly key: Uint8Array; readonly name: string } {
  // Derives the key for the copy of an alert secret from the secret's ciphertext in the database (HMAC-SHA-256).
  const key = hmacSha256(encrypted, utf8('wardkeep/1/alert-secret'));
  return { key, name: encodeBase64url(sha256(key)) };
}

/** The file has a line `NAME COPY` for each secret. */
function readCopies(config: Pick<NodeConfig, 'resolve'>): ReadonlyMap<string, string> {
  try {
    const lines = readFileSync(config.resolve(FILE), 'utf8').matchAll(/^(\S+) (\S+)$/gm);
    return new Map([...lines].map(([, name = '', copy = '']) => [name, copy]));
  } catch (error) {
    if (codeOf(error) === 'ENOENT') return new Map();
    throw error;
  }
}

/** Makes the file hold exactly these secrets. */
export async function saveAlertSecrets(config: NodeConfig, secrets: readonly AlertSecret[], rng: Rng): Promise<void> {
  const copies = secrets.map(({ encrypted, text }) => ({ ...keyOf(encrypted), text }));
  const names = copies.map(({ name }) => name);
  if (isDeepStrictEqual([...readCopies(config).keys()], names)) return;
  const lines = copies.map(
    ({ key, name, text }) => `${name} ${encodeBase64url(sealAead(key, utf8(text), NO_AAD, rng))}\n`,
  );
  await (lines.length === 0
    ? rm(config.resolve(FILE), { force: true })
    : writeFileAtomically(config.resolve(FILE), lines.join('')));
}

/** A sealed keystore that decrypts the copied secrets and nothing else. */
@Injectable()
export class AlertKeystore extends Keystore {
  constructor(
    @Inject(NodeConfig) private readonly config: Pick<NodeConfig, 'resolve'>,
    database: Database,
    @Inject(RNG) rng: Rng,
  ) {
    super(null, database, rng);
  }

  /** @throws ProblemError SEALED if there is no copy. The alert then waits in the outbox until the node is unsealed. */
  override decryptTextAtRest(epoch: number | 'none', context: string, encrypted: Uint8Array): string {
    const { key, name } = keyOf(encrypted);
    const copy = readCopies(this.config).get(name);
    if (copy === undefined) return super.decryptTextAtRest(epoch, context, encrypted);
    return fromUtf8(openAead(key, decodeBase64url(copy), NO_AAD));
  }
}
