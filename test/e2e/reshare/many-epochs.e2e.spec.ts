// @tier full
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { checkUp, recover } from '@wardkeep/client/internal';
import { sha256, utf8 } from '@wardkeep/crypto/internal';
import { approveOn, claimAs, enrolPerson, textOf, untilReleasable, type Person } from '../support/claims/index.js';
import {
  acceptAll,
  agreeAll,
  ignoreCodes,
  NODE_DOWN,
  type GuardianNode,
  RunningFederation,
  reshareViewOn,
  startNewcomers,
  RESHARE_STEPS,
  waitFor,
} from '../harness/index.js';
import { restoreElsewhere } from '../support/wardkeep.js';

const MINUTE = 60_000;
const IS_FULL_RUN = process.env.WARDKEEP_KILLS === 'all';
const STEPS = IS_FULL_RUN ? 24 : 5;
/** Names what happens: the same one gives the same again. */
const SEED = process.env.WARDKEEP_SEED ?? 'autumn';

describe(`when guardians join, leave, crash and are restored in turn (${SEED})`, () => {
  let federation: RunningFederation;
  let person: Person;
  /** Guardians of now. */
  let members: readonly GuardianNode[];
  let drawn = 0;
  /** One of several things, by the seed. */
  const pick = <T>(from: readonly T[]): T => {
    const [a = 0, b = 0] = sha256(utf8(`${SEED} ${String(drawn++)}`));
    return from[(a * 256 + b) % from.length] as T;
  };

  beforeAll(async () => {
    federation = await RunningFederation.found({ guardians: 4, policies: { recoveryDelaySeconds: 0 } });
    members = federation.nodes;
    person = await enrolPerson(federation);
  }, 2 * MINUTE);
  afterAll(() => federation?.close(), MINUTE);

  /** Leads everybody on, and starts whoever dies on the way. */
  async function reshare(present: readonly GuardianNode[], request: object, coming: readonly GuardianNode[] = []) {
    const victim = pick(present.slice(0, -1));
    const death = pick(RESHARE_STEPS);
    victim.crashAfter(death);
    const reshareId = await agreeAll(present, request);
    await acceptAll(coming, reshareId);
    const all = [...present, ...coming];
    await waitFor(
      `all to be done after ${victim.name} died of ${death}`,
      async () => {
        if (!victim.isUp) await victim.start();
        const shown = await Promise.all(
          all.map((node) => reshareViewOn(node, reshareId).catch(ignoreCodes(...(node === victim ? NODE_DOWN : [])))),
        );
        return shown.every((each) => each?.stage === 'done' && each.erased.length >= all.length);
      },
      3 * MINUTE,
    );
    victim.crashAfter(null);
    members = all;
  }

  const steps = {
    'all get new keys': () => reshare(members, { reason: 'routine' }),
    'one comes': async () => {
      const { nodes, cards } = await startNewcomers(federation.world, [`Newcomer ${String(drawn)}`]);
      await reshare(members, { reason: 'more-guardians', joining: cards }, nodes);
    },
    'one dies for good, and another comes': async () => {
      const dead = pick(members);
      const { index } = (await dead.get('/admin/v1/federation')).config.guardians.find(
        (each: { self: boolean }) => each.self,
      );
      await dead.kill9();
      const { nodes, cards } = await startNewcomers(federation.world, [`Newcomer ${String(drawn)}`]);
      const others = members.filter((node) => node !== dead);
      await reshare(others, { reason: 'loss', leaving: [index], joining: cards }, nodes);
    },
    'the power fails everywhere': async () => {
      await Promise.all(members.map((node) => node.kill9()));
      await Promise.all(members.map((node) => node.start()));
    },
    'one is restored from its share file': async () => {
      const node = pick(members);
      const restored = federation.world.path(`restored-${String(drawn)}`);
      await restoreElsewhere(node, restored);
      await node.kill9();
      await node.restoreData(restored);
      await node.start();
    },
  };
  const names = Object.keys(steps) as (keyof typeof steps)[];

  it.each(Array.from({ length: STEPS }, (_, at) => at + 1))(
    'keeps the backup healthy on every current guardian, step %d',
    async () => {
      // Large federations would only take longer.
      const name = pick(names.filter((each) => each !== 'one comes' || members.length < 6));
      await steps[name]();
      await Promise.all(members.map((node) => node.untilReady(MINUTE)));
      const [found] = (await checkUp(person.device)).backups;
      expect({ name, healthy: found?.healthy }).toEqual({ name, healthy: members.length });
    },
    5 * MINUTE,
  );

  it(
    'recovers the backup afterwards',
    async () => {
      const { device, claimId } = await claimAs(federation, person.identity, { device: person.device });
      await approveOn(members, { claimId }, person.identity);
      await untilReleasable({ device, claimId, words: [] });
      expect(textOf((await recover(device, { memorable: person.memorable, afterwards: 'nothing' })).secrets)).toBe(
        person.seed,
      );
    },
    2 * MINUTE,
  );
});
