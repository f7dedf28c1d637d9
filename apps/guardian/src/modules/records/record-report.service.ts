import { Injectable } from '@nestjs/common';
import { encodeBase64url, utf8 } from '@wardkeep/crypto/internal';
import {
  backupIdField,
  type RecordChanges,
  type RecordEntry,
  type RecordReport,
  type RecordSubject,
  type RecordReports as ReportPage,
  RELATED_LIMITS,
  reportSigningText,
  statementIdField,
} from '@wardkeep/protocol/internal';
import { Database, MemoizedReads } from '../../platform/database/index.js';
import { Keystore } from '../../platform/keystore/keystore.js';
import { PlanKeyService } from '../backups/policies/plan-key.service.js';
import { FederationService } from '../membership/federation.service.js';
import { LogService } from '../log/log.service.js';
import { DetailsTransferService } from '../claims/identity/details-transfer.service.js';
import { RelatedItemsService } from '../claims/status/related-items.service.js';
import { notBeforeOf } from '../statements/accepted-statements.js';
import { StatementRegistryService } from '../statements/statement-registry.service.js';
import { parseParcels } from '../replication/shared-statement.service.js';
import { RecordLogRepository } from './record-log.repository.js';
import { LocalRecordService } from './local-record.service.js';

/** Size after which a response is truncated. */
const RESPONSE_CHARACTERS = 1_500_000;
const CHANGES_AT_ONCE = 1000;

export interface SignedReport {
  readonly content: object;
  readonly epoch: number;
  readonly signature: string;
}

/** The source side of a record transfer: reports this node's records to another guardian. */
@Injectable()
export class RecordReportService {
  constructor(
    private readonly db: Database,
    private readonly keystore: Keystore,
    private readonly federation: FederationService,
    private readonly logService: LogService,
    private readonly log: RecordLogRepository,
    private readonly registry: StatementRegistryService,
    private readonly planKeys: PlanKeyService,
    private readonly people: DetailsTransferService,
    private readonly local: LocalRecordService,
    private readonly related: RelatedItemsService,
  ) {}

  /** Signs a response. Only requests are authenticated by the transport, and reports are counted as votes. */
  async sign(request: { readonly nonce: string }, content: object): Promise<SignedReport> {
    const { epoch } = this.federation.ownPosition(await this.federation.current());
    const signature = this.keystore.signingKey(epoch).sign(utf8(reportSigningText(request, content)));
    return { content, epoch, signature: encodeBase64url(signature) };
  }

  /** Lists the statements of records in this node's log, including all that were stored before the call. */
  async changes({ after }: { readonly after: number }): Promise<RecordChanges> {
    await this.logService.integrate();
    const size = await this.logService.size();
    // A cursor beyond the end was made for a log that has been rolled back since.
    const range = { from: after > size ? 0 : after, size, limit: CHANGES_AT_ONCE };
    const types = this.registry.typesWhere(({ record }) => record !== undefined);
    const rows = await this.log.page(this.db, range, types);
    const entries = rows.flatMap(({ id, type, received_at: receivedAt, claim_id: claimId, backup_id: backupId }) => {
      const isOfClaim = this.registry.find(type)?.record === 'claim';
      if (!isOfClaim && backupId === null) return [];
      const subject: RecordSubject = isOfClaim
        ? { kind: 'claim', id: statementIdField.parse(claimId) }
        : { kind: 'backup', id: backupIdField.parse(backupId) };
      const named = type === 'veto' ? { backupId: backupIdField.parse(backupId) } : {};
      return [{ id: statementIdField.parse(id), subject, receivedAt, ...named }];
    });
    const last = rows[CHANGES_AT_ONCE - 1];
    return { entries, next: last === undefined ? size : last.log_index + 1, end: last === undefined };
  }

  /** The other items of some backups' owners. */
  async listRelated(backupIds: readonly string[]): Promise<string[]> {
    const reads = new MemoizedReads(this.db);
    const found: string[] = [];
    for (const id of backupIds)
      found.push(...(await this.related.listIds(reads, id)).slice(0, RELATED_LIMITS.itemsEach));
    return [...new Set(found)];
  }

  /** Returns as many of the records as fit in one response, in order. `recipient` is a sealing key, base64url. */
  async page(
    { subjects, skip }: { readonly subjects: readonly RecordSubject[]; readonly skip: number },
    recipient: string,
  ): Promise<ReportPage> {
    const reports: RecordReport[] = [];
    const reads = new MemoizedReads(this.db);
    let size = 0;
    for (const subject of subjects) {
      const entries: RecordEntry[] = [];
      const rows = (await this.local.listStatements(subject)).slice(reports.length === 0 ? skip : 0);
      const state = await this.local.stateOf(subject, reads);
      reports.push({ entries, ...state });
      size += JSON.stringify(state).length;
      for (const row of rows) {
        if (size > RESPONSE_CHARACTERS) return { reports, isCut: true };
        const { id, type, text, attachments, shared, received_at: receivedAt } = row;
        const details = type === 'claim' || type === 'join' ? await this.people.sealFor(row, recipient) : null;
        const entry = {
          text,
          shared: shared === 1,
          receivedAt,
          notBefore: notBeforeOf(row),
          planKey: type === 'policy' ? await this.planKeys.sealFor(id, recipient) : null,
          ...(attachments === null ? {} : { parcels: parseParcels(attachments) }),
          ...(details === null ? {} : { details }),
        };
        entries.push(entry);
        size += JSON.stringify(entry).length;
      }
    }
    return { reports, isCut: false };
  }
}
