import type { Database } from '../platform/database/index.js';
import { SettingsRepository } from '../platform/settings/settings.repository.js';

/** Gives a node the memory that its guardians once had copies, so that a test about something else can enrol at once. */
export function rememberCopies(db: Database): Promise<void> {
  return db.write((tx) => SettingsRepository.saveIn(tx, 'had-copies', '{"guardians":[],"isEnough":true}'));
}
