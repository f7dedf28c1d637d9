// What owners and the other guardians say in tests of enrolment.
import {
  encodeBase64url,
  SecretBytes,
  sha256,
  signingKeyPairFromSeed,
  utf8,
  type Rng,
  type SigningKey,
} from '@wardkeep/crypto/internal';
import {
  backupIdOf as deriveBackupId,
  normalizeMemorable,
  parseLookupId,
  sealBackup,
  signCommit,
  signInviteUse,
  verifyReceipt,
  type BackupId,
  type BackupOrigin,
  type BackupToSeal,
  type FederationPolicies,
  type SealedBackup,
  type StageRequest,
} from '@wardkeep/protocol/internal';
import {
  buildFederation,
  moveOf,
  nextEpoch,
  originOf as testOriginOf,
  seededRng,
  signAsGuardian,
  signAsOwner,
  type OwnerType,
  type TestFederation,
} from '@wardkeep/testing';
import { builtOnce } from '../../../testing/built-once.js';
import { OWN_INDEX } from '../../../testing/node-under-test.js';

/** Nothing else that is drawn has this length. */
const SALT_BYTES = 16;

export const NOW = Date.UTC(2030, 0, 1);

const digestOf = (text: string): Uint8Array => sha256(utf8(text));
export const keyOf = (name: string): SigningKey => signingKeyPairFromSeed(digestOf(`key ${name}`));
export const textOf = (key: SigningKey): string => encodeBase64url(key.publicKey);
export const originOf = (owner: string, name?: string): BackupOrigin => testOriginOf(keyOf(owner), name);
export const backupIdOf = (owner: string): BackupId => deriveBackupId(originOf(owner));

type Build = (policies?: Partial<FederationPolicies>) => TestFederation;

const foundingEpoch: Build = builtOnce((policies = {}) =>
  buildFederation({ now: NOW, policies: { payloadBytes: 65_536, ...policies } }),
);

const moved = (federation: TestFederation): TestFederation =>
  nextEpoch(federation, { ...moveOf(federation), now: NOW });

/** The epochs on which suites run: five guardians, then six, of whom four are among the five. */
export const EPOCHS: readonly (readonly [name: string, build: Build])[] = [
  ['epoch 1', foundingEpoch],
  ['epoch 2', builtOnce((policies) => moved(foundingEpoch(policies)))],
];

/** Indexes of the other guardians, rising. All of them make a commit; so do all but one with the node under test. */
export const othersOf = ({ guardians }: TestFederation): readonly number[] =>
  guardians.map(({ index }) => index).filter((index) => index !== OWN_INDEX);

/** The salts of all backups are the same, or the fifty owners of a test would cost as many Argon2id calls. */
function saltedOnce(rng: Rng): Rng {
  return { bytes: (length) => (length === SALT_BYTES ? new Uint8Array(length) : rng.bytes(length)) };
}

/** Every federation with the same policies is the same. */
const sealedOnce = new Map<string, Promise<SealedBackup>>();

/** Seals a version of a backup of an owner who is known by name. */
export async function sealFor(
  { config, membership }: TestFederation,
  owner: string,
  changes: Partial<BackupToSeal> = {},
): Promise<SealedBackup> {
  const { backupVersion = 1, origin = originOf(owner), policy = { number: backupVersion, paths: {} } } = changes;
  const { lookupId = parseLookupId(digestOf(`lookup ${owner}`)), issuedAt = NOW } = changes;
  const identity = encodeBase64url(await lookupId);
  const name = [
    config.id,
    owner,
    JSON.stringify(origin),
    backupVersion,
    JSON.stringify(policy),
    issuedAt,
    identity,
  ].join();
  const found = sealedOnce.get(name);
  if (found !== undefined) return found;
  const sealing = sealBackup(
    {
      membership,
      ownerKey: keyOf(owner),
      origin,
      backupVersion,
      lookupId,
      paths: { recovery: { unlock: 'memorable', memorable: normalizeMemorable('memorable') } },
      secrets: [{ label: 'wallet', kind: 'bip39', bytes: SecretBytes.from(utf8(`seed of ${owner}`)) }],
      policy,
      issuedAt,
      ...changes,
    },
    saltedOnce(seededRng(name)),
  );
  sealedOnce.set(name, sealing);
  return sealing;
}

/** What the owner's device sends to the node under test, or to another guardian. */
export function stageOf(sealed: SealedBackup, token?: Uint8Array, index = OWN_INDEX): StageRequest {
  const { federationId, header } = sealed.manifest.body;
  return {
    ...(token === undefined ? {} : { invite: signInviteUse(token, federationId, header.ownerKey) }),
    manifest: sealed.manifest.text,
    epochPart: sealed.epochPart.text,
    policy: sealed.policy.text,
    policyParcels: [...sealed.policyParcels],
    parcel: sealed.parcels.get(index) ?? '',
    payload: sealed.payload,
  };
}

/** Which version receipts and commits are for. */
export function versionOf({ manifest, epochPart }: SealedBackup) {
  const { backupId, backupVersion } = manifest.body.header;
  return { backupId, backupVersion, manifestId: manifest.id, epochPartId: epochPart.id };
}

/** The receipt of another guardian. */
export function receiptOf(federation: TestFederation, sealed: SealedBackup, index: number): string {
  const fields = { issuedAt: NOW, ...versionOf(sealed), policyId: sealed.policy.id };
  return signAsGuardian(federation, index, 'receipt', fields).text;
}

/** A commit with the receipts of the node under test (its own, as it gave it) and of others. */
export function commitOf(
  federation: TestFederation,
  owner: string,
  sealed: SealedBackup,
  receipts: { readonly own?: string | undefined; readonly others: readonly number[] },
): string {
  const texts = [
    ...(receipts.own === undefined ? [] : [receipts.own]),
    ...receipts.others.map((index) => receiptOf(federation, sealed, index)),
  ];
  const verified = texts.map((text) => verifyReceipt(text, federation.membership, versionOf(sealed)));
  const common = { config: federation.config, ownerKey: keyOf(owner), issuedAt: NOW };
  return signCommit(versionOf(sealed), verified, sealed.parcels, common).text;
}

/** A statement by an owner who is known by name. */
export function ownerStatement(federation: TestFederation, owner: string, type: OwnerType, fields: object): string {
  return signAsOwner(federation, keyOf(owner), type, { issuedAt: NOW, ...fields }).text;
}
