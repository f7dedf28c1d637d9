// @tier full
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { checkUp, openFederation } from '@wardkeep/client/internal';
import { parseEnvelope, type SealedConfig } from '@wardkeep/protocol/internal';
import type { CorruptGuardian } from '../../faults/corrupt-guardian.js';
import { expectRecoverable } from '../support/claims/expect-recoverable.js';
import { enrolPerson, type Person } from '../support/claims/index.js';
import {
  isSignedBy,
  RunningFederation,
  reshareViewOn,
  statementsOn,
  freezeAll,
  untilStage,
  waitFor,
} from '../harness/index.js';

const MINUTE = 60_000;
const ALL = [1, 2, 3, 4, 5];
/** Who conducts, and lies. */
const LIAR = 1;

describe('when a coordinator sends two conflicting commit plans to different guardians', () => {
  let federation: RunningFederation;
  let person: Person;
  let liar: CorruptGuardian;
  let config: SealedConfig;
  beforeAll(async () => {
    federation = await RunningFederation.found({
      inProcess: true,
      processes: [LIAR],
      guardians: 5,
      policies: { recoveryDelaySeconds: 0 },
    });
    person = await enrolPerson(federation);
    liar = await federation.corrupt(LIAR);
    ({ config } = await openFederation(person.device));
  }, 2 * MINUTE);
  afterAll(() => federation?.close(), MINUTE);

  const nodesAt = (indexes: readonly number[]) => indexes.map((index) => federation.at(index));

  /** Has everybody stop, some get ready for one course and the others for another, with other parts, and lets all hear of both. */
  async function equivocate(misled: readonly number[]): Promise<string> {
    const reshareId = await freezeAll(federation.nodes, { reason: 'routine' });
    const known = (type: string) => statementsOn(federation.at(LIAR), reshareId, type);
    const [[course = ''], [selection = ''], dealings] = [
      await known('reshare-course'),
      await known('reshare-selection'),
      await known('reshare-dealing'),
    ];
    const ids = dealings.map((text) => parseEnvelope(text).id);
    const dealingIds = [
      ...ids.filter((id) => !selection.includes(id)),
      ...ids.filter((id) => selection.includes(id)),
    ].slice(0, 3);
    const otherSelection = liar.resign(selection, 'reshare-selection', (body) => ({ ...body, dealingIds }));
    const selectionIds = [parseEnvelope(otherSelection).id];
    const otherCourse = liar.resign(course, 'reshare-course', (body) => ({ ...body, selectionIds }));

    federation.at(LIAR).partition(nodesAt(misled));
    const told = ALL.filter((index) => index !== LIAR && !misled.includes(index));
    for (const index of misled) await liar.tell(config, [index, federation.at(index)], [otherSelection, otherCourse]);
    for (const index of told) await liar.tell(config, [index, federation.at(index)], [course]);
    await federation.at(LIAR).start();
    const isPrepared = async (index: number, forCourse: string) => {
      const prepared = await statementsOn(federation.at(index), reshareId, 'reshare-prepared');
      return prepared.some((text) => isSignedBy(index, text) && text.includes(parseEnvelope(forCourse).id));
    };
    for (const index of [LIAR, ...told])
      await waitFor(`guardian ${String(index)} to be prepared`, () => isPrepared(index, course));
    // A minority cannot prepare while it is cut off, because it needs the records of a quorum.
    for (const index of misled) expect(await isPrepared(index, otherCourse)).toBe(false);
    federation.at(LIAR).partition(null);
    for (const index of misled)
      await waitFor(`guardian ${String(index)} to be prepared`, () => isPrepared(index, otherCourse));
    return reshareId;
  }

  const untilEquivocationProven = (reshareId: string): Promise<unknown> =>
    waitFor('proof of the lie', async () => {
      const { misconduct } = await reshareViewOn(federation.at(2), reshareId);
      return misconduct.some(
        ({ index, what }: { index: number; what: string }) => index === LIAR && what === 'leading',
      );
    });

  it(
    'proves the equivocation, and aborts when too few are prepared for either plan',
    async () => {
      const reshareId = await equivocate([4, 5]);
      await untilEquivocationProven(reshareId);
      for (const node of federation.nodes) node.shiftClock(11 * MINUTE);
      await untilStage(federation.nodes, reshareId, 'aborted');
      for (const node of federation.nodes) node.shiftClock(0);
      await expectRecoverable(federation, person, [2, 4, 5]);
    },
    3 * MINUTE,
  );

  it(
    'commits the plan that enough guardians prepared, and gives the misled guardian its shares too',
    async () => {
      const reshareId = await equivocate([5]);
      await untilEquivocationProven(reshareId);
      for (const node of federation.nodes) node.shiftClock(2 * MINUTE);
      for (const node of federation.nodes) {
        await waitFor('the question', async () => (await reshareViewOn(node, reshareId)).question?.missing[0] === 5);
        await node.post('/admin/v1/reshares/consent', { reshareId });
      }
      await untilStage(federation.nodes, reshareId, 'done');
      for (const node of federation.nodes) node.shiftClock(0);
      expect((await checkUp(person.device)).backups).toMatchObject([{ healthy: 5 }]);
      await federation.stopAll([1, 2]);
      await expectRecoverable(federation, person, [3, 4, 5]);
    },
    4 * MINUTE,
  );
});
