import type { ReshareView } from '@wardkeep/operator';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { findFreePort } from '@wardkeep/testing/free-ports';
import { mustSucceed, wardkeep } from '../e2e/support/wardkeep.js';
import { inviteFrom, enrolSeed } from './demo-steps.js';
import { makePerson, type DemoPerson } from './demo-person.js';
import { DevFederation, until } from '@wardkeep/cli/dist/trial/dev-federation.js';
import { DevNode } from '@wardkeep/cli/dist/trial/dev-node.js';
import type { Scratch } from './scratch-folder.js';
import type { Story } from './story.js';

const NEWCOMERS = ['Farah', 'Goran', 'Hana'] as const;

/** A reshare from five guardians, one of them lost, to seven, during an enrolment and a recovery. */
export async function runReshareDemo(story: Story, scratch: Scratch): Promise<void> {
  const at = (name: string): string => join(scratch.folder, name);
  story.chapter('Five guardians store Anna’s wallet seed; recovery needs any three');
  const federation = await story.time('start five nodes and run the founding ceremony', async () => {
    const sizes = { guardians: 5, recoverThreshold: 3, approvalThreshold: 3, delaySeconds: 2 };
    const made = await DevFederation.make({ ...sizes, folder: at('nodes') });
    scratch.atEnd(() => made.killNow());
    await made.start();
    await made.found(() => undefined);
    return made;
  });
  const [anna, ben] = [await makePerson(at('anna')), await makePerson(at('ben'), 'Ben')];
  const { code: invite } = await inviteFrom(federation);
  await enrolSeed(story, anna, invite);
  const made = await mustSucceed(
    ...['guardian', 'backup', '--dir', federation.first.plan.folder, '--out', at('drawer.wkshare'), '--unencrypted'],
  );
  const share = String(made.file);

  story.chapter('Elif’s node is lost, and Farah, Goran and Hana will join');
  await federation.at(5).stop();
  const newcomers = await story.time('start three new nodes', () => startNewcomers(scratch, at('new')));
  const cards = await Promise.all(newcomers.map(({ console }) => console.send('card')));
  const body = {
    reason: 'loss',
    leaving: [5],
    joining: cards.map(({ card }) => card),
    recoverThreshold: 4,
    approvalThreshold: 4,
  } as const;
  const { reshareId, successor } = await federation.first.console.send('proposeReshare', { body });
  story.tell(
    'Ada proposes a reshare. Every guardian sees who leaves, who joins, the new threshold (4 of 7) and the fingerprint:',
    `“${successor.fingerprint.join(' ')}”`,
  );

  story.chapter('During the reshare, Anna starts a recovery on a new laptop and Ben enrols');
  const opened = await mustSucceed(
    'claim',
    'open',
    invite,
    '--identity-file',
    anna.identityFile,
    '--state',
    anna.laptop,
  );
  const words = (opened.words as string[]).join(' ');
  for (const index of [1, 2]) await approve(federation.at(index), anna, words);
  const enrolling = enrolLate(federation, ben);
  await story.time('agree on and complete the reshare', async () => {
    for (const index of [2, 3, 4]) await agree(federation.at(index), reshareId);
    for (const node of newcomers) await accept(node, reshareId);
    await Promise.all([...federation.nodes.slice(0, 4), ...newcomers].map((node) => untilDone(node)));
  });
  const receipts = await enrolling;
  story.tell(
    'The reshare needed no action from any owner. The old shares are retired and cannot be combined with the new ones.',
    `${String(receipts)} guardians store Ben’s backup.`,
  );

  story.chapter('Anna’s claim continues with the new guardians');
  for (const node of newcomers) await approve(node, anna, words);
  await Promise.all([1, 2].map((index) => federation.at(index).stop()));
  await mustSucceed('claim', 'status', '--wait', '--state', anna.laptop);
  const files = ['--memorable-file', anna.memorableFile];
  const out = at('recovered');
  await story.time('recover the seed (one Argon2id hash)', () =>
    mustSucceed('claim', 'recover', ...files, '--out', out, '--state', anna.laptop),
  );
  const seed = (await readFile(out, 'utf8')).trim();
  if (seed !== anna.seed) throw new Error('the recovered seed differs from the original');
  story.tell(
    `“${seed}”`,
    'Anna recovered the seed from Chen, Dara and the three new guardians. Ada and Bruno, who approved earlier, are offline.',
  );

  story.chapter('The old share files must be destroyed');
  const { folder } = federation.first.plan;
  const stale = await wardkeep(['guardian', 'restore', share, '--dir', folder, '--unencrypted']);
  if (stale.json.code !== 'SHARE_STALE') throw new Error(`an old share file ended with ${JSON.stringify(stale.json)}`);
  story.tell(
    'Ada’s node refuses to restore her old share file, because it belongs to the previous epoch.',
    'Enough old share files together can still open Anna’s backup, so every guardian must destroy theirs.',
  );
  await Promise.all([...federation.nodes, ...newcomers].map((node) => node.stop()));
}

async function startNewcomers(scratch: Scratch, folder: string): Promise<readonly DevNode[]> {
  const nodes: DevNode[] = [];
  for (const name of NEWCOMERS) {
    const ports = { publicPort: await findFreePort(), adminPort: await findFreePort() };
    const node = await DevNode.make({ name, folder: join(folder, name.toLowerCase()), ...ports });
    scratch.atEnd(() => node.killNow());
    await node.start();
    nodes.push(node);
  }
  return nodes;
}

async function approve({ plan }: DevNode, person: DemoPerson, words: string): Promise<void> {
  const met = ['--method', 'in-person', '--document', 'passport', '--identity-file', person.identityFile];
  await until(`${plan.name} to receive the claim`, async () => {
    const { code } = await wardkeep(['case', 'show', words, '--dir', plan.folder]);
    return code === 0 || null;
  });
  await mustSucceed('case', 'approve', words, ...met, '--dir', plan.folder);
}

async function agree({ console, plan }: DevNode, reshareId: string): Promise<void> {
  await until(`${plan.name} to see the proposal`, async () => (await console.send('reshares')).reshares[0] ?? null);
  await console.send('agreeToReshare', { body: { reshareId } });
}

async function accept({ console, plan }: DevNode, reshareId: string): Promise<void> {
  await until(`${plan.name} to be invited`, async () => (await console.send('invitation')).invitation);
  await console.send('acceptInvitation', { body: { reshareId } });
}

const untilDone = ({ console, plan }: DevNode): Promise<ReshareView> =>
  until(`${plan.name} to finish the reshare`, async () => {
    const [reshare] = (await console.send('reshares')).reshares;
    return reshare?.stage === 'done' ? reshare : null;
  });

/** Ben joins and enrols during the reshare. His client waits while enrolments are frozen. */
async function enrolLate(federation: DevFederation, ben: DemoPerson): Promise<number> {
  const { code } = await inviteFrom(federation);
  await mustSucceed('join', code, '--state', ben.phone);
  const files = [
    '--identity-file',
    ben.identityFile,
    '--memorable-file',
    ben.memorableFile,
    '--secret-file',
    ben.seedFile,
  ];
  const { receipts } = await mustSucceed('enrol', ...files, '--min-receipts', '4', '--state', ben.phone);
  return Number(receipts);
}
