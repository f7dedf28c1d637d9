// Promise 6: every guardian tells her of each deletion, loosening and replacement.
import { type Life, SWEEP_MS } from '../life.js';
import { type Change, findChange } from '../oracle/announcements.js';
import { DAY } from '../oracle/history.js';
import { addressesToWarn } from '../oracle/truth.js';
import type { Owner } from '../people.js';
import { skip } from '../world/virtual-time.js';

const SUBJECTS: Record<Change, RegExp> = {
  deletion: /deleted/,
  // The mail about a replacement also covers its conditions.
  loosening: /conditions|replaced/,
  replacement: /replaced/,
};

/** Call it after a command that began at `since`. */
export async function checkAnnouncements(life: Life, owner: Owner, since: number): Promise<void> {
  if (!life.isQuiet || owner.fullMailbox.some(({ to }) => to > since)) return;
  const situation = life.situationOf(owner);
  for (const item of owner.items) {
    const change = findChange(item, since);
    if (change === null || (change === 'replacement' && item.versions.at(-2)!.isErased)) continue;
    skip(SWEEP_MS);
    await life.settle();
    // Tolerance: so that a thief cannot flood her, one mail a day covers all changes of a kind.
    const sent = life.federation.site.network.mail.filter(
      ({ at, subject }) => at >= since - DAY && SUBJECTS[change].test(subject),
    );
    const informed = life.federation.up.filter(
      (each) => each.heldSince < since && item.versions.every(({ damagedOn }) => !damagedOn.has(each)),
    );
    for (const { name } of informed)
      for (const address of addressesToWarn(situation, item))
        if (!sent.some(({ from, to }) => from === name && to === address))
          life.fail('announcement', `${name} has not told ${address} of the ${change} of ${item.name}`);
  }
}
