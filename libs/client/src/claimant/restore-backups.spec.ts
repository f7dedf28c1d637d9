import { describe, expect, it } from '@jest/globals';
import type { VersionReport } from './backup-status.js';
import type { ClaimStatusReport } from './claim-status.js';
import type { Recovered } from './recover.js';
import { restoreBackups } from './restore-backups.js';

const IDS = ['a', 'b', 'c', 'd'];

/** @param changes - what has happened to each backup since the first status */
async function restore(changes: Record<string, Partial<VersionReport>> = {}, failing = '') {
  const calls: string[] = [];
  const versionOf = (backupId: string) => ({ backupId, status: 'releasable', guessesLeft: 5, ...changes[backupId] });
  const result = await restoreBackups({
    backup: 'a',
    async open(backupId) {
      calls.push(`open ${backupId}`);
      if (backupId === failing) throw new Error('wrong');
      return { backupId, madeBy: 'key' } as Recovered;
    },
    async status() {
      const isFirst = !calls.includes('status');
      calls.push('status');
      const items = IDS.map((id) => ({ backupId: id, madeBy: 'key', mayTryUnasked: isFirst || !(id in changes) }));
      return { items, backups: [], expiresAt: calls.length } as unknown as ClaimStatusReport;
    },
    async statusOf(backupId) {
      calls.push(`ask ${backupId}`);
      return [versionOf(backupId) as VersionReport];
    },
  });
  return { ...result, calls: calls.join(', '), isReportLast: result.report?.expiresAt === calls.length };
}

describe('when several backups are restored', () => {
  it('fetches the whole status twice, and otherwise asks about each backup just before its guess', async () => {
    expect(await restore()).toMatchObject({
      calls: 'open a, status, open b, ask c, open c, ask d, open d, status',
      stopped: null,
      isReportLast: true,
    });
  });

  it.each<Partial<VersionReport>>([{ guessesLeft: 1 }, { deletedAt: 1 }, { status: 'vetoed' }, { status: 'unknown' }])(
    'skips one that has meanwhile come to %j',
    async (change) => {
      expect((await restore({ c: change })).opened.map(({ backupId }) => backupId)).toEqual(['a', 'b', 'd']);
    },
  );

  it('stops at a failure, with a status that has the backups which opened', async () => {
    expect(await restore({}, 'c')).toMatchObject({
      calls: 'open a, status, open b, ask c, open c, status',
      stopped: { backupId: 'c', error: { message: 'wrong' } },
      isReportLast: true,
    });
  });
});
