import { Injectable } from '@nestjs/common';
import { isProtocolError, parseEnvelope, parseEnvelopeOf, verifyVeto } from '@wardkeep/protocol/internal';
import { Database } from '../../platform/database/index.js';
import { BackupRepository } from '../backups/storage/backup.repository.js';
import { FederationService } from '../membership/federation.service.js';
import { ParkedStatementService } from '../replication/parked-statement.service.js';

/** Parks vetoes that precede their claim, or a Byzantine guardian that alone knows the claim could suppress them. */
@Injectable()
export class EarlyVetoService {
  constructor(
    private readonly db: Database,
    private readonly federation: FederationService,
    private readonly backups: BackupRepository,
    private readonly parked: ParkedStatementService,
  ) {}

  /** Parks a valid veto on a backup stored here. It is not accepted yet, so the client still gets the rejection. */
  async keep(text: string, code: string): Promise<void> {
    if (code !== 'CLAIM_NOT_FOUND' || parseEnvelope(text).body.type !== 'veto') return;
    const veto = parseEnvelopeOf(text, 'veto');
    const { claimId, backupId } = veto.body;
    const backup = await this.backups.findNewestCommitted(this.db, backupId);
    if (backup === null) return;
    const { federationId } = await this.federation.current();
    try {
      verifyVeto(veto, { federationId, claimId, backupId, ownerKey: backup.owner_key });
    } catch (error) {
      if (isProtocolError(error)) return;
      throw error;
    }
    await this.parked.park({ text }, 'client', code);
  }
}
