// @tier full
import { afterEach, beforeEach, describe, expect, it, jest } from '@jest/globals';
import { doubtsAboutDate, overrideRequest } from '@wardkeep/operator';
import {
  type BuiltClaim,
  backupIdField,
  digestField,
  signingKeyField,
  type SealedBackup,
} from '@wardkeep/protocol/internal';
import { IDENTITY, keyOf, OPERATOR, START, textOf } from '../../testing/claimants.fixture.js';
import { buildRecoveryNode, type RecoveryNode } from '../../testing/claims-node.fixture.js';
import { describeOnBothEngines } from '../../testing/databases.js';
import { APPROVE, DAY, DEATH, HEIR, heirsOn, INHERITANCE_POLICY, NOTARY } from '../../testing/heirs.fixture.js';
import { DismissalService } from '../claims/pause/dismissal.service.js';
import { ClaimSettlementService } from '../claims/status/claim-settlement.service.js';
import { OverrideRevocationService } from '../claims/voting/override-revocation.service.js';
import { heirsProgressOf } from '../inheritance/claim-progress.js';
import { FederationService } from '../membership/federation.service.js';
import { CaseTasksService } from './case-tasks.service.js';
import { KeyHistoryService } from './key-history.service.js';
import { KeyQuestionsService } from './key-questions.service.js';
import { CheckUpClaimsService } from '../claims/status/check-up-claims.service.js';

const MET = { identity: IDENTITY, method: 'in-person' as const, documents: ['passport'] };
const THIEF = { surname: 'Crook', givenNames: 'Tom', dateOfBirth: '1970-01-02' };
const [NAMED, STOLEN, MISUSED] = [START + DAY, START + 50 * DAY, START + 51 * DAY];
const ownerKey = textOf(keyOf('ada'));
const leftTo = (digest: typeof NOTARY, identity: typeof HEIR) => ({
  heirs: { ...INHERITANCE_POLICY, executors: [{ digest }] },
  plan: { executors: [{ digest, nonce: digest, identity, contact: '', mail: null, language: 'en' }] },
});

