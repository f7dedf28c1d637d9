// @tier full
import { afterAll, afterEach, beforeAll, describe, expect, it } from '@jest/globals';
import { checkUp } from '@wardkeep/client/internal';
import { expectRecoverable } from '../support/claims/expect-recoverable.js';
import { enrolPerson, type Person } from '../support/claims/index.js';
import {
  agreeAll,
  type GuardianNode,
  RunningFederation,
  reshareViewOn,
  RESHARES_TO_REACH_A_STEP,
  waitFor,
} from '../harness/index.js';

const MINUTE = 60_000;
/** Three of them can decide; where two and two are apart nobody can. */
const ALL = [1, 2, 3, 4];
const QUORUM = 3;
/** Longer than a guardian waits for any step of a reshare. */
const TIMEOUT_MS = 11 * MINUTE;
const JUMP_EVERY_MS = 15_000;

interface Partition {
  readonly while: string;
  /** What one of those on this side writes when they are cut off. */
  readonly after: string;
  readonly side: readonly number[];
}

/** The conductor is the first guardian; the others are all alike. */
const SIDES = [[1], [2], [1, 2]];
const ALL_PARTITIONS: readonly Partition[] = SIDES.flatMap((side) => [
  { while: 'dealing', after: 'reshare-dealing self', side },
  { while: 'stopping', after: 'reshare-freeze self', side },
  { while: 'deciding', after: 'reshare-vote self', side },
]);
const SAMPLED_PARTITIONS = ALL_PARTITIONS.filter(
  ({ side }, at) => at === 0 || at === 4 || (at > 6 && side.length === 2),
);
const PARTITIONS = process.env.WARDKEEP_KILLS === 'all' ? ALL_PARTITIONS : SAMPLED_PARTITIONS;

describe('when the network is partitioned during a reshare', () => {
  let federation: RunningFederation;
  let person: Person;
  beforeAll(async () => {
    federation = await RunningFederation.found({ guardians: ALL.length });
    person = await enrolPerson(federation);
  }, 2 * MINUTE);
  afterAll(() => federation?.close(), MINUTE);

  let shiftMs = 0;
  const shiftClocks = (ms: number): void => {
    shiftMs = ms;
    for (const node of federation.nodes) node.shiftClock(ms);
  };
  afterEach(() => shiftClocks(0));

  /** Lets time pass while it waits: a timeout runs from when a guardian hears of a step, which may be after the clocks have jumped. */
  async function passTimeUntil(what: string, isSo: () => Promise<boolean>): Promise<void> {
    const timer = setInterval(() => shiftClocks(shiftMs + TIMEOUT_MS), JUMP_EVERY_MS);
    await waitFor(what, isSo, 2 * MINUTE).finally(() => clearInterval(timer));
  }

  const configOf = async (node: GuardianNode): Promise<string> =>
    (await node.get('/admin/v1/federation')).config.configId;

  const stagesOf = (reshareId: string): Promise<string[]> =>
    Promise.all(federation.nodes.map(async (node) => (await reshareViewOn(node, reshareId)).stage));

  /** Returns the reshare in which the network was cut. One in which the guardian skips the step has to complete. */
  async function reshareUntilCut(node: GuardianNode): Promise<string> {
    for (let run = 0; run < RESHARES_TO_REACH_A_STEP; run += 1) {
      const reshareId = await agreeAll(federation.nodes, { reason: 'routine' });
      const isDone = async () => (await stagesOf(reshareId)).every((stage) => stage === 'done');
      await waitFor('the cut', async () => node.isPartitioned || (await isDone()), MINUTE);
      if (node.isPartitioned) return reshareId;
    }
    throw new Error(`${node.name} never took the step that cuts the network`);
  }

  it.each(PARTITIONS)(
    'never both commits and aborts, and converges on one epoch, after $side were cut off while $while',
    async ({ after, side }) => {
      const { nodes } = federation;
      const last = federation.at(side.at(-1) ?? 0);
      const larger = ALL.filter((index) => !side.includes(index));
      // Two and two are parted at the first such statement. Later, three votes may already have reached one side.
      for (const node of larger.length < QUORUM ? nodes : [last])
        node.partitionAfter(
          after,
          side.map((index) => federation.at(index)),
        );
      const reshareId = await reshareUntilCut(last);
      for (const node of nodes) node.crashAfter(null);
      shiftClocks(TIMEOUT_MS);
      const canDecide = larger.length >= QUORUM && after !== 'reshare-dealing self';
      const isDecided = async (): Promise<boolean> => {
        const stages = await stagesOf(reshareId);
        expect(stages.includes('aborted') && stages.some((stage) => ['moving', 'done'].includes(stage))).toBe(false);
        return larger.every((index) => ['aborted', 'moving', 'done'].includes(stages[index - 1] ?? ''));
      };
      if (canDecide) await passTimeUntil('the larger side to decide', isDecided);
      else expect(await isDecided()).toBe(false);

      last.partition(null);
      const isOver = async (): Promise<boolean> => {
        const stages = new Set(await stagesOf(reshareId));
        return stages.size === 1 && (stages.has('aborted') || stages.has('done'));
      };
      await passTimeUntil('all to end it alike', isOver);
      shiftClocks(0);
      expect(new Set(await Promise.all(nodes.map(configOf))).size).toBe(1);
      expect((await checkUp(person.device)).backups).toMatchObject([{ healthy: ALL.length, isRecoverable: true }]);
    },
    5 * MINUTE,
  );

  it('recovers the backup afterwards', () => expectRecoverable(federation, person, [1, 3, 4]), 2 * MINUTE);
});
