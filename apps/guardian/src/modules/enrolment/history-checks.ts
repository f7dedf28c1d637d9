// Checks the statements in other guardians' reports, before the transaction that stores them.
import { Inject, Injectable } from '@nestjs/common';
import { CryptoError } from '@wardkeep/crypto';
import {
  type BackupId,
  type HistoryReport,
  isProtocolError,
  LIMITS,
  type Membership,
  type MergedEntry,
  mergeReports,
  type ParsedStatement,
  parseEnvelope,
  ProtocolError,
  requireBegun,
  statementOf,
  verifyParsed,
  verifyStoredPolicy,
} from '@wardkeep/protocol';
import { Clock } from '../../platform/clock/clock.js';
import { Keystore } from '../../platform/keystore/keystore.js';
import { LOG, type Log } from '../../platform/logging/logger.js';
import type { PlanKeyRow } from './plan-key.repository.js';
import { PlanKeys } from './plan-keys.js';

/** A statement about the backup, validly signed by the key that it names. Whether that key had the right is still open. */
export interface CheckedEntry extends Omit<MergedEntry, 'text' | 'parcels' | 'planKeys'> {
  readonly statement: ParsedStatement;
  /** JSON of a policy's parcels; null where they were erased. */
  readonly attachments: string | null;
  readonly planKey: PlanKeyRow | null;
}

/** The merged and verified reports of other guardians on one backup. */
export interface CheckedHistory {
  readonly backupId: BackupId;
  /** The owner key in force according to q guardians; null when fewer agree. */
  readonly ownerKey: string | null;
  /** Policies come last, by number. */
  readonly entries: readonly CheckedEntry[];
}

/** Merges and verifies reports. An invalid statement is logged and skipped; the others are kept. */
@Injectable()
export class HistoryChecks {
  constructor(
    private readonly clock: Clock,
    private readonly keystore: Keystore,
    private readonly planKeys: PlanKeys,
    @Inject(LOG) private readonly log: Log,
  ) {}

  /**
   * @param membership - The guardians of its current config are the witnesses.
   * @param epoch - Selects this node's sealing key, which opens the reported plan keys.
   */
  async check(
    backupId: BackupId,
    reports: readonly HistoryReport[],
    membership: Membership,
    epoch: number,
  ): Promise<CheckedHistory> {
    const merged = mergeReports(reports, membership.size, this.clock.now());
    const entries: CheckedEntry[] = [];
    for (const entry of merged.entries) {
      try {
        const checked = await this.#checkOne(backupId, entry, membership, epoch);
        if (checked !== null) entries.push(checked);
      } catch (error) {
        if (!isProtocolError(error) && !(error instanceof CryptoError)) throw error;
        this.log.warn({ err: error, peer: entry.from, backupId }, 'guardian reported an invalid statement');
      }
    }
    const numberOf = ({ statement: { body } }: CheckedEntry): number => (body.type === 'policy' ? body.number : 0);
    return { backupId, ownerKey: merged.ownerKey, entries: entries.toSorted((a, b) => numberOf(a) - numberOf(b)) };
  }

  /** @returns Null for a statement that only live intake can judge. */
  async #checkOne(
    backupId: BackupId,
    { text, parcels, planKeys, ...entry }: MergedEntry,
    membership: Membership,
    epoch: number,
  ): Promise<CheckedEntry | null> {
    const statement = parseEnvelope(text);
    const { body } = statement;
    const bare = { ...entry, statement, attachments: null, planKey: null };
    if (body.type === 'policy') {
      const policy = statementOf(text, 'policy');
      const own = verifyStoredPolicy(policy, parcels, membership, { backupId, ownerKey: body.signer.key });
      const planKey = await this.planKeys.take(policy, planKeys, this.keystore.sealingKeyPair(epoch), epoch);
      return { ...bare, attachments: own === null ? null : JSON.stringify(own), planKey };
    }
    // Verifying a key change needs the released claim, so q reports are accepted instead.
    if (body.type === 'owner-key') return entry.isConfirmed && body.backupId === backupId ? bare : null;
    if (body.type !== 'deletion' && body.type !== 'check-in') return null;
    if (body.backupId !== backupId) throw new ProtocolError('WRONG_SUBJECT', `${body.type} is for another backup`);
    if (body.issuedAt > this.clock.now() + LIMITS.clockSkewSeconds * 1000)
      throw new ProtocolError('CLOCK_SKEW', `${body.type} is issued more than 60 seconds ahead of this node's clock`);
    requireBegun(body, membership);
    verifyParsed(statement, { federationId: membership.federationId, signerKey: body.signer.key });
    return bare;
  }
}
