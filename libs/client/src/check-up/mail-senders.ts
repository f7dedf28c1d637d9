/** Finds out whether any guardian can warn an owner by mail. */
import type { BackupId, FederationId } from '@wardkeep/protocol/internal';
import type { ClientContext } from '../core/index.js';
import { knownMail, mailSendersOf } from './findings.js';
import { collectHealth } from '../owner/health/request.js';
import type { BackupHealth } from '../owner/health/result.js';
import { openOwnBackup } from '../owner/owner-statement.js';

/** The owner waits for the result of something else, and the next check-up asks again. */
const TIMEOUT_MS = 5000;

/** Asks for the `mail` of a check-up alone. It changes nothing on the device, and a guardian that fails is in neither list. */
export async function fetchMailSenders(
  context: ClientContext,
  backupId: BackupId,
  federationId?: FederationId,
): Promise<BackupHealth['mail']> {
  const { federation, owner, stored } = await openOwnBackup(context, backupId, federationId);
  const { ok, outcomes } = await collectHealth(context, federation, owner, { retries: 0, timeoutMs: TIMEOUT_MS });
  return knownMail(mailSendersOf(stored, new Map(ok.map(({ index, value }) => [index, value.response]))), outcomes);
}
