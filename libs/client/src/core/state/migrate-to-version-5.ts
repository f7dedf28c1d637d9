/**
 * Converts a stored device state of version 4 to version 5, JSON to JSON. Version 4 keeps unconfirmed vetoes as `pendingVetoes`
 * and among the backup's `recentStatements`, and an unconfirmed withdrawal on its claim. The caller checks the result.
 */
import * as z from 'zod';
import { parseStored } from './parse-stored.js';

const texts = z.array(z.string()).optional();
const oldState = z.looseObject({
  pendingVetoes: texts,
  backups: z.array(z.looseObject({ recentStatements: texts })),
  claims: z.array(z.looseObject({ withdrawal: z.string().optional() })),
});

/** @throws InputError STATE_MALFORMED */
export function migrateToVersion5(stored: unknown): unknown {
  const { pendingVetoes = [], backups, claims, ...rest } = parseStored(oldState, stored);
  const statements = [...pendingVetoes, ...claims.flatMap(({ withdrawal }) => withdrawal ?? [])];
  return {
    ...rest,
    backups: backups.map(({ recentStatements = [], ...backup }) => {
      const confirmed = recentStatements.filter((text) => !pendingVetoes.includes(text));
      return { ...backup, ...(confirmed.length > 0 && { recentStatements: confirmed }) };
    }),
    claims: claims.map(({ withdrawal: _, ...claim }) => claim),
    ...(statements.length > 0 && { pendingActs: statements.map((statement) => ({ statement })) }),
  };
}
