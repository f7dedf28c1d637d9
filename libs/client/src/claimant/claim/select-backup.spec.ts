import { describe, expect, it } from '@jest/globals';
import { describeVersion, selectBackup } from './select-backup.js';
import type { AgreedBackup } from './query-claim.js';

/** `b2/k1` is version 2 of backup b, made by key k1; later in the list is older. */
const listed = (names: string, vetoed: readonly string[] = []): AgreedBackup[] =>
  names.split(' ').map((name, at) => {
    const [, backupId, version, ownerKey] = /^(.)(\d)\/(.+)$/.exec(name)!;
    const status = vetoed.includes(name) ? 'vetoed' : 'releasable';
    return {
      manifest: { id: name, body: { header: { backupId, backupVersion: Number(version), ownerKey } } },
      views: new Map([1, 2, 3, 4, 5].map((index) => [index, { status }])),
      status,
      committedAt: 100 - at,
    } as unknown as AgreedBackup;
  });
const selectedIds = (backups: readonly AgreedBackup[], wanted?: string): string =>
  selectBackup(backups, wanted)
    .map(({ manifest }) => manifest.id)
    .join(' ');

describe('when guardians list several backups', () => {
  it('selects the newest that is not vetoed, or the requested one', () => {
    expect(selectedIds(listed('c1/thief b1/owner', ['c1/thief']))).toBe('b1/owner');
    expect(selectedIds(listed('c1/thief b1/owner'))).toBe('c1/thief');
    expect(selectedIds(listed('c1/thief b1/owner'), 'b')).toBe('b1/owner');
    expect(selectedIds(listed('c1/thief b1/owner'), 'b1/owner')).toBe('b1/owner');
    expect(selectedIds(listed('c1/thief b1/owner'), 'd')).toBe('');
  });
});

describe('when an override has made older versions claimable again', () => {
  it.each([
    [2, undefined],
    [3, true],
  ])('marks a version that %i of five guardians call void: %s', (count, isVoid) => {
    const views = new Map([1, 2, 3, 4, 5].map((index) => [index, { isVoid: index <= count }]));
    const backup = { ...listed('b2/stolen')[0], views } as unknown as AgreedBackup;
    expect(describeVersion(backup, [backup]).isVoid).toBe(isVoid);
  });

  it('selects the version that the owner names', () => {
    expect(selectedIds(listed('b2/thief b1/owner'), 'b2/thief')).toBe('b2/thief');
  });

  it.each(['b2/second b1/first', 'b2/stolen b1/stolen', 'b3/stolen b2/stolen b1/first', 'b3/thief b2/second b1/first'])(
    'returns all versions for the owner to choose among %s',
    (names) => {
      expect(selectedIds(listed(names))).toBe(names);
    },
  );

  it('numbers devices starting from the one that made the oldest version', () => {
    const backups = listed('b3/stolen c1/other b2/stolen b1/first');
    expect(backups.map((backup) => describeVersion(backup, backups).device)).toEqual([2, 1, 2, 1]);
  });
});
