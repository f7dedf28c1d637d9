import { Inject, Injectable } from '@nestjs/common';
import { CryptoError } from '@wardkeep/crypto/internal';
import {
  areNamedParcels,
  countsWhenReported,
  type HistoryReport,
  isProtocolError,
  LIMITS,
  type Membership,
  type MergedEntry,
  type MergedHistory,
  mergeReports,
  type ParsedStatement,
  parseEnvelope,
  parseEnvelopeOf,
  ProtocolError,
  type RecordSubject,
  requireEpochStarted,
  type SealedConfig,
  type SignedBy,
  statementOf,
  verifyCommit,
  verifyGuardianStatement,
  verifyParsed,
  verifyStoredPolicy,
  verifyVote,
} from '@wardkeep/protocol/internal';
import { Clock } from '../../platform/clock/clock.js';
import { Database, type Tx } from '../../platform/database/index.js';
import { LOG, type Log } from '../../platform/logging/logger.js';
import { ProblemError } from '../../platform/problem/index.js';
import { FederationService } from '../membership/federation.service.js';
import { notBeforeOf } from '../statements/accepted-statements.js';
import { StatementBoundsService } from '../statements/statement-bounds.service.js';
import { refsOf } from '../statements/statement-refs.js';
import { StatementRegistryService } from '../statements/statement-registry.service.js';
import { StatementService } from '../statements/statement.service.js';
import { StatementRepository } from '../statements/statement.repository.js';
import { StatementIntakeService } from '../replication/statement-intake.service.js';

/** Applies in addition to a type's own bounds, some of which count per version, and a signer can invent versions. */
const LATE_BOUND = { per: 'claim', max: 256 } as const;

/** A reported statement that belongs to the requested record. */
export interface CheckedEntry extends Omit<MergedEntry, 'text'> {
  readonly statement: ParsedStatement & { readonly by?: SignedBy };
  /** JSON of the parcels that the statement names; null where it has none or they were erased. */
  readonly attachments: string | null;
  /**
   * Why the statement may be stored without its live handler:
   * - `known`: it is already stored.
   * - `corroborated`: an honest guardian has accepted it.
   * - `late`: it is valid, and live intake would reject it only for its age.
   * - `signed`: an owner key signed it; whether that key was authorized is checked later.
   * - `none`: it may not, and only live intake can decide.
   */
  readonly basis: 'known' | 'corroborated' | 'late' | 'signed' | 'none';
}

/** The merged and verified reports on one record. */
export interface CheckedRecord extends Omit<MergedHistory, 'entries'> {
  readonly subject: RecordSubject;
  /** Whether the times are as exact as they can get: q witnesses have dated every entry, or all have reported. */
  readonly isDated: boolean;
  readonly entries: readonly CheckedEntry[];
}

interface Context {
  readonly subject: RecordSubject;
  readonly membership: Membership;
  readonly witnessEpoch: number;
  readonly claimEpoch: number | null;
}

/** Verifies and stores the statements in other guardians' reports. An invalid statement is logged and skipped. */
@Injectable()
export class RecordEntryService {
  constructor(
    private readonly db: Database,
    private readonly clock: Clock,
    private readonly federation: FederationService,
    private readonly registry: StatementRegistryService,
    private readonly bounds: StatementBoundsService,
    private readonly statements: StatementRepository,
    private readonly store: StatementService,
    private readonly intake: StatementIntakeService,
    @Inject(LOG) private readonly log: Log,
  ) {}

