// Operations whose requests reach too few guardians.
import { dropEnrolment, resumeEnrolment, TooFewGuardiansError } from '@wardkeep/client/internal';
import * as fc from 'fast-check';
import { audit } from '../invariants/audit.js';
import type { Life } from '../life.js';
import { DAY } from '../oracle/history.js';
import { hasWill, type RealItem } from '../people.js';
import type { Network } from '../world/network.js';
import { command } from './command.js';
import { onlineGuardiansFrom } from './decision.js';
import { activeItems, addVersion, canRenew, draftVersion, TERMS } from './owner-key.js';

/** Runs an operation that has to report its failure. */
export async function interrupt(life: Life, cut: Network['cut'], operation: () => Promise<unknown>): Promise<void> {
  const { network } = life.federation.site;
  network.cut = cut;
  try {
    await operation();
    life.fail('status', 'an operation succeeded although it reached too few guardians');
  } catch (error) {
    if (!(error instanceof TooFewGuardiansError)) throw error;
    // Whoever has a commit or statement passes it on (promise 10).
    if (['/v1/enrolments/commit', '/v1/statements'].includes(cut?.path ?? '') && error.isPending !== true)
      life.fail('status', 'an act that may still take effect was reported as not done');
  } finally {
    network.cut = null;
  }
}

const renewable = (life: Life): RealItem[] =>
  life.reshare === null ? activeItems(life).filter((item) => canRenew(life, item)) : [];

export const resume = (life: Life, item: RealItem) =>
  life.onDevice(item.device, (device) => resumeEnrolment(device, item.backupId!, { minReceipts: 'fewest' }));

/** A renewal is staged on too few guardians. Unless it is resumed, it changes nothing (promise 1). */
export const failRenewal = command({
  name: 'fail-renewal',
  weight: 8,
  args: fc.record({
    terms: TERMS,
    keepsHeirs: fc.boolean(),
    first: fc.nat(4),
    reach: fc.constantFrom('quorum', 'quorum', 'one'),
    next: fc.constantFrom('drop', 'drop', 'abandon', 'resume'),
  }),
  targets: renewable,
  async run(life, item, { terms, keepsHeirs, first, reach, next }) {
    const draft = await draftVersion(life, item, terms, keepsHeirs && hasWill(item));
    const reached = onlineGuardiansFrom(life, first).slice(0, reach === 'one' ? 1 : life.federation.size.t);
    item.owner.contacts.push(Date.now());
    await interrupt(life, { path: '/v1/enrolments/stage', reached }, draft.send);
    if (next === 'drop') await life.onDevice(item.device, (device) => dropEnrolment(device, item.backupId!));
    if (next === 'resume') addVersion(life, item, draft, await resume(life, item));
    await life.settle();
  },
});

/** A commit reaches one guardian, which goes offline before it tells the others. The owner resumes once it is back (promise 6). */
export const failCommit = command({
  name: 'fail-commit',
  weight: 2,
  args: fc.record({ terms: TERMS, first: fc.nat(4), days: fc.constantFrom<number>(2, 35, 35) }),
  targets: (life, { first }) =>
    life.tolerates(onlineGuardiansFrom(life, first)[0]!)
      ? renewable(life).filter(({ device }) => device.holder === 'owner')
      : [],
  async run(life, item, { terms, first, days }) {
    const { federation } = life;
    const guardian = onlineGuardiansFrom(life, first)[0]!;
    const draft = await draftVersion(life, item, terms, hasWill(item));
    item.owner.contacts.push(Date.now());
    federation.site.network.isolated = guardian;
    await interrupt(life, { path: '/v1/enrolments/commit', reached: [guardian] }, draft.send);
    await federation.takeOffline(guardian);
    federation.site.network.isolated = null;
    await life.passUntil(Date.now() + days * DAY);
    await federation.bringBack(guardian);
    await federation.untilCaughtUp(guardian);
    federation.history.outages.push({ from: draft.policy.at, to: Date.now() });
    item.owner.contacts.push(Date.now());
    addVersion(life, item, draft, await resume(life, item));
    await life.settle();
    await audit(life);
  },
});
