import { describe, expect, it } from '@jest/globals';
import { STATEMENT_SCHEMAS } from '@wardkeep/protocol/internal';
import { findMessageFaults } from '@wardkeep/ui/testing';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';

const FOLDER = join(fileURLToPath(import.meta.url), '..');
/** Error codes that only clients and peers receive, or that these screens cannot trigger. */
const NOT_SHOWN_TO_OPERATORS = [
  /^(rehearsal|release|backups\/storage|peers|statements|replication|federation\/portal|log)\//,
  /^reshare\/reshare-peer\.controller/,
  /^platform.* (BODY_DIGEST_MISMATCH|BODY_TOO_LARGE|BODY_TOO_SLOW|CONTENT_TYPE_UNSUPPORTED|HOST_REFUSED)$/,
  /^platform.* (JSON_MALFORMED|JSON_TOO_COMPLEX|PARAMETER_INVALID|INTERNAL|STEP_UP_REQUIRED)$/,
  / (CLAIM_(EXPIRED|IS_PRACTICE|REJECTED|RELEASED|VETOED|WITHDRAWN)|CLAIMS_FULL|DELAY_NOT_OVER|BACKUP_SUPERSEDED)$/,
  / (ADMISSION_NEEDED|EPOCH_OVER|PAUSE_LINK_INVALID|WILL_NOT_READY|EVIDENCE_(FULL|TOO_MUCH))$/,
  / (EVIDENCE_DIGEST_MISMATCH|PRACTICE_REFUSED|NOT_A_GUARDIAN|OPERATOR_EXISTS|EVENTS_FULL|INSTANCE_UNKNOWN|VOTE_NOT_FOUND)$/,
  / (DEATH_UNCHECKED|EVIDENCE_MISSING|EXECUTOR_NOT_(NAMED|OWNER)|HELD|JOINS_(FULL|TOO_FEW)|NOT_MATCHED|OWNER_NOT_SILENT)$/,
];

/** Codes that the node declares, each with its source file. */
function declaredByNode(): string[] {
  const src = join(FOLDER, '../../guardian/src');
  const files = readdirSync(src, { recursive: true, encoding: 'utf8' }).filter((name) => name.endsWith('.ts'));
  return files.flatMap((name) => {
    const text = readFileSync(join(src, name), 'utf8');
    const codes = text.includes('defineProblems') ? [...text.matchAll(/\b([A-Z][A-Z_]+): [45]\d\d\b/g)] : [];
    return codes.map(([, code = '']) => `${name.replace('modules/', '')} ${code}`);
  });
}

describe('messages', () => {
  it('exist in every language, with no missing or unused key', () => {
    expect(findMessageFaults(FOLDER)).toEqual({ different: [], missing: [], uncapped: [], unused: [] });
  });

  it('have each group in one file, because one would replace the other when they are merged', () => {
    const groups = readdirSync(join(FOLDER, 'messages'))
      .filter((name) => name.endsWith('en.json'))
      .flatMap((name) => Object.keys(JSON.parse(readFileSync(join(FOLDER, 'messages', name), 'utf8')) as object));
    expect(groups.filter((group, at) => groups.indexOf(group) !== at)).toEqual([]);
  });

  it('cover every error code that an operator can encounter', () => {
    const { errors } = JSON.parse(readFileSync(join(FOLDER, 'messages/errors.en.json'), 'utf8')) as { errors: object };
    const met = declaredByNode().filter((entry) => !NOT_SHOWN_TO_OPERATORS.some((pattern) => pattern.test(entry)));
    expect(met.length).toBeGreaterThan(40);
    expect(met.filter((entry) => !Object.hasOwn(errors, entry.split(' ')[1] ?? ''))).toEqual([]);
  });

  it('have a label for every statement type', () => {
    const { statement } = JSON.parse(readFileSync(join(FOLDER, 'messages/en.json'), 'utf8')) as { statement: object };
    expect(Object.keys(statement).sort()).toEqual(Object.keys(STATEMENT_SCHEMAS).sort());
  });
});
