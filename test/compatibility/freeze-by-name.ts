// The part of a release's fixtures with backups that are locked by a name: one half matched, and one recovered with a doubt.
import { strictEqual } from 'node:assert';
import { waitFor } from '../e2e/harness/wait.js';
import { matchOn } from '../e2e/support/claims/by-name.js';
import { approveOn } from '../e2e/support/claims/people.js';
import { ownerNamed, type Stage, stateOf } from './freeze-stage.js';
import type { FrozenByName } from './release-set.js';

const CONTACT = '+254712345678';

type NameStage = Pick<Stage, 'cli' | 'nodes' | 'devices'>;

/** Enrols in the first device, and opens an approved claim in the second. */
async function enrolAndClaim(
  stage: NameStage,
  invite: string,
  surname: string,
  devices: [string, string],
  ...ground: string[]
) {
  const { cli, nodes } = stage;
  const { identity, secrets } = ownerNamed(surname);
  const [own, claimant] = [stateOf(stage, devices[0]), stateOf(stage, devices[1])];
  const who = ['--identity-file', cli.file(identity)];
  await cli.run('join', invite, ...own);
  const { backupId } = await cli.run(
    'enrol',
    '--lock',
    'name',
    ...who,
    ...cli.secretOptions(secrets),
    ...ground,
    ...own,
  );
  const { claimId } = await cli.run('claim', 'open', invite, ...who, ...claimant);
  await approveOn(nodes, { claimId }, identity);
  return { identity, secrets, backupId: String(backupId), claimId: String(claimId) };
}

/** Needs all four guardians in office. */
export async function leaveByName(stage: NameStage, invite: string): Promise<FrozenByName> {
  const { cli, nodes } = stage;
  const halfMatched = await enrolAndClaim(stage, invite, 'Achieng', ['kit-due', 'half-matched'], '--with-kit');
  await matchOn(nodes.slice(0, 2), halfMatched, { kind: 'member', backupId: halfMatched.backupId });

  const doubted = await enrolAndClaim(stage, invite, 'Mutua', ['planter', 'doubted'], '--contact', CONTACT);
  await matchOn(nodes, doubted, { kind: 'contact', stated: CONTACT });
  const state = stateOf(stage, 'doubted');
  await waitFor('the matches', async () => (await cli.run('claim', 'status', ...state)).outlook === 'ready');
  strictEqual((await cli.run('claim', 'recover', '--out', cli.newPath(), ...state)).doubt, 'contact-only');
  return { halfMatched, doubted };
}
