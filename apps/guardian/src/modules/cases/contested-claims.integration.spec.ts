// @tier ci
import { afterEach, beforeEach, describe, expect, it } from '@jest/globals';
import { systemRng } from '@wardkeep/crypto/internal';
import { buildClaim, type BuiltClaim } from '@wardkeep/protocol/internal';
import { IDENTITY } from '../../testing/claimants.fixture.js';
import { buildRecoveryNode, type RecoveryNode } from '../../testing/claims-node.fixture.js';
import { describeOnBothEngines } from '../../testing/databases.js';
import { DAY, HEIR, heirsOn, INHERITANCE_POLICY } from '../../testing/heirs.fixture.js';

const MARRIED = { ...IDENTITY, surname: 'Berg' };

describeOnBothEngines('when another claim on the person was contested', (databases) => {
  let node: RecoveryNode;
  let backupId: string;
  beforeEach(async () => {
    node = await buildRecoveryNode(await databases.open());
    ({ backupId } = (await node.enrol('ada', undefined, { heirs: INHERITANCE_POLICY })).manifest.body.header);
  });
  afterEach(() => node.stop());

  async function unadmitted(identity = IDENTITY, more = {}): Promise<BuiltClaim> {
    const about = { config: node.config, identity, contact: '+41 44', now: (node.clock.time += 1000) };
    const built = await buildClaim({ ...about, heir: { identity: HEIR, ...more } }, systemRng);
    await node.claims.open({ claim: built.claim.text, parcels: [...built.parcels] });
    return built;
  }
  const open = {
    recovery(identity = IDENTITY) {
      node.clock.time += 1000;
      return node.openClaim(identity);
    },
    async inheritance(identity = IDENTITY, more = {}) {
      const built = await unadmitted(identity, more);
      await heirsOn(node).admitAs(2, built);
      await node.identityChecked(built.claim.id);
      return built;
    },
  };
  const ACTS = {
    veto: ({ claim }: BuiltClaim) => node.sayAs('ada', 'veto', { claimId: claim.id, backupId }),
    link: ({ claim }: BuiltClaim) => node.takeAs(2, 'pause', { claimId: claim.id, link: 'abcdefgh' }),
    operator: ({ claim }: BuiltClaim) => node.takeAs(2, 'pause', { claimId: claim.id }),
    rejection: ({ claim }: BuiltClaim) => node.voteAs(2, claim.id, 'reject'),
  };
  const withdraw = (built: BuiltClaim) =>
    node.statements.accept({ text: node.signAsClaimant(built, 'withdraw', { claimId: built.claim.id }) }, 'client');
  async function pass(days: number): Promise<void> {
    node.clock.time += days * DAY;
    await node.sweeper.sweep();
  }
  async function shownOn({ claim }: BuiltClaim): Promise<string[] | undefined> {
    const { contestedClaims } = await node.cases.get(claim.id);
    return contestedClaims?.map(({ status, acts }) => `${status}: ${acts.map(({ kind }) => kind).join()}`);
  }

  describe.each(['recovery', 'inheritance'] as const)('and that %s claim', (kind) => {
    it.each(['withdrawn', 'expired'])('is %s, new claims show each act, also after the erasure', async (status) => {
      for (const act of Object.values(ACTS)) {
        const built = await open[kind]();
        await act(built);
        if (status === 'withdrawn') await withdraw(built);
      }
      if (status === 'expired') await pass(400);
      const expected = Object.keys(ACTS).map((act) => `${status}: ${act}`);
      expect(await shownOn(await open[kind]())).toEqual(expected);
      await pass(91);
      expect(await node.count('claims', 'erased_at IS NOT NULL')).toBe(4);
      for (const next of [open.recovery, open.inheritance, unadmitted])
        expect(await shownOn(await next())).toEqual(expected);
    });
  });

  it('shows neither the claim itself, nor an uncontested one, nor those on another person', async () => {
    const approved = await open.recovery();
    await node.voteAs(2, approved.claim.id);
    await withdraw(approved);
    await ACTS.rejection(await open.recovery(MARRIED));
    await ACTS.rejection(await unadmitted(MARRIED));
    const own = await open.recovery();
    await ACTS.veto(own);
    expect(await shownOn(own)).toEqual([]);
  });

  it('shows a veto to a claim that was opened before the vetoed one', async () => {
    const [spare, tried] = [await open.recovery(), await open.recovery()];
    await ACTS.veto(tried);
    await withdraw(tried);
    expect(await shownOn(spare)).toEqual(['withdrawn: veto']);
  });

  it('shows a hold, and repeated pauses once, to the claim that continues it', async () => {
    const first = await open.inheritance();
    await ACTS.operator(first);
    node.clock.time += 1000;
    await ACTS.operator(first);
    await node.takeAs(2, 'hold', { claimId: first.claim.id, reason: 'she rang me' });
    const second = await open.inheritance(IDENTITY, { continues: first.claim.id });
    expect(await shownOn(second)).toEqual(['open: operator,hold']);
  });

  it('names who rejected a claim that was never admitted, and why', async () => {
    const first = await unadmitted();
    const reason = { kind: 'not-convinced', text: 'forged certificate' };
    const vote = { claimId: first.claim.id, configId: node.config.id, decision: 'reject', documents: [], reason };
    await node.takeAs(2, 'vote', vote);
    await withdraw(first);
    const act = { kind: 'rejection', name: node.config.guardians[1]!.name, knownAt: node.clock.time, reason };
    const { contestedClaims } = await node.cases.get((await unadmitted()).claim.id);
    expect(contestedClaims).toMatchObject([{ claimId: first.claim.id, acts: [act] }]);
  });

  it('compares every name that heirs give for the deceased', async () => {
    const otherNames = [IDENTITY];
    await ACTS.rejection(await open.inheritance(MARRIED, { otherNames }));
    const next = await open.inheritance({ ...IDENTITY, surname: 'Decoy' }, { otherNames });
    expect(await shownOn(next)).toEqual(['open: rejection']);
  });

  it('follows an owner who has renewed her backup under another name', async () => {
    const first = await open.recovery();
    await ACTS.link(first);
    await withdraw(first);
    await node.enrol('ada', undefined, { lookup: MARRIED, backupVersion: 2, number: 2 });
    expect(await shownOn(await open.recovery(MARRIED))).toEqual(['withdrawn: link']);
  });

  it('keeps the veto among 120 other contested claims', async () => {
    for (let at = 0; at <= 120; at += 1) {
      // Withdrawn claims fill the node's quota until they would have expired.
      node.clock.time += 10 * DAY;
      const built = await node.buildClaim();
      await node.statements.accept({ text: built.claim.text, parcels: [...built.parcels] }, 'client');
      await node.identityChecked(built.claim.id);
      await ACTS[at === 60 ? 'veto' : 'link'](built);
      await withdraw(built);
    }
    const shown = await shownOn(await open.recovery());
    expect([shown?.length, shown?.[60]]).toEqual([121, 'withdrawn: veto']);
  });
});
