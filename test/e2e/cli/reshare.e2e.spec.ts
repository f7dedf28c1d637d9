// @tier full
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { type GuardianNode, RunningFederation, waitFor } from '../harness/index.js';
import { mustSucceed, wardkeep, wardkeepText, type Json } from '../support/wardkeep.js';

let federation: RunningFederation;
const dir = (index: number): string[] => ['--dir', federation.at(index).folder];
const propose = (...more: string[]): string[] => ['reshare', 'propose', '--reason', 'routine', ...dir(1), ...more];

beforeAll(async () => {
  federation = await RunningFederation.found({ inProcess: true, guardians: 3 });
});
afterAll(() => federation?.close());

/** Until the proposal has reached that guardian. */
const seenBy = (index: number, reshareId: string): Promise<Json> =>
  waitFor('the proposal', async () => {
    const { reshare } = await mustSucceed('reshare', 'show', ...dir(index));
    return reshare?.reshareId === reshareId && reshare;
  });

describe('when three guardians refresh their keys on the command line', () => {
  let reshare: Json;

  it('shows no reshare before one is proposed', async () => {
    expect(await mustSucceed('reshare', 'show', ...dir(1))).toMatchObject({ reshare: null });
    expect(await wardkeep(['reshare', 'agree', ...dir(1)])).toMatchObject({ code: 2, json: { code: 'USAGE' } });
  });

  it('proposes nothing without --yes when it cannot prompt', async () => {
    expect(await wardkeep(propose())).toMatchObject({ code: 2, json: { code: 'USAGE' } });
    expect(await mustSucceed('reshare', 'show', ...dir(1))).toMatchObject({ reshare: null });
  });

  it('proposes, and shows which guardians have not agreed yet', async () => {
    ({ reshare } = await mustSucceed(...propose('--yes')));
    expect(reshare).toMatchObject({ stage: 'proposed', agreeing: [1], leaving: [], joining: [] });
    await seenBy(2, reshare.reshareId);
    const { stdout } = await wardkeepText(['reshare', 'show', ...dir(2)]);
    expect(stdout).toContain('Agreed: 1 Guardian 1; missing: 2 Guardian 2, 3 Guardian 3');
    expect(stdout).toContain('wardkeep reshare agree');
  });

  it('agrees only with the matching fingerprint', async () => {
    const words = reshare.successor.fingerprint as string[];
    const agree = (index: number, typed: readonly string[]) =>
      wardkeep(['reshare', 'agree', ...dir(index), '--fingerprint', typed.join(' ')]);
    expect(await agree(2, words.toReversed())).toMatchObject({ code: 7, json: { code: 'FINGERPRINT_DIFFERS' } });
    for (const index of [2, 3]) {
      await seenBy(index, reshare.reshareId);
      expect(await agree(index, words)).toMatchObject({ code: 0, json: { reshare: { isAgreed: true } } });
    }
  });

  it('waits with --wait until all guardians are active in the next epoch', async () => {
    for (const index of [1, 2, 3]) {
      const shown = await mustSucceed('reshare', 'show', '--wait', ...dir(index));
      expect(shown.reshare).toMatchObject({ stage: 'done', active: [1, 2, 3] });
      expect(await mustSucceed('guardian', 'status', ...dir(index))).toMatchObject({
        acting: true,
        config: { epoch: 2 },
      });
    }
  });
});

describe('when a reshare does not go ahead', () => {
  it("aborts by a quorum's votes, and stays in the same epoch", async () => {
    const { reshare } = await mustSucceed(...propose('--yes'));
    const fingerprint = reshare.successor.fingerprint.join(' ');
    await seenBy(2, reshare.reshareId);
    await mustSucceed('reshare', 'agree', ...dir(2), '--fingerprint', fingerprint);
    expect(await wardkeep(propose('--yes'))).toMatchObject({ code: 7, json: { code: 'RESHARE_PENDING' } });
    expect(await wardkeep(['reshare', 'consent', ...dir(1)])).toMatchObject({
      code: 7,
      json: { code: 'RESHARE_ASKS_NOTHING' },
    });
    for (const index of [1, 2]) await mustSucceed('reshare', 'abort', ...dir(index));
    const { stdout } = await wardkeepText(['reshare', 'show', '--wait', ...dir(3)]);
    expect(stdout).toContain('Aborted: nothing has changed.');
    expect(await mustSucceed('reshare', 'show', ...dir(1))).toMatchObject({ reshare: { stage: 'aborted' } });
    expect(await mustSucceed('guardian', 'status', ...dir(1))).toMatchObject({ acting: true, config: { epoch: 2 } });
  });

  it('advises a reshare for loss when a guardian does not respond', async () => {
    await federation.stopAll([3]);
    const { code, stderr } = await wardkeepText(propose('--yes'));
    expect(code).toBe(7);
    expect(stderr).toContain('guardian 3 is not responding');
    expect(stderr).toContain('wardkeep reshare propose --reason loss --leaving N');
  });
});

describe('when a new guardian replaces a lost one', () => {
  let newcomer: GuardianNode;
  const join = (...more: string[]) => wardkeep(['reshare', 'join', '--dir', newcomer.folder, ...more]);
  beforeAll(async () => {
    newcomer = await federation.world.makeNode({ name: 'Dora' });
    await newcomer.start();
  });

  it('invites the new node, which joins only with the matching fingerprint', async () => {
    expect(await join()).toMatchObject({ code: 2, json: { code: 'USAGE' } });
    const card = federation.world.path('dora.card');
    await mustSucceed('guardian', 'card', '--dir', newcomer.folder, '--out', card);
    const replace = ['reshare', 'propose', '--reason', 'loss', '--leaving', '3', '--joining', card];
    const { reshare } = await mustSucceed(...replace, ...dir(1), '--yes');
    expect(reshare).toMatchObject({ leaving: [3], joining: [4], joined: [1] });
    const words = reshare.successor.fingerprint as string[];
    await waitFor('the invitation', async () => (await newcomer.get('/admin/v1/invitation')).invitation);
    const wrong = await join('--fingerprint', words.toReversed().join(' '));
    expect(wrong).toMatchObject({ code: 7, json: { code: 'FINGERPRINT_DIFFERS' } });
    const joined = await join('--fingerprint', words.join(' '));
    expect(joined).toMatchObject({ code: 0, json: { invitation: { isAccepted: true } } });
    await seenBy(2, reshare.reshareId);
    await mustSucceed('reshare', 'agree', ...dir(2), '--fingerprint', words.join(' '));
  });

  it('activates the new guardian automatically', async () => {
    await newcomer.untilReady(60_000);
    const { reshare } = await mustSucceed('reshare', 'show', '--wait', '--dir', newcomer.folder);
    expect(reshare).toMatchObject({ stage: 'done', active: [1, 2, 4], isAgreed: true });
    expect(await mustSucceed('guardian', 'status', '--dir', newcomer.folder)).toMatchObject({ acting: true });
  });
});
