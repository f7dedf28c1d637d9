import { Inject, Injectable } from '@nestjs/common';
import { encodeBase64url, utf8 } from '@wardkeep/crypto/internal';
import { findOwnerMail, type MailCodeResult } from '@wardkeep/protocol/internal';
import { Keystore } from '../../platform/keystore/keystore.js';
import { LOG, type Log } from '../../platform/logging/logger.js';
import { NonceRepository } from '../../platform/nonces/nonce.repository.js';
import { type MailCode, OwnerChannels } from '../backups/enrolment/owner-channels.js';
import { PlanService } from '../backups/policies/plan.service.js';
import type { BackupRow } from '../backups/storage/backup.repository.js';
import { FederationService } from '../membership/federation.service.js';
import { MailQueueService } from './mail/mail-queue.service.js';
import { MailError } from './mail/smtp.client.js';
import { renderCode } from './mail/templates.js';
import { WebPushService } from './push/web-push.service.js';

/** Daily limit per owner key and per address, because an owner can enter someone else's address. */
const MAX_PER_RECIPIENT = 5;
/** Daily limit for the node. */
const MAX_TOTAL = 500;

/** Serves the parts of a check-up that concern mail and push. */
@Injectable()
export class OwnerChannelsService implements OwnerChannels {
  constructor(
    private readonly keystore: Keystore,
    private readonly nonces: NonceRepository,
    private readonly federation: FederationService,
    private readonly plans: PlanService,
    private readonly queues: MailQueueService,
    private readonly push: WebPushService,
    @Inject(LOG) private readonly log: Log,
  ) {}

  subscribe(ownerKey: string, endpoint: string): Promise<void> {
    return this.push.subscribe(ownerKey, endpoint);
  }

  async listReachable(rows: readonly BackupRow[]): Promise<string[]> {
    const ids = new Set<string>();
    for (const row of rows) {
      if (row.status === 'committed' && (await this.findOwner(row)) !== null) ids.add(row.backup_id);
    }
    return ids.size > 0 && (await this.queues.canSend()) ? [...ids] : [];
  }

  /** Not queued: the owner is waiting, and tries another guardian on failure. */
  async sendCode({ policyId, code }: MailCode, rows: readonly BackupRow[]): Promise<MailCodeResult> {
    const backup = rows.find((row) => row.status === 'committed' && row.policy_id === policyId);
    if (backup === undefined) return 'off';
    const owner = await this.findOwner(backup);
    if (owner === null) return 'off';
    const { to, language } = owner;
    if (!(await this.takeQuota(backup.owner_key, to))) return 'too-many';
    const { name: federation } = await this.federation.current();
    const mail = {
      to,
      ...renderCode(language, { code, federation }),
      hidden: { [to]: '[recipient]', [code]: '[code]' },
    };
    try {
      return (await this.queues.send('codes', mail)) === null ? 'sent' : 'refused';
    } catch (error) {
      if (!(error instanceof MailError)) throw error;
      this.log.warn({ reason: error.message }, 'failed to mail a confirmation code');
      return 'refused';
    }
  }

  /** @returns Null if this node has no mail server or no address for the owner. */
  private async findOwner(backup: BackupRow): Promise<{ readonly to: string; readonly language: string } | null> {
    const plan = (await this.queues.hasServer()) ? await this.plans.find(backup.policy_id) : null;
    const to = plan === null ? null : findOwnerMail(plan);
    return plan === null || to === null ? null : { to, language: plan.owner.language };
  }

  private async takeQuota(ownerKey: string, mail: string): Promise<boolean> {
    const address = encodeBase64url(this.keystore.lookupHmac(utf8(`mail-code/${mail.toLowerCase()}`)));
    const take = (scope: string, max: number) => this.nonces.takeDailySlot(`mail-code/${scope}`, max);
    return (
      (await take(ownerKey, MAX_PER_RECIPIENT)) &&
      (await take(address, MAX_PER_RECIPIENT)) &&
      (await take('all', MAX_TOTAL))
    );
  }
}
