import { setImmediate } from 'node:timers/promises';
import { BackupRepository } from '../modules/backups/storage/backup.repository.js';
import { EpochPartRepository } from '../modules/backups/storage/epoch-part.repository.js';
import { PayloadRepository } from '../modules/backups/storage/payload.repository.js';
import { StoredVersionRepository } from '../modules/backups/storage/stored-version.repository.js';
import { VersionIntegrityService } from '../modules/backups/storage/version-integrity.service.js';
import type { OfflineNode } from './offline-node.js';

export interface CheckedParts {
  /** Number of backup versions checked. */
  readonly versions: number;
  /** Versions whose shares, payload, manifest or current epoch part fail verification. */
  readonly damaged: number;
}

const VERSIONS_AT_ONCE = 200;

/** Verifies every version held in the current epoch against what its owner signed or the guardians certified. */
export async function checkParts(
  { database, keystore, federation }: OfflineNode,
  onChecked: (done: number) => void,
): Promise<CheckedParts> {
  const membership = await federation.find();
  const self = membership === null ? null : federation.findSelf(membership.current);
  if (membership === null || self === null) return { versions: 0, damaged: 0 };
  const stored = new StoredVersionRepository();
  const checks = new VersionIntegrityService(
    database,
    keystore,
    stored,
    new EpochPartRepository(),
    new PayloadRepository(),
  );
  const all = await new BackupRepository().countHeld(database);
  let [versions, damaged, last] = [0, 0, ''];
  for (;;) {
    const page = await stored.pageIds(database, ['committed', 'staged'], last, VERSIONS_AT_ONCE);
    for (const id of page) {
      const checked = await checks.check(id, membership, self.index);
      if (checked?.damage.some((each) => each !== 'earlier-part') === true) damaged++;
      // Database calls resolve synchronously, and native modules free memory only between turns of the event loop.
      await setImmediate();
    }
    versions += page.length;
    if (all > 0) onChecked(versions / all);
    last = page.at(-1) ?? last;
    if (page.length < VERSIONS_AT_ONCE) return { versions, damaged };
  }
}
