// @tier full
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { checkUp, openFederation } from '@wardkeep/client/internal';
import { membershipOf, parseEnvelope, type SealedConfig, verifyGuardianStatement } from '@wardkeep/protocol/internal';
import { CorruptGuardian, queryNode } from '../../faults/corrupt-guardian.js';
import { stealFiles, tryToOpen } from '../../faults/thief.js';
import { expectRecoverable } from '../support/claims/expect-recoverable.js';
import { claimAs, enrolPerson, type Person } from '../support/claims/index.js';
import {
  isSignedBy,
  RunningFederation,
  reshareViewOn,
  statementsOn,
  waitFor,
  type GuardianNode,
} from '../harness/index.js';
import { mustSucceed, restoreElsewhere } from '../support/wardkeep.js';

const MINUTE = 60_000;
const ALL = [1, 2, 3, 4, 5];
/** Whose keys were stolen. With 3 of 5, one liar is enough to have two certificates. */
const LIAR = 1;
/** They see the liar vote for the reshare, and go over. */
const MOVED = [2, 3];
/** Their operators have called it off, and they see the liar vote against it. */
const STAYED = [4, 5];

describe('when an equivocating guardian causes both a commit and an abort certificate', () => {
  let federation: RunningFederation;
  let person: Person;
  let liar: CorruptGuardian;
  let config: SealedConfig;
  let reshareId: string;
  beforeAll(async () => {
    federation = await RunningFederation.found({
      inProcess: true,
      processes: [LIAR],
      guardians: 5,
      proxied: ALL,
      policies: { recoveryDelaySeconds: 0 },
    });
    person = await enrolPerson(federation);
    // Guardians vouch for their votes when they enter an epoch, which puts statements of that epoch into their logs.
    await claimAs(federation, person.identity, { approvedBy: MOVED });
    liar = await federation.corrupt(LIAR);
    ({ config } = await openFederation(person.device));
  }, 2 * MINUTE);
  afterAll(() => federation?.close(), MINUTE);

  const epochOf = async (node: GuardianNode): Promise<number> => (await node.get('/admin/v1/federation')).config.epoch;
  const untilAll = async (indexes: readonly number[], what: string, isSo: (node: GuardianNode) => Promise<boolean>) => {
    for (const index of indexes)
      await waitFor(`guardian ${String(index)}: ${what}`, () => isSo(federation.at(index)), MINUTE);
  };
  const statementsKnownTo = (index: number, type: string) => statementsOn(federation.at(index), reshareId, type);
  const statementsSignedBy = async (index: number, type: string) =>
    (await statementsKnownTo(index, type)).find((text) => isSignedBy(index, text));
  const tell = async (indexes: readonly number[], ...texts: readonly string[]): Promise<void> => {
    for (const index of indexes) await liar.tell(config, [index, federation.at(index)], texts);
  };

  /** Guardians that have moved and those that have not hear nothing of each other. */
  function partitionNetwork(): void {
    for (const side of [MOVED, STAYED])
      for (const index of side) federation.proxyAt(index).drop(({ from }) => from !== null && !side.includes(from));
  }

  /**
   * Has two certificates made in a new reshare: some guardians have moved by one of them, the others have given up by the other.
   *
   * @param away - some that are down when the two sides hear of each other
   */
  async function split(away: readonly number[] = []): Promise<void> {
    const conductor = federation.at(2);
    federation.at(LIAR).crashAfter('reshare-vote self');
    ({ reshareId } = await conductor.post('/admin/v1/reshares', { reason: 'routine' }));
    for (const index of [LIAR, 3, ...STAYED]) {
      await waitFor('the proposal', () => reshareViewOn(federation.at(index), reshareId));
      await federation.at(index).post('/admin/v1/reshares/agree', { reshareId });
      if (STAYED.includes(index)) await federation.at(index).post('/admin/v1/reshares/call-off', { reshareId });
    }
    await waitFor('its vote', () => !federation.at(LIAR).isUp, MINUTE);
    const [ready, vote] = [
      await statementsSignedBy(LIAR, 'reshare-prepared'),
      await statementsSignedBy(LIAR, 'reshare-vote'),
    ];
    await tell([...MOVED, ...STAYED], ready!);
    await untilAll(
      MOVED,
      'its vote',
      async (node) => (await statementsSignedBy(federation.nodes.indexOf(node) + 1, 'reshare-vote')) !== undefined,
    );
    partitionNetwork();
    await tell(MOVED, vote!, liar.sign(config, 'reshare-held', { reshareId } as never));
    await untilAll(MOVED, 'in the next epoch', async (node) => (await epochOf(node)) > config.epoch);
    await untilAll(MOVED, 'its vouch', async (node) => {
      const [vouches, epoch] = [
        await queryNode(node, "SELECT text FROM statements WHERE type = 'vouch'"),
        await epochOf(node),
      ];
      const index = federation.nodes.indexOf(node) + 1;
      return vouches
        .map(({ text }) => String(text))
        .some((text) => isSignedBy(index, text) && parseEnvelope(text).body.epoch === epoch);
    });
    await tell(STAYED, liar.sign(config, 'reshare-promise', { reshareId, ballot: 1, lastVoteId: null } as never));
    await untilAll(
      STAYED,
      'all votes against it',
      async () => (await statementsKnownTo(4, 'reshare-abort')).length === 2,
    );
    const promiseIds = (await statementsKnownTo(4, 'reshare-promise')).map((text) => parseEnvelope(text).id);
    await tell(STAYED, liar.sign(config, 'reshare-abort', { reshareId, ballot: 1, promiseIds } as never));
    await untilAll(STAYED, 'aborted', async (node) => (await reshareViewOn(node, reshareId)).stage === 'aborted');
    await federation.stopAll(away);
    for (const index of [...MOVED, ...STAYED]) federation.proxyAt(index).reset();
    await federation.at(LIAR).start();
    const here = ALL.filter((index) => !away.includes(index));
    await untilAll(here, 'a dispute', async (node) => (await reshareViewOn(node, reshareId)).dispute !== null);
  }

  async function opens(indexes: readonly number[], epoch: number): Promise<string | null> {
    const loot = indexes.map((index) => {
      const to = federation.world.path(`${reshareId}-${String(index)}-${String(epoch)}`);
      return stealFiles(federation.at(index).folder, to, epoch);
    });
    const { secret } = await tryToOpen(await Promise.all(loot), person.memorable);
    return secret && Buffer.from(secret).toString();
  }

  it(
    'reports the dispute with proof of the equivocation, and keeps the shares of both epochs',
    async () => {
      await split([3]);
      for (const index of [2, 4, 5]) {
        const { misconduct } = await reshareViewOn(federation.at(index), reshareId);
        expect(misconduct).toMatchObject([{ index: LIAR, what: 'promising' }]);
        const [vote, promise] = misconduct[0].statements as [string, string];
        const isOf = { index: LIAR };
        expect(verifyGuardianStatement(vote, 'reshare-vote', membershipOf(config), isOf).body.ballot).toBe(0);
        expect(
          verifyGuardianStatement(promise, 'reshare-promise', membershipOf(config), isOf).body.lastVoteId,
        ).toBeNull();
      }
      expect(await opens([2, 4, 5], 1)).toBe(person.seed);
      expect(await opens([2, 3, 5], 2)).toBe(person.seed);
    },
    3 * MINUTE,
  );

  it(
    'returns all guardians to the old epoch when operators settle on abort, even one that was offline',
    async () => {
      for (const index of [2, 4, 5])
        await federation.at(index).post('/admin/v1/reshares/settle', { reshareId, outcome: null });
      await untilAll([2, 4, 5], 'settled', async (node) => (await reshareViewOn(node, reshareId)).stage === 'aborted');
      await federation.at(3).start();
      await untilAll(
        ALL,
        'in the old epoch',
        async (node) => (await epochOf(node)) === 1 && (await reshareViewOn(node, reshareId)).stage === 'aborted',
      );
      await expectRecoverable(federation, person, [2, 4, 5]);
    },
    3 * MINUTE,
  );

  it(
    'moves all guardians to the new epoch when operators settle on commit',
    async () => {
      await split();
      const [{ words }] = (await reshareViewOn(federation.at(4), reshareId)).dispute;
      for (const index of [2, 4, 5]) {
        const dir = ['--dir', federation.at(index).folder];
        await mustSucceed('reshare', 'settle', reshareId, ...dir, '--outcome', words.join(' '), '--yes');
      }
      await untilAll(ALL, 'done', async (node) => (await reshareViewOn(node, reshareId)).stage === 'done');
      expect((await checkUp(person.device)).backups).toMatchObject([{ healthy: 5 }]);
      await expectRecoverable(federation, person, [2, 4, 5]);
    },
    3 * MINUTE,
  );

  it(
    'lets a restored guardian settle again when conflicting settlements block a quorum',
    async () => {
      config = (await openFederation(person.device)).config;
      liar = await CorruptGuardian.of(federation.at(LIAR), LIAR, config.epoch);
      await split();
      const [{ courseId, root }] = (await reshareViewOn(federation.at(4), reshareId)).dispute;
      const settle = (index: number, outcome: object | null) =>
        federation.at(index).post('/admin/v1/reshares/settle', { reshareId, outcome });
      for (const [index, outcome] of [
        [LIAR, null],
        [2, null],
        [3, { courseId, root }],
        [4, { courseId, root }],
      ] as const)
        await settle(index, outcome);
      // The last one is gone for good.
      await federation.at(5).stop();
      await expect(settle(4, null)).rejects.toMatchObject({ code: 'RESHARE_ASKS_NOTHING' });
      const restored = federation.world.path('restored');
      await restoreElsewhere(federation.at(4), restored);
      await federation.at(4).stop();
      await federation.at(4).restoreData(restored);
      await federation.at(4).start();
      await federation.at(4).untilReady(MINUTE);
      await settle(4, null);
      const present = [LIAR, 2, 3, 4];
      await untilAll(present, 'settled', async (node) => (await reshareViewOn(node, reshareId)).stage === 'aborted');
      await expectRecoverable(federation, person, [2, 3, 4]);
    },
    4 * MINUTE,
  );
});
