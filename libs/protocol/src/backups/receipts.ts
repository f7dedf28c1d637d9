/** Guardians' receipts, and the owner's commit that completes the two-phase enrolment (docs/protocol/backups.md). */
import type { SigningKey } from '@wardkeep/crypto/internal';
import { sealedDigest } from '../encryption/hpke-seal.js';
import { ProtocolError } from '../errors.js';
import type { SealedConfig } from '../membership/config.js';
import { parseGuardianIndex, type GuardianIndex } from '../membership/federation-size.js';
import {
  verifyGuardianStatement,
  type ExpectedSigner,
  type GuardianStatement,
} from '../membership/guardian-statement.js';
import type { Membership } from '../membership/membership.js';
import {
  commonFields,
  parseEnvelopeOf,
  signStatement,
  statementOf,
  type ParsedStatement,
  type VerifiedStatement,
} from '../statements/envelope.js';
import type { BackupId, StatementId } from '../statements/fields.js';
import type { Body } from '../statements/registry.js';
import { verifyParsed } from '../statements/verify.js';

/** Identifies the backup version of a receipt or commit. */
export interface BackupVersion {
  readonly backupId: BackupId;
  readonly backupVersion: number;
  readonly manifestId: StatementId;
  readonly epochPartId: StatementId;
}

declare const verified: unique symbol;
/** Proof that a guardian has durably stored a version. Only {@link verifyReceipt} creates one. */
export type Receipt = GuardianStatement<'receipt'> & { readonly [verified]: 'receipt' };
/** An owner's commit with enough valid receipts. Only {@link verifyCommit} creates one. */
export interface Commit extends VerifiedStatement<'commit'> {
  readonly [verified]: 'commit';
  /** The distinct guardians whose receipts it contains. */
  readonly holders: readonly GuardianIndex[];
  /** The receipts of its body, parsed. */
  readonly receipts: readonly ParsedStatement<'receipt'>[];
}

/** @throws ProtocolError as `verifyGuardianStatement`, and RECEIPT_INVALID when it is for another version */
export function verifyReceipt(
  text: string,
  membership: Membership,
  version: BackupVersion,
  expected: ExpectedSigner = {},
): Receipt {
  const receipt = verifyGuardianStatement(text, 'receipt', membership, expected);
  requireVersion(receipt.body, version);
  return receipt as Receipt;
}

/**
 * Verifies a commit: the owner's signature, and receipts from distinct guardians of the commit's epoch: at least q for
 * version 1, and min(n, max(t + 1, q)) for later versions.
 *
 * @param expected - the version, and the owner key in force
 * @param known - a receipt that the caller signed itself, whose signature is not verified again
 * @throws ProtocolError as `verifyParsed` and {@link verifyReceipt}, and WRONG_SUBJECT, RECEIPTS_TOO_FEW
 */
export function verifyCommit(
  commit: string | ParsedStatement<'commit'>,
  membership: Membership,
  expected: BackupVersion & { readonly ownerKey: string },
  known: string | null = null,
): Commit {
  const parsed = statementOf(commit, 'commit');
  const config = membership.findEpoch(parsed.body.epoch);
  if (config === null) throw new ProtocolError('WRONG_EPOCH', 'commit is from an unknown epoch');
  const { federationId, epoch, size } = config;
  const statement = verifyParsed(parsed, { federationId, epoch, signerKey: expected.ownerKey });
  const { body } = statement;
  for (const name of ['backupId', 'backupVersion', 'manifestId'] as const) {
    if (body[name] !== expected[name])
      throw new ProtocolError('WRONG_SUBJECT', `${name} of the commit does not match the expected version`);
  }
  const receipts = body.receipts.map((text) =>
    text === known
      ? parseOwnReceipt(text, expected)
      : verifyReceipt(text, membership, expected, { configId: config.id, superseded: true }),
  );
  const holders = new Set(receipts.map((receipt) => parseGuardianIndex(receipt.body.signer.index)));
  requireReceipts(holders.size, size.receiptsFor(expected.backupVersion));
  return Object.assign(statement, { receipts, holders: [...holders].toSorted((a, b) => a - b) }) as unknown as Commit;
}

/**
 * Signs the commit of a version.
 *
 * @param receipts - verified
 * @param parcels - every guardian's sealed parcel, by index; the commit includes the digests for those without a
 *   receipt
 * @param common - `issuedAt` is in milliseconds since 1970
 * @throws ProtocolError RECEIPTS_TOO_FEW
 */
export function signCommit(
  version: BackupVersion,
  receipts: readonly Receipt[],
  parcels: ReadonlyMap<number, string>,
  common: {
    readonly config: SealedConfig;
    readonly ownerKey: SigningKey;
    readonly issuedAt: number;
    readonly isUnattended?: boolean | undefined;
  },
): ParsedStatement<'commit'> {
  const { config, ownerKey, issuedAt, isUnattended } = common;
  const byGuardian = new Map(receipts.map((receipt) => [receipt.body.signer.index, receipt.text as string]));
  requireReceipts(byGuardian.size, config.size.receiptsFor(version.backupVersion));
  return signStatement<'commit'>(
    {
      type: 'commit',
      ...commonFields(config, 'owner', ownerKey, issuedAt),
      backupId: version.backupId,
      backupVersion: version.backupVersion,
      manifestId: version.manifestId,
      receipts: [...byGuardian].toSorted(([a], [b]) => a - b).map(([, text]) => text),
      absentParcels: [...parcels]
        .filter(([index]) => !byGuardian.has(index))
        .toSorted(([a], [b]) => a - b)
        .map(([index, parcel]) => ({ index, digest: sealedDigest(parcel) })),
      ...(isUnattended === true && { isUnattended }),
    },
    ownerKey,
  );
}

/**
 * Checks the parcels sent with a commit against its digests. Anyone may submit a commit, and could otherwise replace an
 * absent guardian's parcel with garbage.
 *
 * @throws ProtocolError WRONG_SUBJECT
 */
export function requireNamedParcels(
  { absentParcels }: Pick<Body<'commit'>, 'absentParcels'>,
  parcels: readonly { readonly index: number; readonly parcel: string }[],
): void {
  const named = new Map(absentParcels.map(({ index, digest }) => [index, digest]));
  for (const { index, parcel } of parcels) {
    if (named.get(index) !== sealedDigest(parcel)) {
      throw new ProtocolError('WRONG_SUBJECT', `parcel for guardian ${index} does not match its digest in the commit`);
    }
  }
}

function requireReceipts(got: number, needed: number): void {
  if (got < needed)
    throw new ProtocolError('RECEIPTS_TOO_FEW', `commit needs receipts from at least ${needed} guardians, got ${got}`);
}

/** Skips the signature check for the caller's own receipt, but still checks the version. */
function parseOwnReceipt(text: string, version: BackupVersion): ParsedStatement<'receipt'> {
  const receipt = parseEnvelopeOf(text, 'receipt');
  requireVersion(receipt.body, version);
  return receipt;
}

function requireVersion(body: Body<'receipt'>, version: BackupVersion): void {
  for (const name of ['backupId', 'backupVersion', 'manifestId', 'epochPartId'] as const) {
    if (body[name] !== version[name])
      throw new ProtocolError('RECEIPT_INVALID', `${name} of the receipt does not match the expected version`);
  }
}
