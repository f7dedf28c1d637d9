import { join } from 'node:path';
import { claimAndRecover, enrolOnPhone, restartAndRenew } from './demo-steps.js';
import { makePerson } from './demo-person.js';
import { checkTheftResistance } from './demo-theft.js';
import { DevFederation } from '@wardkeep/cli/dist/trial/dev-federation.js';
import type { Scratch } from './scratch-folder.js';
import type { Story } from './story.js';

/** Recovery: Anna loses her phone and recovers her wallet seed on a laptop. */
export async function runRecoveryDemo(story: Story, scratch: Scratch): Promise<void> {
  const plan = { guardians: 5, recoverThreshold: 3, approvalThreshold: 3, delaySeconds: 5 };
  story.chapter('Five people whom Anna knows each run a guardian node');
  const federation = await story.time('create five nodes (folders, keys, databases)', () =>
    DevFederation.make({ ...plan, folder: join(scratch.folder, 'nodes') }),
  );
  scratch.atEnd(() => federation.killNow());
  const begun = performance.now();
  await story.time('start five nodes', () => federation.start());
  // On a slow machine the delay must be longer, or it would end before the attempt that is meant to be too early.
  const delaySeconds = Math.max(plan.delaySeconds, Math.ceil((performance.now() - begun) / 1000));
  story.tell(
    `${federation.nodes.map((node) => node.plan.name).join(', ')}: five processes, each with its own database and keys.`,
    'In production, each node runs on a different person’s or firm’s machine. Here they all run on this one.',
  );
  const words = await story.time('run the founding ceremony', () => federation.found(() => undefined, delaySeconds));
  story.tell(
    'They exchange public keys, one proposes the federation, and all compare its twelve-word fingerprint before signing:',
    `“${words.join(' ')}”`,
    'Recovery needs any three of the five guardians. Two are not enough.',
  );

  const anna = await makePerson(join(scratch.folder, 'anna'));
  const invite = await enrolOnPhone(story, federation, anna);
  await claimAndRecover(story, federation, anna, invite);
  await restartAndRenew(story, federation, anna);
  await federation.stop();
  await checkTheftResistance(story, federation, anna, scratch.folder);
}