  /**
   * Merges reports and verifies their statements. Call it before the transaction that stores them.
   *
   * @param witnesses - The config whose guardians have reported.
   * @param verified - Ids of statements that the caller has verified, and stores itself.
   */
  async check(
    subject: RecordSubject,
    reports: readonly HistoryReport[],
    witnesses: SealedConfig,
    verified: readonly string[] = [],
  ): Promise<CheckedRecord> {
    const merged = mergeReports(reports, witnesses.size, this.clock.now());
    const parsed = merged.entries.flatMap(({ text, ...entry }) =>
      this.#unlessInvalid(subject, entry.from, () => ({ ...entry, statement: parseEnvelope(text) })),
    );
    const ids = parsed.map(({ statement }) => statement.id);
    const known = new Set([...verified, ...(ids.length === 0 ? [] : await this.statements.findKnown(this.db, ids))]);
    const claimEpoch = parsed.find(({ statement }) => statement.id === subject.id)?.statement.body.epoch ?? null;
    const context = { subject, membership: await this.federation.current(), witnessEpoch: witnesses.epoch, claimEpoch };
    const entries = parsed
      .filter(({ statement }) => this.registry.find(statement.body.type)?.record === subject.kind)
      .flatMap((entry) => this.#unlessInvalid(subject, entry.from, () => this.#verify(entry, known, context)));
    const hasAll = witnesses.guardians.every(({ index }) => reports.some((by) => by.isWitness && by.index === index));
    return { ...merged, subject, entries, isDated: hasAll || entries.every(({ isConfirmed }) => isConfirmed) };
  }

  /**
   * Stores an entry without calling its live handler, and narrows the bounds of its acceptance time.
   *
   * @param latest - A further upper bound of that time.
   * @returns Whether it is new.
   */
  async save(tx: Tx, entry: CheckedEntry, latest = Infinity): Promise<boolean> {
    const { statement, shared, attachments, from, basis } = entry;
    const origin = `peer/${from}` as const;
    if (basis === 'late' && !(await this.#fits(tx, statement, origin))) return false;
    const stored = { statement, shared, origin, notBefore: 0, ...(attachments === null ? {} : { attachments }) };
    const isNew = basis !== 'known' && (await this.store.take(tx, { ...stored, skipEffects: true })).size > 0;
    const [row] = await this.statements.list(tx, { id: statement.id });
    if (row === undefined) throw new Error('statement of a record is not stored');
    const receivedAt = Math.min(row.received_at, entry.receivedAt, latest);
    const notBefore = Math.min(Math.max(notBeforeOf(row), entry.notBefore), receivedAt);
    if (receivedAt !== row.received_at || notBefore !== row.not_before)
      await this.statements.setTimes(tx, row.id, { received_at: receivedAt, not_before: notBefore });
    return isNew;
  }

  /** Hands entries to live intake, which treats them as new today. Returns whether none had to be parked. */
  async offer(entries: readonly CheckedEntry[]): Promise<boolean> {
    let isDone = true;
    for (const { statement, attachments, parcels, shared, from } of entries) {
      // A policy that came with a version is not a policy change.
      if (!shared) continue;
      const named = parcels.find((each) => JSON.stringify(each) === attachments);
      const wire = { text: statement.text, ...(named === undefined ? {} : { parcels: named }) };
      if ((await this.intake.take(wire, from, 0)).code === 'PARKED') isDone = false;
    }
    return isDone;
  }

  /** @throws ProtocolError or CryptoError for an invalid statement. */
  #verify(
    entry: Omit<CheckedEntry, 'attachments' | 'basis'>,
    known: ReadonlySet<string>,
    context: Context,
  ): CheckedEntry {
    const { statement, parcels, isCorroborated } = entry;
    const { body } = statement;
    const { subject, membership } = context;
    const { claimId, backupId } = refsOf(statement);
    // An unlock names no backup but a version, which is checked when it is stored.
    if ((subject.kind === 'claim' ? claimId : backupId) !== subject.id && body.type !== 'unlock')
      throw new ProtocolError('WRONG_SUBJECT', `${body.type} belongs to another record`);
    if (known.has(statement.id)) return { ...entry, attachments: null, basis: 'known' };
    // The policy that comes with a version is the only unshared statement in a record.
    const checked = { ...entry, shared: entry.shared || body.type !== 'policy', attachments: null };
    const basis = isCorroborated ? 'corroborated' : 'none';
    if (body.signer.role === 'guardian') {
      const signed = verifySigner(statement, membership);
      const isLate = !membership.countsNow(signed.by) && countsWhenReported(signed, entry, context);
      return { ...checked, statement: signed, basis: !isCorroborated && isLate ? 'late' : basis };
    }
    if (body.signer.role === 'owner' && subject.kind === 'backup') {
      const attachments = verifyOwners(statement, parcels, membership, this.clock.now());
      return { ...checked, attachments, basis: isCorroborated ? basis : 'signed' };
    }
    const named = 'parcelDigests' in body ? parcels.find((each) => areNamedParcels({ body }, each)) : undefined;
    return { ...checked, attachments: named === undefined ? null : JSON.stringify(named), basis };
  }

  async #fits(tx: Tx, statement: ParsedStatement, origin: `peer/${number}`): Promise<boolean> {
    const { type } = statement.body;
    const traits = this.registry.find(type);
    const bounds = [...(traits?.bounds ?? []), ...(traits?.record === 'claim' ? [LATE_BOUND] : [])];
    try {
      await this.bounds.require(tx, statement, { type, bounds }, origin);
      return true;
    } catch (error) {
      if (!(error instanceof ProblemError)) throw error;
      this.log.warn({ err: error, origin }, 'guardian reported too many statements of one signer');
      return false;
    }
  }

  #unlessInvalid<T>(subject: RecordSubject, peer: number, read: () => T): T[] {
    try {
      return [read()];
    } catch (error) {
      if (!isProtocolError(error) && !(error instanceof CryptoError)) throw error;
      this.log.warn({ err: error, peer, subject }, 'guardian reported an invalid statement');
      return [];
    }
  }
}

/** Checks a guardian's signature, of any epoch and generation. */
function verifySigner({ text, body }: ParsedStatement, membership: Membership) {
  if (body.type === 'vote') return verifyVote(text, { membership, claimId: body.claimId, superseded: true }).statement;
  return verifyGuardianStatement(text, body.type as 'hold', membership, { superseded: true });
}

/** Verifies the signature of the owner key that a statement names. Returns JSON of a policy's parcels, or null. */
function verifyOwners(
  statement: ParsedStatement,
  parcels: CheckedEntry['parcels'],
  membership: Membership,
  now: number,
): string | null {
  const { text, body } = statement;
  const ownerKey = body.signer.key;
  if (body.type === 'policy') {
    const own = verifyStoredPolicy(statementOf(text, 'policy'), parcels, membership, {
      backupId: body.backupId,
      ownerKey,
    });
    return own === null ? null : JSON.stringify(own);
  }
  if (body.type === 'commit') {
    const { epochPartId } = parseEnvelopeOf(body.receipts[0] ?? '', 'receipt').body;
    const { backupId, backupVersion, manifestId } = body;
    verifyCommit(text, membership, { backupId, backupVersion, manifestId, epochPartId, ownerKey });
    return null;
  }
  if (body.issuedAt > now + LIMITS.clockSkewSeconds * 1000)
    throw new ProtocolError('CLOCK_SKEW', `${body.type} is issued more than 60 seconds ahead of this node's clock`);
  requireEpochStarted(body, membership);
  verifyParsed(statement, { federationId: membership.federationId, signerKey: ownerKey });
  return null;
}
