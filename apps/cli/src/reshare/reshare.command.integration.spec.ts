// @tier ci
import { afterEach, beforeEach, describe, expect, it } from '@jest/globals';
import type { ConfigView, InvitationView, ReshareView } from '@wardkeep/operator';
import { once } from 'node:events';
import { mkdtemp, rm } from 'node:fs/promises';
import { createServer, type Server } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { runCli } from '../program.js';
import { fakeTerminal } from '../terminal/fake-terminal.fixture.js';
import { configWith, reshareWith } from './reshare.fixture.js';

/** The fake node's state, and the POST requests that it received. */
let nodeState: { configs: ConfigView[]; reshares: ReshareView[][]; invitation: InvitationView | null };
let posted: [string, unknown][];
let folder: string;
let node: Server;

beforeEach(async () => {
  const configs = [configWith([1, 2, 3, 4, 5], 1)].map((each) => ({ ...each, sealedAt: 0, text: '{}' }));
  nodeState = { configs, reshares: [[]], invitation: null };
  posted = [];
  folder = await mkdtemp(join(tmpdir(), 'wardkeep-reshare-'));
  node = createServer((request, response) => {
    let body = '';
    request.on('data', (chunk: Buffer) => (body += chunk.toString()));
    request.on('end', () => response.end(JSON.stringify(responseTo(request.method ?? '', request.url ?? '', body))));
  });
  node.listen(join(folder, 'node.sock'));
  await once(node, 'listening');
});
afterEach(async () => {
  node.close();
  await rm(folder, { recursive: true });
});

function responseTo(method: string, path: string, body: string): unknown {
  if (method === 'POST') {
    posted.push([path.replace('/admin/v1/', ''), JSON.parse(body)]);
    if (path.endsWith('/invitation/accept')) return { invitation: nodeState.invitation };
    return nodeState.reshares[0]?.[0] ?? reshareWith();
  }
  if (path.endsWith('/history')) return { configs: nodeState.configs, instances: [] };
  if (path.endsWith('/invitation')) return { invitation: nodeState.invitation };
  // The last response repeats.
  return { reshares: nodeState.reshares.length > 1 ? nodeState.reshares.shift() : nodeState.reshares[0] };
}

/** Runs a command with these answers to its prompts. Without them, the terminal is not interactive. */
async function run(argv: string[], answers?: string[]) {
  const terminal = fakeTerminal('', answers);
  const exitCode = await runCli(['reshare', ...argv, '--dir', folder], terminal, new AbortController().signal);
  return { exitCode, ...terminal.said };
}

describe('when a reshare is proposed', () => {
  const propose = ['propose', '--reason', 'retirement', '--leaving', '5', '4'];

  it('shows what would change, and sends nothing without confirmation', async () => {
    const { exitCode, err } = await run(propose, ['no']);
    expect(exitCode).toBe(1);
    expect(err).toContain('Leaving: 5 Emil, 4 Dora');
    expect(err).toContain('New: recovery threshold 2 of 3');
    expect(posted).toEqual([]);
  });

  it('sends it after confirmation, and shows the fingerprint', async () => {
    const { exitCode, out } = await run([...propose, '--recover-threshold', '3'], ['yes']);
    expect(exitCode).toBe(0);
    expect(out).toContain('12 accident');
    const body = { reason: 'retirement', leaving: [5, 4], joining: [], recoverThreshold: 3 };
    expect(posted).toEqual([['reshares', body]]);
  });

  it('exits with 7 for an unknown guardian, before any prompt', async () => {
    const { exitCode, err } = await run(['propose', '--reason', 'loss', '--leaving', '9'], []);
    expect(exitCode).toBe(7);
    expect(err).toContain('no guardian 9');
    expect(err).toContain('wardkeep federation show');
  });
});

