// The settings and records of a release's fixtures: a passkey, channels, a deletion, a death notice and an heir's claim.
import { ok, strictEqual } from 'node:assert';
import { cpSync } from 'node:fs';
import { join } from 'node:path';
import type { GuardianNode } from '../e2e/harness/guardian-node.js';
import type { Answer } from '../e2e/harness/node-console.js';
import { waitFor } from '../e2e/harness/wait.js';
import { approveHeirs, matchHeirs } from '../e2e/support/claims/heirs.js';
import { caseOn } from '../e2e/support/claims/people.js';
import { CHANNEL_PORTS, enrolOwner, ownerNamed, put, type Stage, stateOf } from './freeze-stage.js';
import { registerPasskey } from './passkeys.js';
import { adminUrlOf } from './programs.js';
import type { FrozenChannels, FrozenRecords } from './release-set.js';

const OPERATOR = { name: 'petra', password: 'six brown hares in a field of flax' };
const MAIL = { user: 'guardian-1', password: 'the mail password', from: 'guardian@example.org' };
const NTFY = { topic: 'topic-of-the-operators', token: 'tk_frozentoken', language: 'es' };
const EVIDENCE = '%PDF-1.4\nThe certificate of death\n%%EOF\n';

/** Servers must listen at {@link CHANNEL_PORTS}. */
export async function leaveRecords(stage: Stage, invite: string): Promise<FrozenRecords> {
  const [first] = stage.nodes as [GuardianNode];
  await first.post('/admin/v1/operators', { ...OPERATOR, role: 'admin' });
  const credential = await registerPasskey(stage.browser, adminUrlOf(first), OPERATOR);
  return {
    passkey: { operator: OPERATOR.name, credential },
    channels: await setChannels(stage, invite),
    deletion: await deleteElsewhere(stage, invite),
    inheritance: await beginInheritance(stage, invite),
  };
}

async function setChannels(stage: Stage, invite: string): Promise<FrozenChannels> {
  const { cli, devices } = stage;
  const [first] = stage.nodes as [GuardianNode];
  const web = `http://127.0.0.1:${String(CHANNEL_PORTS.httpPort)}`;
  await put(first, 'mail', {
    settings: { host: '127.0.0.1', port: CHANNEL_PORTS.smtpPort, security: 'none', ...MAIL },
  });
  await put(first, 'ntfy', {
    settings: { url: `${web}/ntfy/${NTFY.topic}`, token: NTFY.token, language: NTFY.language },
  });
  const { secret } = await put(first, 'webhook', { url: `${web}/webhook` });
  const { key } = (await (await fetch(`${first.url}/v1/push-key`)).json()) as { key: string };
  const owner = { ...ownerNamed('Eklund'), mail: 'eklund@example.org' };
  await enrolOwner(cli, invite, owner, stateOf(stage, 'subscriber'), '--mail', owner.mail);
  const subscription = { endpoint: `${web}/push`, guardian: 1 };
  const result = await cli.callLibrary(join(devices, 'subscriber'), 'subscribeToPush', subscription);
  strictEqual(result?.code, undefined, JSON.stringify(result));
  return { ...CHANNEL_PORTS, mail: MAIL, ntfy: NTFY, webhookSecret: secret, pushKey: key, owner };
}

async function deleteElsewhere(stage: Stage, invite: string): Promise<FrozenRecords['deletion']> {
  const { cli, devices } = stage;
  const owner = ownerNamed('Fontaine');
  const backupId = await enrolOwner(cli, invite, owner, stateOf(stage, 'deleter'));
  const laptop = cli.newPath();
  cpSync(join(devices, 'deleter'), laptop, { recursive: true });
  const { effectiveAt } = await cli.callLibrary(laptop, 'deleteBackup', backupId);
  ok(effectiveAt > Date.now());
  return { ...owner, backupId, effectiveAt };
}

async function beginInheritance(stage: Stage, invite: string): Promise<FrozenRecords['inheritance']> {
  const { cli, nodes } = stage;
  const [first] = nodes as [GuardianNode];
  const { identity: dead, secrets } = ownerNamed('Galloway');
  const heir = ownerNamed('Halloran').identity;
  const phone = ['--state', cli.newPath()];
  const who = ['--identity-file', cli.file(dead)];
  const plan = ['--policy-file', cli.file({ heirs: { unlock: 'quorum', executors: [heir], waiting: '30 days' } })];
  await cli.run('join', invite, ...phone);
  const { backupId } = await cli.run(
    'enrol',
    '--path',
    'inheritance',
    ...who,
    ...plan,
    ...cli.secretOptions(secrets),
    ...phone,
  );
  await first.post('/admin/v1/death-notices', { identity: dead, contact: 'his neighbour, +353 1 555' });

  const state = stateOf(stage, 'heir');
  const papers = ['--heir-file', cli.file(heir), '--evidence', cli.file(EVIDENCE)];
  const { claimId } = await cli.run('claim', 'open', invite, '--inheritance', ...who, ...papers, ...state);
  const [guardians, indexes] = [{ at: (index: number) => nodes[index - 1]! }, nodes.map((_, at) => at + 1)];
  await approveHeirs(guardians, indexes, { claimId, dead, heir });
  await matchHeirs(guardians, indexes, claimId, [backupId]);
  const { at: waitEndsAt } = await waitFor('the wait to begin', async () =>
    (await cli.attempt('claim', 'status', ...state)).heirs?.find(({ missing }: Answer) => missing === 'DELAY_NOT_OVER'),
  );
  for (const index of indexes) {
    const [{ digest }] = (await caseOn(guardians, index, claimId)).evidence;
    await guardians.at(index).get(`/admin/v1/cases/${claimId}/evidence/${digest}`);
  }
  const [notice] = (await first.get('/admin/v1/death-notices')).notices;
  return { claimId, secrets, evidence: EVIDENCE, waitEndsAt, notice };
}
