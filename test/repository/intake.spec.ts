import { describe, expect, it } from '@jest/globals';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { ROOT } from '#scripts/processes.mjs';

const GUARDIAN = join(ROOT, 'apps/guardian/src');
const SOURCES = readdirSync(GUARDIAN, { recursive: true, encoding: 'utf8' })
  .filter((path) => path.endsWith('.ts') && !/^testing\/|\.(?:spec|fixture)\.ts$/.test(path))
  .map((path) => ({ path: path.replace(/^modules\//, ''), text: readFileSync(join(GUARDIAN, path), 'utf8') }));

const filesWith = (pattern: RegExp): string[] =>
  SOURCES.flatMap(({ path, text }) => (pattern.test(text) ? path : [])).toSorted();

describe('the intake of statements', () => {
  it('is the only way into the table of statements', () => {
    expect(filesWith(/\.insertNew\(/)).toEqual(['statements/statement-store.service.ts']);
    expect(filesWith(/\b(\w+): StatementStoreService\b.*\b\1\s*\.record\(/s)).toEqual([
      'statements/statement.service.ts',
    ]);
  });

  it('runs the handler of a statement for all but the listed callers', () => {
    expect(filesWith(/\bskipEffects:/)).toEqual([
      // Applies a delivered commit even if a record transfer has stored it before.
      'backups/enrolment/commit.service.ts',
      // A staged policy must not take effect, and a node holds no parcel for itself that its receipt could drop.
      'backups/enrolment/staging.service.ts',
      // The merge of the backup's record follows in the same transaction.
      'backups/storage/copy-import.service.ts',
      // Signs `certified` during the settlement that the handler would start.
      'inheritance/inheritance-claim.service.ts',
      // Derives the state from the whole record, with the reported times.
      'records/record-entry.service.ts',
      // These update the guess counter from what they have read already, whether or not the statements are new.
      'release/attempts/evaluation.service.ts',
      'release/attempts/ticket.service.ts',
      'release/shares/release.service.ts',
    ]);
  });
});
