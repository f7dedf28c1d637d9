import { expect, it } from '@jest/globals';
import type { ClaimedVersion } from '../decision/claimed-versions.js';
import { unopenedBackups } from './unavailable-backups.js';

const version = (backupId: string, more = {}) =>
  ({
    backupId,
    ownerId: 'ada',
    isClaimable: true,
    deletedAt: null,
    state: { status: 'releasable' },
    ...more,
  }) as ClaimedVersion;
const LISTED = [version('left'), version('planted', { ownerId: 'eve' }), version('deleted', { deletedAt: 1 })];

it.each([
  ['opened a backup', [version('opened', { state: { status: 'released' } })], null, ['left']],
  ['renewed a backup', [version('opened', { isClaimable: false, unclaimable: 'after-release' })], null, ['left']],
  ['taken over a will', [], 'new key', ['left']],
  ['reached nothing', [], null, []],
])('lists only her remaining backups once an expired recovery has %s', (_, opened, takenBy, ids) => {
  expect(unopenedBackups([...LISTED, ...opened], [{ ownerId: 'ada', takenBy }])).toEqual(
    ids.map((backupId) => ({ backupId, reason: 'expired' })),
  );
});
