// The source's side of a history transfer (protocol.md §9, "Owners' conditions").
import { Injectable } from '@nestjs/common';
import {
  type BackupHistory,
  type HistoriesAnswer,
  type HistoriesBody,
  type HistoryEntry,
  parseEnvelope,
  signingKeyField,
} from '@wardkeep/protocol';
import { Database } from '../../platform/database/database.js';
import { StatementRepository } from '../statements/statement.repository.js';
import { carriedParcels } from '../sync/shared-statements.js';
import { BackupRepository } from './backup.repository.js';
import { PlanKeys } from './plan-keys.js';

/** Characters after which a response is cut. */
const RESPONSE_CHARACTERS = 1_500_000;

/** Reports owners' statements on backups to another guardian, with the times at which this node accepted them. */
@Injectable()
export class HistoryReports {
  constructor(
    private readonly db: Database,
    private readonly backups: BackupRepository,
    private readonly statements: StatementRepository,
    private readonly planKeys: PlanKeys,
  ) {}

  /**
   * @param recipient - Sealing key of the guardian that asks, base64url.
   * @returns The histories of the first backups, as many as fit.
   */
  async page({ backupIds, skip }: HistoriesBody, recipient: string): Promise<HistoriesAnswer> {
    const histories: BackupHistory[] = [];
    let size = 0;
    for (const backupId of backupIds) {
      const newest = (await this.backups.listVersions(this.db, backupId)).find((row) => row.committed_at !== null);
      const entries: HistoryEntry[] = [];
      const rows = (await this.#list(backupId)).slice(histories.length === 0 ? skip : 0);
      histories.push({ ownerKey: newest === undefined ? null : signingKeyField.parse(newest.owner_key), entries });
      for (const { id, type, text, attachments, shared, received_at: receivedAt } of rows) {
        if (size > RESPONSE_CHARACTERS) return { histories, isCut: true };
        const planKey = type === 'policy' ? await this.planKeys.sealFor(id, recipient) : null;
        const parcels = attachments === null ? {} : { parcels: carriedParcels(attachments) };
        const entry = { text, ...parcels, shared: shared === 1, receivedAt, planKey };
        entries.push(entry);
        size += JSON.stringify(entry).length;
      }
    }
    return { histories, isCut: false };
  }

  /** Lists the owner's statements. Earlier check-ins are left out, because only the last one affects a release. */
  async #list(backupId: string) {
    const rows = await this.statements.listWhole(this.db, backupId, ['policy', 'deletion', 'owner-key', 'check-in']);
    const isCheckIn = ({ type }: { readonly type: string }): boolean => type === 'check-in';
    const last = rows.filter(isCheckIn).toSorted((a, b) => signedAt(a) - signedAt(b));
    return [...rows.filter((row) => !isCheckIn(row)), ...last.slice(-1)];
  }
}

const signedAt = ({ text }: { readonly text: string }): number => parseEnvelope(text).body.issuedAt;
