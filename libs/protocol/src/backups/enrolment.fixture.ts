/** Enrolments of the specs: an owner, its backup, and what it sends to each guardian. */
import {
  encodeBase64url,
  inclusionProof,
  leafHash,
  merkleRoot,
  multiplyBase,
  randomScalar,
  SecretBytes,
  sha256,
  signingKeyPairFromSeed,
  utf8,
  type Rng,
  type SigningKey,
} from '@wardkeep/crypto/internal';
import {
  foundedFederation,
  guardianStatement,
  ISSUED_AT,
  memberOf,
  successorMembers,
  reshared,
  successorText,
  type Federation,
} from '../membership/members.fixture.js';
import { verifySuccessorConfig } from '../membership/successor-config.js';
import { parseLookupId } from '../encryption/identity/lookup-id.js';
import { normalizeMemorable } from '../encryption/memorable/normalize-memorable.js';
import { signStatement, type ParsedStatement } from '../statements/envelope.js';
import { pathEntries, type SigningKeyText } from '../statements/fields.js';
import { newOrigin } from './backup-id.js';
import type { StatementType } from '../statements/registry.js';
import type { BackupToSeal, SealedBackup } from './seal-backup.js';
import type { EnrolmentRequest, EnrollingGuardian } from './verify-enrolment.js';
import { epochPartBytes, type CertifiedEpochPart, type EpochPartFields } from './verify-epoch-part.js';

export { ISSUED_AT, type Federation };

/** A repeatable source: the same seed gives the same bytes. */
export function seededRng(seed: string): Rng {
  let count = 0;
  return {
    bytes(length) {
      const out = new Uint8Array(length);
      for (let at = 0; at < length; at += 32) {
        out.set(sha256(utf8(`${seed} ${String(count++)}`)).subarray(0, Math.min(32, length - at)), at);
      }
      return out;
    },
  };
}

/** A federation of other guardians, named after it. */
export function federationOf(n: number, name = 'Lighthouse'): Federation {
  const members = Array.from({ length: n }, (_, at) => memberOf(`${name} ${String(at + 1)}`, 'at the harbour'));
  return foundedFederation(n, { name }, members);
}

export function seatOf({ membership, seats }: Federation, index: number): EnrollingGuardian {
  return { membership, index, sealingKey: seats.get(index)!.sealing, kemKey: seats.get(index)!.kemKey };
}

export const OWNER = signingKeyPairFromSeed(sha256(utf8('owner')));
const ORIGIN = newOrigin(encodeBase64url(OWNER.publicKey) as SigningKeyText, seededRng('backup'));
const LOOKUP_ID = parseLookupId(sha256(utf8('lookup')));
export const SEED_PHRASE = 'legal winner thank year wave sausage worth useful legal winner thank yellow';
export const MEMORABLE = 'Grandmother’s Bakery, Third Oven';

export function backupOf(federation: Federation, changes: Partial<BackupToSeal> = {}): BackupToSeal {
  return {
    membership: federation.membership,
    ownerKey: OWNER,
    origin: ORIGIN,
    backupVersion: 1,
    lookupId: LOOKUP_ID,
    paths: { recovery: { unlock: 'memorable', memorable: normalizeMemorable(MEMORABLE) } },
    secrets: [{ label: 'wallet', kind: 'bip39', bytes: SecretBytes.from(utf8(SEED_PHRASE)) }],
    policy: { number: 1, paths: {} },
    issuedAt: ISSUED_AT,
    ...changes,
  };
}

export function requestOf(
  sealed: SealedBackup,
  index: number,
  changes: Partial<EnrolmentRequest> = {},
): EnrolmentRequest {
  return {
    manifest: sealed.manifest.text,
    epochPart: sealed.epochPart.text,
    policy: sealed.policy.text,
    policyParcels: sealed.policyParcels,
    parcel: sealed.parcels.get(index)!,
    payload: sealed.payload,
    ...changes,
  };
}

/**
 * A federation after a reshare whose tree holds a part that its guardians made of an owner's, at one of `leaves` places, with
 * the same K and S₀.
 */
export function reshareOf(before: Federation, signed: EpochPartFields, leaves: number, made?: EpochPartFields) {
  const seats = successorMembers(before);
  const { id: configId, size } = verifySuccessorConfig(successorText(before, seats, 2), before.membership);
  const remade = (points: readonly string[]): string[] => {
    const others = Array.from({ length: size.recoverThreshold - 1 }, (_, at) => {
      return encodeBase64url(multiplyBase(randomScalar(seededRng(`coefficient ${points[0]!} ${String(at)}`))));
    });
    return [points[0]!, ...others];
  };
  const paths = pathEntries(signed.paths).map(([path, each]) => {
    const oprfCommitments = remade(each.oprfCommitments);
    const releaseCommitments = remade(each.releaseCommitments);
    const shardDigests = [...seats.keys()].map((index) => ({
      index,
      digest: encodeBase64url(sha256(utf8(`shard ${path} ${String(index)}`))),
    }));
    return [path, { oprfCommitments, releaseCommitments, shardDigests }] as const;
  });
  const part = made ?? { manifestId: signed.manifestId, configId, paths: Object.fromEntries(paths) };
  const leaf = Math.floor(leaves / 2);
  const tree = Array.from({ length: leaves }, (_, at) =>
    leafHash(at === leaf ? epochPartBytes(part) : utf8(String(at))),
  );
  const way = inclusionProof(tree, leaf).map((hash) => encodeBase64url(hash));
  const federation = reshared(before, 2, seats, encodeBase64url(merkleRoot(tree)));
  return { federation, certified: { part, leaf, leaves, way } satisfies CertifiedEpochPart };
}

/** Signs a changed body again, as a dishonest owner would. */
export function signAgain<T extends StatementType>(
  statement: ParsedStatement<T>,
  key: SigningKey,
  changes: object,
): string {
  return signStatement({ ...statement.body, ...changes }, key).text;
}

/** The receipt of one guardian for a sealed backup. */
export function receiptOf(federation: Federation, sealed: SealedBackup, index: number, changes: object = {}): string {
  const fields = {
    backupId: sealed.manifest.body.header.backupId,
    backupVersion: sealed.manifest.body.header.backupVersion,
    manifestId: sealed.manifest.id,
    epochPartId: sealed.epochPart.id,
    policyId: sealed.policy.id,
  };
  return guardianStatement(federation.config, index, 'receipt', { ...fields, ...changes }, changes);
}

/** The text with one character changed inside a value that it holds. */
export function flipped(text: string, value: string): string {
  const at = text.indexOf(value) + Math.floor(value.length / 2);
  if (at < 0) throw new Error('value is not in the text');
  return `${text.slice(0, at)}${text[at] === 'A' ? 'E' : 'A'}${text.slice(at + 1)}`;
}
