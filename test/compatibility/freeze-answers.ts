// The part of a release's fixtures in which owners answer: a request to erase, a removed heir, pending acts and an opened backup.
import { strictEqual } from 'node:assert';
import { join } from 'node:path';
import { waitFor } from '../e2e/harness/wait.js';
import { caseOn } from '../e2e/support/claims/people.js';
import { claimApproved, enrolOwner, ownerNamed, type Stage, stateOf } from './freeze-stage.js';
import type { FrozenAnswers } from './release-set.js';

/** Needs all four guardians in office. */
export async function leaveAnswers(stage: Stage, invite: string): Promise<FrozenAnswers> {
  return {
    erasing: await askToErase(stage, invite),
    vetoing: await failToVeto(stage, invite),
    changing: await failToChange(stage, invite),
    exposed: await openElsewhere(stage, invite),
  };
}

async function askToErase(stage: Stage, invite: string): Promise<FrozenAnswers['erasing']> {
  const { cli, nodes } = stage;
  const [owner, state] = [ownerNamed('Ibarra'), stateOf(stage, 'erasing')];
  const heirs = { unlock: 'quorum', executors: [ownerNamed('Jansen').identity] };
  const backupId = await enrolOwner(cli, invite, owner, state, '--path', 'both', '--policy-file', cli.file({ heirs }));
  const who = ['--identity-file', cli.file(owner.identity), '--memorable-file', cli.file(owner.memorable)];
  await cli.run('renew', ...who, ...cli.secretOptions(owner.secrets), '--contact', 'ask at the forge', ...state);
  const nobody = cli.file({ heirs: { ...heirs, executors: [], namesNobody: true } });
  await cli.run('policy', 'set', '--accept-loss', '--policy-file', nobody, ...state);
  await cli.run('erase', ...state);
  for (const node of nodes.slice(0, 2)) {
    const [item] = (await node.get(`/admin/v1/erasures?backupId=${backupId}`)).items;
    await node.post('/admin/v1/erasures', { backupId, closedBy: item.closedBy.id, identities: [owner.identity] });
  }
  for (const node of nodes)
    await waitFor('both signatures', async () => {
      const [item] = (await node.get(`/admin/v1/erasures?backupId=${backupId}`)).items;
      return item.versions[0].signedBy.length === 2;
    });
  return { ...owner, backupId };
}

async function failToVeto(stage: Stage, invite: string): Promise<FrozenAnswers['vetoing']> {
  const { cli, devices, nodes } = stage;
  const owner = ownerNamed('Kowalczyk');
  const backupId = await enrolOwner(cli, invite, owner, stateOf(stage, 'vetoing'));
  const claimId = await claimApproved(stage, invite, owner, ['--state', cli.newPath()]);
  const guardians = { at: (index: number) => nodes[index - 1]! };
  const [{ manifestId }] = (await caseOn(guardians, 1, claimId)).backups;
  const guessLimit = 15;
  for (const node of nodes.slice(0, 3))
    await node.post(`/admin/v1/cases/${claimId}/unlock`, { manifestId, path: 'recovery', limit: guessLimit });
  await waitFor(
    'the added guesses',
    async () => (await caseOn(guardians, 4, claimId)).backups[0].guesses.limit === guessLimit,
  );
  const fault = { path: '/v1/statements', lost: 'request' } as const;
  const failed = await cli.callLibrary(join(devices, 'vetoing'), 'veto', { claimId, backupId }, fault);
  strictEqual(failed.code, 'TOO_FEW_GUARDIANS', JSON.stringify(failed));
  return { claimId, guessLimit };
}

async function failToChange(stage: Stage, invite: string): Promise<NonNullable<FrozenAnswers['changing']>> {
  const { cli, devices } = stage;
  const backupId = await enrolOwner(cli, invite, ownerNamed('Quiroga'), stateOf(stage, 'changing'));
  const change = { backupId, contact: 'ask at the mill' };
  const fault = { path: '/v1/statements', lost: 'request' } as const;
  const failed = await cli.callLibrary(join(devices, 'changing'), 'changeOwnerContact', change, fault);
  strictEqual(failed.code, 'TOO_FEW_GUARDIANS', JSON.stringify(failed));
  return change;
}

async function openElsewhere(stage: Stage, invite: string): Promise<FrozenAnswers['exposed']> {
  const { cli } = stage;
  const [owner, state, impostor] = [ownerNamed('Lindqvist'), stateOf(stage, 'exposed'), cli.newPath()];
  const backupId = await enrolOwner(cli, invite, owner, state);
  await claimApproved(stage, invite, owner, ['--state', impostor]);
  await cli.recover(impostor, owner.memorable, '--keep-keys');
  await waitFor('the warning', async () => (await cli.attempt('check-up', ...state)).exposures?.length === 1);
  return { backupId };
}