describeOnBothEngines('a case about a stolen key', (databases) => {
  let node: RecoveryNode;
  let sealed: SealedBackup;
  let built: BuiltClaim;
  let backupId: string;
  beforeEach(async () => {
    node = await buildRecoveryNode(await databases.open());
    const versions = [
      [NAMED, leftTo(NOTARY, HEIR)],
      [NAMED + DAY, leftTo(NOTARY, HEIR)],
      [MISUSED, leftTo(digestField.parse(textOf(keyOf('thief'))), THIEF)],
    ] as const;
    for (const [at, [time, conditions]] of versions.entries()) {
      node.clock.time = time;
      sealed = await node.enrol('ada', undefined, { ...conditions, number: at + 1, backupVersion: at + 1 });
    }
    ({ backupId } = sealed.manifest.body.header);
    node.clock.time += DAY;
    built = await node.openClaim();
    await node.sayAs('ada', 'veto', { backupId, claimId: built.claim.id });
  });
  afterEach(() => node.stop());

  const shown = ({ claim } = built) => node.cases.get(claim.id);
  const history = ({ claim } = built) => node.get(KeyHistoryService).get(claim.id, ownerKey);
  const waiting = async () => (await node.get(CaseTasksService).listWaiting()).map(({ kind }) => kind);
  const signAs = (index: number, since: number, { claim } = built) => {
    node.clock.time += 1;
    return node.takeAs(index, 'dated-override', { claimId: claim.id, backupId, ownerKey, since });
  };
  const revokeAs = (index: number, later = {}) => {
    node.clock.time += 1;
    return node.takeAs(index, 'override-revocation', { claimId: built.claim.id, ownerKey, ...later });
  };
  const sign = (fields: object, { claim } = built) =>
    node.overrides.override(claim.id, overrideRequest.parse({ backupId, ...MET, ...fields }), OPERATOR);
  const revoke = (later = {}) => node.get(OverrideRevocationService).revoke(built.claim.id, later, OPERATOR);
  async function approve(): Promise<void> {
    await node.approve(built.claim.id, 0);
    await node.votes.vote(built.claim.id, { decision: 'approve', ...MET }, OPERATOR);
  }
  async function overrideByOthers(): Promise<void> {
    await approve();
    for (const [at, index] of node.quorum.entries()) await signAs(index, STOLEN - at);
  }

  it('lists the acts of the key after one approval, and whom they name after q', async () => {
    await node.enrol('namesake');
    expect((await history()).acts).toEqual([]);
    for (const index of node.fewer) await node.voteAs(index, built.claim.id);
    expect((await history()).acts.map(({ conditions }) => conditions)).toEqual([null, null, null, null]);
    await node.voteAs(node.quorum[0]!, built.claim.id);
    expect((await history()).acts).toMatchObject([
      { kind: 'enrolment', at: NAMED, conditions: { named: [expect.stringContaining('BRUNO')] } },
      { kind: 'renewal' },
      { kind: 'renewal', at: MISUSED, conditions: { named: [expect.stringContaining('CROOK')] } },
      { kind: 'veto', at: MISUSED + DAY },
    ]);
  });

  it.each([
    ['this guardian has', () => sign({ since: STOLEN })],
    ['a quorum has', () => signAs(node.quorum.at(-1)!, STOLEN)],
  ])('shows beside another key’s date which conditions are void, once %s signed for this key', async (_, answer) => {
    const voided = async () =>
      (await node.get(KeyHistoryService).get(built.claim.id, textOf(keyOf('second')))).otherKeys.map(
        ({ isVoid }) => isVoid,
      );
    await approve();
    for (const index of node.quorum.slice(0, -1)) await signAs(index, STOLEN);
    expect(await voided()).toEqual([false, false, false]);
    await answer();
    expect(await voided()).toEqual([false, false, true]);
  });

  it('marks a renaming, and shows the heirs that the key named under the new name, but no contact', async () => {
    for (const number of [4, 5]) {
      node.clock.time += DAY;
      await node.enrol('ada', undefined, {
        ...leftTo(NOTARY, HEIR),
        plan: { ...leftTo(NOTARY, HEIR).plan, owner: { contact: '', mail: 'new-name@example.org', language: 'en' } },
        number,
        backupVersion: number,
        lookup: 'new name',
      });
    }
    await approve();
    const acts = (await history()).acts.slice(4);
    expect(acts).toMatchObject(
      ['renaming', 'renewal'].map((kind) => ({
        kind,
        conditions: { named: [expect.stringContaining('BRUNO')], contact: null },
      })),
    );
    expect(doubtsAboutDate(acts, STOLEN)).toEqual([]);
    expect(doubtsAboutDate(acts, node.clock.now())).toContain('renamingStands');
  });

  it('asks about a colleague’s override of a backup that is too long deleted to be claimed', async () => {
    await node.sayAs('ada', 'deletion', { backupId, nonce: NOTARY });
    node.clock.time += 40 * DAY;
    built = await node.openClaim();
    await approve();
    await signAs(node.quorum[0]!, STOLEN);
    expect((await shown()).backups.at(-1)?.unclaimable).toBe('deleted');
    expect((await shown()).progress?.tasks).toEqual([{ kind: 'override', backupIds: [backupId] }]);
  });

  it('offers heirs exactly the earliest date that it signs', async () => {
    const heirs = heirsOn(node);
    const claim = await heirs.claim();
    await heirs.certify(claim);
    await node.votes.vote(claim.claim.id, APPROVE, OPERATOR);
    const since = Date.parse(`${DEATH.date}T00:00+14:00`);
    expect(await history(claim)).toMatchObject({ diedOn: DEATH.date, earliestSince: since });
    await expect(sign({ identity: HEIR, since: since - 1 }, claim)).rejects.toMatchObject({ code: 'SINCE_INVALID' });
    await sign({ identity: HEIR, since }, claim);
  });

  describe('when the key replaced the heir, and the new one claims', () => {
    const thief = digestField.parse(textOf(keyOf('thief')));
    async function claimAfterDeathOn(diedAt: number) {
      const heirs = heirsOn(node);
      const claim = await heirs.claim(THIEF);
      const date = new Date(diedAt).toISOString().slice(0, 10);
      for (const index of node.quorum) await heirs.approveAs(index, claim, { date });
      await node.identityChecked(claim.claim.id);
      const backups = [{ backupId, persons: [{ personId: claim.claim.id, executorDigest: thief }] }];
      for (const index of node.quorum) await heirs.matchAs(index, claim, [sealed], { backups });
      const progress = heirsProgressOf(await node.standing.get(node.db, claim.claim.id), node.clock.now());
      return { ofGuardian: (await shown(claim)).backups.at(-1)!.heirs!, ofClaimant: progress.backups[0] };
    }

    it('says when to claim again if that was before the death', async () => {
      const { ofGuardian, ofClaimant } = await claimAfterDeathOn(MISUSED);
      expect(ofGuardian.named).toMatchObject([{ change: 'added' }, { change: 'removed' }]);
      expect(ofClaimant).toMatchObject({ missing: 'EXECUTOR_NOT_NAMED', claimAgainAt: MISUSED + 30 * DAY });
    });

    it('promises no later claim if that was after the death', async () => {
      const { ofGuardian, ofClaimant } = await claimAfterDeathOn(MISUSED - 5 * DAY);
      expect(ofGuardian.named.map((each) => [each.digest, each.isSuspect, each.suspectChange, each.change])).toEqual([
        [thief, true, 'added', undefined],
        [NOTARY, undefined, 'removed', undefined],
      ]);
      expect(ofGuardian.change).toBeUndefined();
      expect(ofClaimant).toMatchObject({ missing: 'EXECUTOR_NOT_NAMED' });
      expect(ofClaimant).not.toHaveProperty('claimAgainAt');
    });
  });

  it('offers to revoke an undated override', async () => {
    await approve();
    for (const index of node.quorum)
      await node.takeAs(index, 'override', { claimId: built.claim.id, backupId, ownerKey });
    const standing = { since: null, isOldRule: true };
    expect((await shown()).overriddenKeys).toMatchObject([{ standing, mayRevoke: true }]);
  });

  it('asks a guardian who gave no date again once a colleague has signed one', async () => {
    await approve();
    const undated = await node.get(FederationService).sign('override', {
      claimId: built.claim.id,
      backupId: backupIdField.parse(backupId),
      ownerKey: signingKeyField.parse(ownerKey),
    });
    await node.statements.publish(undated);
    expect(await waiting()).toEqual([]);
    await signAs(node.quorum[0]!, STOLEN);
    expect(await waiting()).toEqual(['override']);
    await sign({ since: STOLEN + 1 });
    expect(await waiting()).toEqual([]);
    expect((await shown()).overriddenKeys).toMatchObject([
      { standing: null, signatures: [{ since: STOLEN + 1 }, { since: STOLEN }] },
    ]);
  });

  it.each([
    ['it has signed one', () => sign({ since: NAMED, ownerKey })],
    [
      'a quorum has',
      async () => {
        for (const index of node.fewer) await signAs(index, NAMED + index);
      },
    ],
  ])('asks about a colleague’s date that voids more, until %s', async (_, answer) => {
    await overrideByOthers();
    expect(await waiting()).toEqual([]);
    await signAs(node.quorum[0]!, NAMED);
    expect(await waiting()).toEqual(['override']);
    await answer();
    expect(await waiting()).toEqual([]);
  });

  it('leads from a question about a second key to an override of that key on each item', async () => {
    const secondKey = textOf(keyOf('namesake'));
    const other = (await node.enrol('namesake')).manifest.body.header.backupId;
    await overrideByOthers();
    const question = {
      ...{ id: built.claim.id, kind: 'dispute' as const, claimId: built.claim.id, since: STOLEN, occasion: '' },
      ...{ ownerKey: secondKey, backupIds: [other, backupId], proposesAdoption: false, isDismissed: false },
    } as const;
    jest.spyOn(node.get(KeyQuestionsService), 'list').mockResolvedValue([question]);
    const first = { ownerKey: secondKey, backupIds: [other] };
    expect((await shown()).keyQuestions).toMatchObject([{ isOpen: true, toOverride: first }]);
    await sign({ backupId: other, ownerKey: secondKey, since: STOLEN });
    expect((await shown()).keyQuestions).toMatchObject([
      { isOpen: true, backupIds: [backupId, other], toOverride: { ownerKey: secondKey, backupIds: [backupId, other] } },
    ]);
  });

  async function expireUnused(): Promise<void> {
    await overrideByOthers();
    node.clock.time += 400 * DAY;
    await node.db.write((tx) => node.get(ClaimSettlementService).settle(tx, built.claim.id));
  }
  async function keepReport(): Promise<void> {
    const ids = (await shown()).keyQuestions!.map(({ id }) => id);
    await node.get(DismissalService).dismiss(built.claim.id, ids, ids, OPERATOR);
  }

  it.each([
    ['revokes', revoke],
    ['keeps', keepReport],
  ])('asks about the report of a claim that opened nothing, until this guardian %s it', async (_, answer) => {
    await expireUnused();
    expect((await shown()).keyQuestions).toMatchObject([{ kind: 'unused-report', ownerKey, since: STOLEN }]);
    expect(await waiting()).toEqual(['question']);
    await answer();
    expect(await waiting()).toEqual([]);
    expect((await shown()).overriddenKeys).toMatchObject([{ standing: { since: STOLEN } }]);
  });

  describe('after its claim has expired', () => {
    beforeEach(async () => {
      await expireUnused();
      await keepReport();
    });

    it('asks about a revocation until this guardian signs, and shows the override until q have', async () => {
      expect(await waiting()).toEqual([]);
      for (const index of node.fewer) await revokeAs(index);
      expect((await node.cases.list({ status: 'todo', limit: 9 })).cases).toMatchObject([
        { status: 'expired', progress: { tasks: [{ kind: 'revoke-override', backupIds: [backupId] }] } },
      ]);
      expect((await shown()).overriddenKeys).toMatchObject([{ standing: { since: STOLEN }, toOverride: null }]);
      await revoke();
      expect(await waiting()).toEqual([]);
      expect((await shown()).overriddenKeys).toMatchObject([{ standing: null, isEnded: true, mayRevoke: false }]);
    });

    it('stops asking about a lone request after 30 days, and still shows it', async () => {
      await revokeAs(node.quorum[0]!);
      node.clock.time += 30 * DAY - 1;
      expect(await waiting()).toEqual(['revoke-override']);
      node.clock.time += 1;
      expect(await waiting()).toEqual([]);
      expect((await shown()).overriddenKeys).toMatchObject([{ tasks: [], revocations: [{ since: null }] }]);
    });

    it('asks nothing more once q have moved the date, each to another instant', async () => {
      for (const index of node.fewer) await revokeAs(index, { since: MISUSED + index });
      expect(await waiting()).toEqual(['revoke-override']);
      await revoke({ since: MISUSED });
      expect(await waiting()).toEqual([]);
      expect((await shown()).overriddenKeys).toMatchObject([{ standing: { since: MISUSED }, revocations: [] }]);
    });

    it('asks a guardian who wants a later date about a full revocation', async () => {
      await revoke({ since: MISUSED });
      expect(await waiting()).toEqual([]);
      await revokeAs(node.quorum[0]!);
      expect(await waiting()).toEqual(['revoke-override']);
    });

    it('counts only the requests of current guardians', async () => {
      await revokeAs(node.quorum[0]!);
      await node.moveOn(sealed);
      expect((await shown()).overriddenKeys).toMatchObject([{ mayRevoke: true, revocations: [] }]);
      await revokeAs(node.others.at(-1)!);
      expect(await waiting()).toEqual(['revoke-override']);
    });

    async function claimAsHeir(): Promise<BuiltClaim> {
      const heirs = heirsOn(node);
      const [claim, date] = [await heirs.claim(), new Date(node.clock.now()).toISOString().slice(0, 10)];
      for (const index of node.quorum) await heirs.approveAs(index, claim, { date });
      await node.identityChecked(claim.claim.id);
      await node.votes.vote(claim.claim.id, { ...APPROVE, death: { ...DEATH, date } }, OPERATOR);
      return claim;
    }

    it('shows heirs’ guardians when each beneficiary was named, and with which key', async () => {
      const named = (await shown(await claimAsHeir())).backups.at(-1)?.heirs?.named ?? [];
      expect(named.map(({ identity, namedAt, isSuspect }) => [identity?.surname, namedAt, isSuspect])).toEqual([
        [THIEF.surname, MISUSED, true],
        [HEIR.surname, NAMED, undefined],
      ]);
    });

    it('asks an heirs’ approver to adopt it, until she has signed', async () => {
      const claim = await claimAsHeir();
      expect(await waiting()).toContain('question');
      expect((await shown(claim)).keyQuestions).toMatchObject([{ isOpen: true }]);
      await sign({ identity: HEIR, adopts: built.claim.id }, claim);
      expect(await waiting()).not.toContain('question');
      expect((await shown(claim)).keyQuestions).toMatchObject([{ isOpen: false, isDismissed: false }]);
    });

    it('keeps her alarm on for heirs whom only the thief’s version stops', async () => {
      const { claim } = await claimAsHeir();
      const { backups } = await node.standing.get(node.db, claim.id);
      const { claims } = await node.get(CheckUpClaimsService).findOn(backups.map(({ row }) => row));
      expect(backups.map(({ state }) => state.status)).toContain('vetoed');
      expect(claims.find((each) => each.claim === claim.text)).toMatchObject({ status: 'waiting', releasableAt: null });
    });

    it('asks nobody to adopt a date after which the key did nothing', async () => {
      for (const index of node.quorum) await revokeAs(index, { since: MISUSED + 2 * DAY });
      expect((await shown(await claimAsHeir())).otherOverrides).toMatchObject([{ isAdoptable: true }]);
      expect((await waiting()).filter((kind) => kind === 'question' || kind === 'override')).toEqual([]);
    });

    it.each([null, MISUSED])('corrects the heirs’ copy together with it, to the date %s', async (since) => {
      const [adopting, own] = [await claimAsHeir(), await claimAsHeir()];
      for (const index of node.quorum) {
        await signAs(index, STOLEN, adopting);
        await signAs(index, node.clock.now() - 1000, own);
      }
      await revoke(since === null ? {} : { since });
      expect((await shown(adopting)).overriddenKeys).toMatchObject([{ revocations: [{ since }] }]);
      expect((await shown(own)).overriddenKeys).toMatchObject([{ revocations: [] }]);
    });

    it('offers heirs’ guardians its date until q have adopted it', async () => {
      const claim = await claimAsHeir();
      const other = { claimId: built.claim.id, since: STOLEN, backupIds: [backupId] };
      expect((await shown(claim)).otherOverrides).toMatchObject([{ ...other, toOverride: { ownerKey } }]);
      for (const index of node.fewer) await signAs(index, STOLEN, claim);
      expect(await waiting()).toContain('override');
      await sign({ identity: HEIR, adopts: built.claim.id }, claim);
      expect(await shown(claim)).toMatchObject({
        overriddenKeys: [{ standing: { since: STOLEN } }],
        otherOverrides: [{ ...other, isAdoptable: false, toOverride: null }],
      });
    });
  });
});
