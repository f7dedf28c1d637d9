/**
 * Converts a stored device state of version 3 to version 4, JSON to JSON. Version 3 keeps a release to heirs on the backup, as
 * `heirsSince`. Everything else that version 4 adds is optional, and the caller checks the result against its schema.
 */
import * as z from 'zod';
import { parseStored } from './parse-stored.js';

const oldState = z.looseObject({ backups: z.array(z.looseObject({ heirsSince: z.number().optional() })) });

/** @throws InputError STATE_MALFORMED */
export function migrateToVersion4(stored: unknown): unknown {
  const { backups, ...rest } = parseStored(oldState, stored);
  const exposures = backups.flatMap(({ federationId, backupId, heirsSince: learnedAt }) =>
    learnedAt === undefined ? [] : [{ federationId, backupId, claimId: null, kind: 'inheritance', learnedAt }],
  );
  return {
    ...rest,
    backups: backups.map(({ heirsSince: _, ...backup }) => backup),
    ...(exposures.length > 0 && { exposures }),
  };
}
