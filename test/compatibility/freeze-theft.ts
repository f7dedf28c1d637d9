// The part of a release's fixtures in which a thief uses an owner's device, and guardians override its key.
import { join } from 'node:path';
import { verificationWords } from '@wardkeep/protocol/internal';
import type { GuardianNode } from '../e2e/harness/guardian-node.js';
import { waitFor } from '../e2e/harness/wait.js';
import { approveOn } from '../e2e/support/claims/people.js';
import type { Cli } from './programs.js';
import type { FrozenTheft } from './release-set.js';

const ROBBED = {
  identity: { surname: 'Haddad', givenNames: 'Samira', dateOfBirth: '1968-06-21' },
  memorable: 'three fig trees behind the school in Byblos',
  secrets: { wallet: Buffer.from('the seed from before the theft').toString('base64') },
  note: 'She reported the phone to the police.',
  evidence: '%PDF-1.4\nThe report of the police\n%%EOF\n',
};

interface TheftStage {
  readonly cli: Cli;
  readonly nodes: readonly GuardianNode[];
  readonly devices: string;
}

/** Leaves a claim with evidence, a note, a pause, the thief's veto, and a dated override. */
export async function overrideThief({ cli, nodes, devices }: TheftStage, invite: string): Promise<FrozenTheft> {
  const [first] = nodes as [GuardianNode];
  const stolen = ['--state', join(devices, 'stolen')];
  const who = ['--identity-file', cli.file(ROBBED.identity)];
  await cli.run('join', invite, ...stolen);
  await cli.run(
    'enrol',
    ...who,
    '--memorable-file',
    cli.file(ROBBED.memorable),
    ...cli.secretOptions(ROBBED.secrets),
    ...stolen,
  );

  const robbed = ['--state', join(devices, 'robbed')];
  const claim = await cli.run('claim', 'open', invite, ...who, '--evidence', cli.file(ROBBED.evidence), ...robbed);
  const claimId = String(claim.claimId);
  const path = `/admin/v1/cases/${claimId}`;
  await approveOn(nodes, claim, ROBBED.identity);
  const since = Date.now();
  await first.post(`${path}/notes`, { text: ROBBED.note });
  await first.post(`${path}/pause`, {});
  await cli.run('veto', verificationWords(claimId).join(' '), ...stolen);

  const meeting = [...who, '--method', 'in-person', '--document', 'passport', '--since', new Date(since).toISOString()];
  for (const { folder } of nodes.slice(0, -1)) await cli.run('case', 'override', claimId, ...meeting, '--dir', folder);
  for (const node of nodes)
    await waitFor('the override', async () => (await node.get(path)).overriddenKeys?.[0]?.standing?.since === since);
  return { ...ROBBED, claimId, since };
}