describe('when a command selects among several reshares', () => {
  const [first, second] = ['A', 'B'].map((letter) => reshareWith({ reshareId: letter.repeat(43) })) as [
    ReshareView,
    ReshareView,
  ];

  it('selects the only one in progress', async () => {
    nodeState.reshares = [[{ ...first, stage: 'aborted' }, second]];
    expect(await run(['abort'])).toMatchObject({ exitCode: 0 });
    expect(posted).toEqual([['reshares/call-off', { reshareId: second.reshareId }]]);
  });

  it('treats a reshare that lacks only a dead guardian as finished, and does not wait for it', async () => {
    const moving = { ...first, stage: 'moving', prepared: [1, 2, 3, 4], active: [1, 2, 3, 4] } as const;
    nodeState.reshares = [[second, { ...moving }] as ReshareView[]];
    expect(await run(['abort'])).toMatchObject({ exitCode: 0 });
    expect(posted).toEqual([['reshares/call-off', { reshareId: second.reshareId }]]);
    const { out } = await run(['show', first.reshareId, '--wait']);
    expect(out).toContain('Active in epoch 2: 1 Ada, 2 Bruno, 3 Chen, 4 Dora; missing: 6 Fay');
  });

  it('makes a new guardian wait for the reshare that it is joining, ignoring an earlier aborted one', async () => {
    const { reshareId, reason, deadline } = second;
    const successor = { ...second.successor, epoch: first.successor.epoch + 1 };
    const aborted: ReshareView = { ...first, stage: 'aborted' };
    nodeState.invitation = {
      reshareId,
      reason,
      proposedBy: 1,
      deadline,
      successor,
      switchesSuite: false,
      isAccepted: true,
    };
    nodeState.reshares = [[aborted], [{ ...second, successor, stage: 'done' }, aborted]];
    const { out } = await run(['show', '--wait', '--json']);
    expect(JSON.parse(out)).toMatchObject({ reshare: { reshareId, stage: 'done' } });
  });

  it('requires an id if several are in progress, and accepts a prefix', async () => {
    nodeState.reshares = [[first, second]];
    expect(await run(['abort'])).toMatchObject({ exitCode: 2, err: expect.stringContaining(second.reshareId) });
    expect(await run(['abort', 'AAAAAA'])).toMatchObject({ exitCode: 0 });
    expect(posted).toEqual([['reshares/call-off', { reshareId: first.reshareId }]]);
  });
});

describe('when a reshare waits for its operator', () => {
  const asking = reshareWith({ stage: 'deciding', question: { missing: [6], leftBehind: 0 } });

  it('returns from show --wait, and prints the question', async () => {
    nodeState.reshares = [[reshareWith()], [reshareWith({ stage: 'preparing' })], [asking]];
    const { out, err } = await run(['show', '--wait'], []);
    expect(out).toContain('without 6 Fay');
    expect(err).toMatch(/Proposed[^]*Combining[^]*Voting/);
  }, 10_000);

  it('sends consent only after confirmation', async () => {
    nodeState.reshares = [[asking]];
    expect(await run(['consent'])).toMatchObject({ exitCode: 2 });
    expect(await run(['consent'], ['no'])).toMatchObject({ exitCode: 1 });
    expect(posted).toEqual([]);
    expect(await run(['consent'], ['yes'])).toMatchObject({ exitCode: 0 });
    expect(posted).toEqual([['reshares/consent', { reshareId: asking.reshareId }]]);
  });

  it('consents to the backups that it has shown', async () => {
    const backups = [{ manifestId: 'M'.repeat(43), backupId: 'B'.repeat(43), version: 1, lacking: [1], silent: [5] }];
    nodeState.reshares = [[reshareWith({ stage: 'dealing', question: { missing: [], leftBehind: 1, backups } })]];
    const { out, err } = await run(['consent'], ['yes']);
    expect(out + err).toContain('no response from 5 Emil');
    expect(posted).toEqual([['reshares/consent', { reshareId: asking.reshareId, manifestIds: ['M'.repeat(43)] }]]);
  });
});

