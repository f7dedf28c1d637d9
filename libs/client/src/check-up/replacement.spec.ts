import { beforeAll, expect, it } from '@jest/globals';
import type { SealedBackup } from '@wardkeep/protocol/internal';
import { buildFederation } from '@wardkeep/testing';
import { MEMORABLE, sealFor } from '../claimant/recovery/releasing-nodes.fixture.js';
import { findReplacement } from './replacement.js';

const federation = buildFederation({ guardians: 3 });
let second: SealedBackup['manifest'];
beforeAll(async () => {
  second = (await sealFor(federation, MEMORABLE, undefined, await sealFor(federation))).manifest;
});

it.each([
  ['two guardians have committed it', ['committed', 'committed'], {}, 2],
  ['one guardian has committed it', ['committed', 'staged', 'staged'], {}, null],
  ["it is this device's", ['committed', 'committed'], { backupVersion: 2 }, null],
  ['it is of another backup', ['committed', 'committed'], { backupId: 'other' as never }, null],
  ['a former key made it', ['committed', 'committed'], { ownerKey: 'successor' as never }, null],
] as const)('judges version 2 if %s', (_, statuses, own, expected) => {
  const { header } = second.body;
  const reports = statuses.map((status) => ({
    health: { backups: [{ ...header, manifestId: second.id, status, held: true, paths: [] }] },
    response: { statements: ['not a statement', second.text] },
  }));
  expect(findReplacement({ ...header, backupVersion: 1, ...own }, reports, federation.config.size)).toBe(expected);
});
