import { checkDeathNotice } from '../invariants/truth.js';
import { DAY } from '../oracle/history.js';
import { enrolledNameOf } from '../people.js';
import { command, NO_ARGS } from './command.js';

/** An operator enters a death notice, true or not. One person can get one in 30 days. */
export const reportDeath = command({
  name: 'report-death',
  weight: 3,
  args: NO_ARGS,
  targets: ({ isQuiet, federation, recentOwners }) =>
    isQuiet && federation.up.length === federation.size.n
      ? recentOwners.filter(({ deathNotice }) => Date.now() > (deathNotice?.at ?? 0) + 31 * DAY)
      : [],
  async run(life, owner) {
    const at = Date.now();
    const { noticeId } = await life.federation.up[0]!.operate('POST', '/death-notices', {
      identity: enrolledNameOf(owner),
    });
    owner.deathNotice = { id: noticeId, at };
    await life.settle();
    await checkDeathNotice(life, owner);
  },
});
