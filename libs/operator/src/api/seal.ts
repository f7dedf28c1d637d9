/** Admin API schemas for the root key's source, and for sealing and unsealing a node. */
import * as z from 'zod';
import { newPassphraseField } from '@wardkeep/protocol/internal';
import { passkeyProof } from './operators.js';

/** Sources of a node's root key at start-up: a file, a passphrase, or a threshold of unseal keys held by operators. */
export const KEY_SOURCES = ['file', 'passphrase', 'unseal-keys'] as const;
export type KeySourceKind = (typeof KEY_SOURCES)[number];

export const MAX_UNSEAL_KEYS = 20;
/** An attacker with a copy of the disk can guess passphrases offline. */
const MIN_PASSPHRASE_LENGTH = 16;

/** A passphrase or an unseal key, as typed. */
const typedSecret = z.string().min(1).max(1024);
/** The passphrase, or a threshold of unseal keys. */
export const keySecrets = z.array(typedSecret).max(MAX_UNSEAL_KEYS);
const keyCount = z.int().min(2).max(MAX_UNSEAL_KEYS);

/** A key source: `count` secrets exist and `needed` of them unseal the node. Both are 0 for a file. */
const sourceView = z.object({ kind: z.enum(KEY_SOURCES), needed: z.int(), count: z.int() });

/** GET /admin/v1/seal, and the response to POST /admin/v1/unseal. */
export const sealStatus = z.object({
  /** Null while the node is unsealed. */
  opening: sourceView
    .pick({ kind: true, needed: true })
    .extend({
      nodeName: z.string(),
      given: z.int(),
      /** Whether a restart would unseal it: it was sealed manually, but could not persist that yet. */
      opensAtStart: z.boolean(),
    })
    .nullable(),
});
export type SealStatus = z.infer<typeof sealStatus>;

/** POST /admin/v1/unseal. Only the console may omit the secret, for a manually sealed node with a key file. */
export const unsealRequest = z.strictObject({
  secret: typedSecret.optional(),
  /** Required with a passphrase on the internet listener: a response to POST /admin/v1/login/passkey/options. */
  passkey: passkeyProof.optional(),
});
export type UnsealRequest = z.infer<typeof unsealRequest>;

/** GET /admin/v1/key-source */
export const keySourceView = sourceView.extend({
  /** Whether a key file remains although it is no longer the source, because the node could not delete it. */
  keyFileLeft: z.boolean(),
  /** The pending new source, which takes effect once each of its secrets has been verified. */
  change: sourceView.extend({ nonce: z.string(), verified: z.int() }).nullable(),
});
export type KeySourceView = z.infer<typeof keySourceView>;

const newKeySource = z.discriminatedUnion('kind', [
  z.strictObject({ kind: z.literal('file') }),
  z.strictObject({
    kind: z.literal('passphrase'),
    passphrase: newPassphraseField(MIN_PASSPHRASE_LENGTH, 1024),
  }),
  z
    .strictObject({ kind: z.literal('unseal-keys'), needed: keyCount, count: keyCount })
    .refine(({ needed, count }) => needed <= count, { path: ['needed'], error: 'must be at most count' }),
]);
export type NewKeySource = z.infer<typeof newKeySource>;

/** POST /admin/v1/key-source */
export const keySourceRequest = z.strictObject({
  /** The current secrets: the passphrase, or a threshold of unseal keys. Empty for a key file. */
  present: keySecrets.default([]),
  next: newKeySource,
});
export type KeySourceRequest = z.infer<typeof keySourceRequest>;
export const keySourceResponse = keySourceView.extend({
  /** The new unseal keys, returned only here. */
  unsealKeys: z.array(z.string()),
});
export type KeySourceResponse = z.infer<typeof keySourceResponse>;

/** POST /admin/v1/key-source/cancel. The nonce identifies the pending change. */
export const keyChangeChoice = z.strictObject({ nonce: z.string().max(64) });
export type KeyChangeChoice = z.infer<typeof keyChangeChoice>;
/** POST /admin/v1/key-source/verify: re-enters one of the new secrets. */
export const keyVerification = keyChangeChoice.extend({ secret: typedSecret });
export type KeyVerification = z.infer<typeof keyVerification>;
