import { expect, it } from '@jest/globals';
import type { BackupId, StatementId } from '@wardkeep/protocol/internal';
import { buildFederation } from '@wardkeep/testing';
import { standingOf, type StandingReport } from './standing.js';

const { size } = buildFederation({ guardians: 3 }).config;
const [backupId, other, manifestId] = ['a' as BackupId, 'b' as BackupId, 'm' as StatementId];
const deletion = { deleted: [{ manifestId, from: 7 }] };

const holding = (
  version: Partial<StandingReport['health']['backups'][number]>,
  response: Partial<StandingReport['response']> = {},
): StandingReport => ({
  health: {
    backups: [{ backupId, manifestId, backupVersion: 2, status: 'committed', held: true, paths: [], ...version }],
  },
  response: { takeOvers: [], ...response },
});
const REPORTS = {
  holds: holding({}),
  newer: holding({ backupVersion: 3 }),
  older: holding({ backupVersion: 1 }),
  staged: holding({ status: 'staged' }),
  partless: holding({ held: false }),
  deleted: holding({}, deletion),
  inflated: holding({ backupVersion: 9 }, deletion),
  otherDeleted: holding({ backupId: other }, deletion),
  taken: holding({ backupId: other }, { takeOvers: [{ backupId, at: 1, approvals: 2 }] }),
  otherTaken: holding({}, { takeOvers: [{ backupId: other, at: 1, approvals: 2 }] }),
};
type Name = keyof typeof REPORTS;
const standing = (names: readonly Name[]) =>
  standingOf({ backupId, backupVersion: 2 }, new Map(names.map((name, at) => [at + 1, REPORTS[name]])), size);

it.each<[string, Name[]]>([
  ['kept', ['holds', 'newer']],
  ['kept', ['holds', 'holds', 'deleted']],
  ['kept', ['holds', 'holds', 'taken']],
  ['kept', ['otherTaken', 'otherTaken']],
  ['deleted', ['holds', 'deleted', 'deleted']],
  ['taken-over', ['holds', 'taken', 'taken']],
  ['lost', ['holds', 'older', 'partless']],
  ['lost', ['otherDeleted', 'otherDeleted']],
  ['unknown', []],
  ['unknown', ['holds']],
  ['unknown', ['holds', 'deleted']],
  ['unknown', ['holds', 'taken']],
  ['unknown', ['holds', 'staged', 'older']],
])('is %s if, of three guardians, the reports are %j', (status, names) => {
  expect(standing(names).status).toBe(status);
});

it('does not let one guardian extend a deletion to a later version', () => {
  expect(standing(['deleted', 'inflated'])).toEqual({ status: 'deleted', from: 7, backupVersion: 2 });
});
