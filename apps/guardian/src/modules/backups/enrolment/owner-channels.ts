import type { Body, MailCodeResult } from '@wardkeep/protocol/internal';
import type { BackupRow } from '../storage/backup-rows.js';

/** An owner's request for a code that confirms the mail address in a policy's plan. */
export type MailCode = NonNullable<Body<'check-up-request'>['mailCode']>;

/** The ways of reaching an owner that a check-up sets up or reports. Implemented by `notifications`. */
export abstract class OwnerChannels {
  /** Stores a browser's web push endpoint. */
  abstract subscribe(ownerKey: string, endpoint: string): Promise<void>;
  /** @param rows - The owner's backups. Only an address in one of their plans is used. */
  abstract sendCode(request: MailCode, rows: readonly BackupRow[]): Promise<MailCodeResult>;
  /** @returns Ids of the backups among `rows` whose owner this node can warn by mail. */
  abstract listReachable(rows: readonly BackupRow[]): Promise<string[]>;
}