describe('when a reshare needs manual settlement', () => {
  const { successor } = reshareWith();
  const outcome = { courseId: 'C'.repeat(43), root: 'R'.repeat(43) };
  const dispute = [{ ...outcome, words: [...successor.fingerprint], prepared: [1, 6] }];
  const disputed = reshareWith({ stage: 'deciding', dispute, maySettle: true });
  const words = successor.fingerprint.join(' ');

  it('returns from show --wait, and suggests reshare settle', async () => {
    nodeState.reshares = [[reshareWith()], [disputed]];
    const { out } = await run(['show', '--wait'], []);
    expect(out).toContain('wardkeep reshare settle');
  });

  it('shows the possible outcomes, and sends the choice only after confirmation', async () => {
    nodeState.reshares = [[disputed]];
    const nothing = ['settle', '--nothing-changes'];
    expect(await run(nothing)).toMatchObject({ exitCode: 2 });
    const { exitCode, err } = await run(nothing, ['no']);
    expect(exitCode).toBe(1);
    expect(err).toMatch(/prepared by: 1 Ada, 6 Fay[^]*Your choice: nothing changes/);
    expect(posted).toEqual([]);
    expect(await run(nothing, ['yes'])).toMatchObject({ exitCode: 0 });
    expect(await run(['settle', '--outcome', words, '--yes'])).toMatchObject({ exitCode: 0 });
    const { reshareId } = disputed;
    expect(posted).toEqual([
      ['reshares/settle', { reshareId, outcome: null }],
      ['reshares/settle', { reshareId, outcome }],
    ]);
  });

  it.each([
    ['neither choice', [], 2, 'either'],
    ['both choices', ['--nothing-changes', '--outcome', words], 2, 'either'],
    ['a fingerprint that matches no outcome', ['--outcome', words.replace('abandon', 'zoo')], 7, 'reshare show'],
  ])('signs nothing for %s', async (_, options, exitCode, message) => {
    nodeState.reshares = [[disputed]];
    expect(await run(['settle', ...options, '--yes'])).toMatchObject({
      exitCode,
      err: expect.stringContaining(message),
    });
    expect(posted).toEqual([]);
  });

  it("requires --allow-conflict for a choice that differs from another guardian's", async () => {
    nodeState.reshares = [[{ ...disputed, settlements: [{ index: 2, words: words.split(' ') }] }]];
    const nothing = ['settle', '--nothing-changes', '--yes'];
    expect(await run(nothing)).toMatchObject({ exitCode: 2, err: expect.stringContaining('2 Bruno') });
    expect(posted).toEqual([]);
    expect(await run(['settle', '--outcome', words, '--yes'])).toMatchObject({ exitCode: 0 });
    expect(await run([...nothing, '--allow-conflict'])).toMatchObject({ exitCode: 0 });
  });

  it('signs nothing if there is no dispute, or this guardian has already settled', async () => {
    const settle = ['settle', '--nothing-changes', '--yes'];
    nodeState.reshares = [[reshareWith()]];
    expect(await run(settle)).toMatchObject({
      exitCode: 7,
      err: expect.stringContaining('needs no manual settlement'),
    });
    nodeState.reshares = [[{ ...disputed, maySettle: false }]];
    expect(await run(settle)).toMatchObject({ exitCode: 2, err: expect.stringContaining('already has') });
    expect(posted).toEqual([]);
  });
});

describe('when a new node is to join', () => {
  const { reshareId, successor } = reshareWith();

  it('exits with 2 without an invitation', async () => {
    expect(await run(['join'], [])).toMatchObject({ exitCode: 2, err: expect.stringContaining('guardian card') });
  });

  it('shows the invitation, and accepts it only once the fingerprint is confirmed', async () => {
    nodeState.invitation = {
      switchesSuite: false,
      reshareId,
      reason: 'retirement',
      proposedBy: 1,
      deadline: 1,
      successor,
      isAccepted: false,
    };
    const wrong = ['join', '--fingerprint', successor.fingerprint.toReversed().join(' ')];
    expect(await run(wrong)).toMatchObject({ exitCode: 7 });
    expect(posted).toEqual([]);
    const { exitCode, err, out } = await run(['join'], ['yes']);
    expect(exitCode).toBe(0);
    expect(err).toContain('Guardian 1 Ada invites this node to join');
    expect(out).toContain('Joined Valley');
    expect(posted).toEqual([['invitation/accept', { reshareId }]]);
  });

  it('shows the next step, and after acceptance waits for the reshare to finish', async () => {
    const invitation = { reshareId, reason: 'retirement', proposedBy: 1, deadline: 1, successor } as const;
    nodeState.invitation = { ...invitation, switchesSuite: false, isAccepted: false };
    expect((await run(['show', '--wait'])).out).toContain('Valley invites this node to join: wardkeep reshare join');
    nodeState.invitation = { ...invitation, switchesSuite: false, isAccepted: true };
    expect((await run(['show'])).out).toContain('joins Valley automatically');
    nodeState.reshares = [[], [reshareWith({ stage: 'done' })]];
    expect((await run(['show', '--wait'])).out).not.toContain('joins Valley automatically');
    expect(nodeState.reshares).toHaveLength(1);
  });
});
