import type { BrowserClient, CallOptions } from '@wardkeep/client/browser';
import { isClosedStatus } from '@wardkeep/protocol/internal';

/** Ends the recovery of a backup whose secrets she no longer needs, if she left their page without saying that she had saved them. */
export async function finishOpened(client: BrowserClient, backupId: string, options: CallOptions): Promise<void> {
  const { claims } = await client.overview();
  for (const { claimId, status, unsaved = [], sent } of claims) {
    // Guardians list nothing for a claim that has ended, and later erase it.
    if (unsaved.length === 0 || sent?.heir || isClosedStatus(status)) continue;
    const { backups } = await client.claimStatus(claimId, options);
    const opened = backups.filter((each) => each.backupId === backupId && unsaved.includes(each.manifestId));
    for (const { manifestId } of opened) await client.finishRecovery({ claimId, backupId, manifestId }, options);
  }
}
