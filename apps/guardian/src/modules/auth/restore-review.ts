// After a restore with a rescue sheet, the file's accounts stay disabled until an admin has reviewed them.
import { z } from 'zod';
import type { Database, Reads, Tx } from '../../platform/database/index.js';
import { SettingsRepository } from '../../platform/settings/settings.repository.js';
import { OperatorsRepository } from './operators.repository.js';

const PendingReview = z.object({
  /** The time of the restore. The accounts that were disabled at this time are the ones to confirm. */
  at: z.int(),
  hadSchedule: z.boolean(),
});
type PendingReview = z.infer<typeof PendingReview>;

/** Disables every account, in the transaction of the restore. */
export async function beginReview(database: Database, tx: Tx, review: PendingReview): Promise<void> {
  const operators = new OperatorsRepository(database);
  for (const { name } of await operators.listEnabled(tx)) await operators.disable(tx, name, review.at);
  await SettingsRepository.saveIn(tx, 'restore-review', JSON.stringify(review));
}

export async function findReview(settings: SettingsRepository, reader?: Reads): Promise<PendingReview | null> {
  const text = await settings.find('restore-review', reader);
  return text === null ? null : PendingReview.parse(JSON.parse(text));
}
