// @tier ci
import { setTimeout as sleep } from 'node:timers/promises';
import { beforeAll, beforeEach, describe, expect, it } from '@jest/globals';
import { parseEnvelopeOf, toMembershipRecord, verificationWords, type StatementId } from '@wardkeep/protocol/internal';
import { EPOCHS, guardianAt, nextGeneration, problem, signAsGuardian } from '@wardkeep/testing';
import { claimStatus } from './claim-status.js';
import { changeState, memoryStore, readState, type DeviceStore } from '../core/index.js';
import { deviceOf } from '../federation/epoch-transition.fixture.js';
import { approvalOf, IDENTITY, releasingNodes, type ReleasingNodes } from './recovery/releasing-nodes.fixture.js';
import { storeBackup, openedClaim, type StoredBackup } from './opened-claim.fixture.js';

interface Answer {
  readonly votes: readonly string[];
  readonly backups: readonly object[];
}

/** Longer than a round waits for a guardian whom it does not need. */
const SLOW_MS = 600;
const vetoed = (fields: object) => ({ ...fields, status: 'vetoed' });

describe.each(EPOCHS)('when a claimant queries the claim status in %s', (_name, build) => {
  let kept: StoredBackup;
  let nodes: ReleasingNodes;
  let store: DeviceStore;
  let claimId: StatementId;
  beforeAll(async () => {
    kept = await storeBackup(build);
  });
  beforeEach(async () => {
    ({ nodes, store, claimId } = await openedClaim(kept));
  });
  const at = (place: number): number => kept.federation.guardians[place - 1]!.index;
  const ask = () => claimStatus(deviceOf(store, nodes.transport));
  const reason = { kind: 'papers-differ', text: 'The photo is of somebody else' };
  const rejectionOf = (index: number): string => {
    const fields = {
      claimId,
      configId: nodes.federation.config.id,
      decision: 'reject',
      documents: [],
      reason,
    };
    return signAsGuardian(nodes.federation, index, 'vote', fields as never).text;
  };
  /** Alters the responses of the guardians at these positions in the config. */
  const change = (places: readonly number[], alter: (answer: Answer) => object): void => {
    for (const place of places)
      nodes.corrupt(at(place), 'queryClaim', async (honest) => {
        const answer = (await honest()) as Answer;
        return { ...answer, ...alter(answer) };
      });
  };
  const backupsWith = (fields: object) => (answer: Answer) => ({
    backups: answer.backups.map((each) => ({ ...each, ...fields })),
  });

  it('does not wait out the timeout of a guardian whose address hangs', async () => {
    nodes.corrupt(at(1), 'queryClaim', () => new Promise(() => undefined));
    const device = deviceOf(store, nodes.transport);
    const clock = {
      ...device.clock,
      sleep: (ms: number, signal?: AbortSignal) => device.clock.sleep(ms / 100, signal),
    };
    const { guardians } = await claimStatus({ ...device, clock, patience: { ...device.patience, timeoutMs: 1e9 } });
    expect(guardians.find(({ index }) => index === at(1))).toMatchObject({ outcome: 'skipped' });
  });

  it.each([
    ['lift a doubt', [{ doubt: 'after-loss' }, {}, {}]],
    ['complete a dispute', [{}, { dispute: { endsAt: 1 } }, { dispute: { endsAt: 1 } }].map(vetoed)],
  ])('hears slow guardians who could %s', async (_, reports) => {
    for (const [place, fields] of reports.entries()) change([place + 1], backupsWith(fields));
    for (const place of [4, 5])
      nodes.corrupt(at(place), 'queryClaim', async (honest) => {
        await sleep(SLOW_MS);
        return honest();
      });
    const device = deviceOf(store, nodes.transport);
    const { guardians } = await claimStatus({ ...device, patience: { ...device.patience, spareMs: 0 } });
    expect(guardians.filter(({ outcome }) => outcome === 'ok').length).toBeGreaterThan(3);
  });

  it('accepts the vote and admission of a guardian that has since been restored', async () => {
    const { federation } = nodes;
    const admission = signAsGuardian(federation, at(1), 'admission', { claimId }).text;
    change([1, 2, 3, 4, 5], () => ({ admissions: [admission] }));
    const membership = toMembershipRecord(nextGeneration(federation, at(1)).membership);
    await changeState({ store }, (state) => ({
      ...state,
      federations: state.federations.map((each) => ({ ...each, membership })),
    }));
    expect(await ask()).toMatchObject({ status: 'approved', approvals: [1, 2, 3].map(at) });
  });

  it('reports the status, approvals and backups that guardians agree on', async () => {
    const report = await ask();
    expect(report).toMatchObject({
      claimId,
      words: verificationWords(claimId),
      sent: { identity: IDENTITY, contact: '', display: expect.stringContaining('ADA MARIA, 1984-02-29') },
      status: 'approved',
      approvals: [1, 2, 3].map(at),
      rejections: [],
      approvalsNeeded: 3,
      culprits: [],
    });
    expect(report.backups).toMatchObject([
      { manifestId: kept.backup.manifest.id, status: 'releasable', guessesLeft: 10 },
    ]);
  });

  it('counts valid votes from any response, and blames a guardian that relays a bad signature', async () => {
    change([1], ({ votes }) => ({ votes: [...votes, approvalOf(kept.federation, at(5), claimId)] }));
    change([2], ({ votes }) => ({ votes: votes.map((text) => text.replace('passport', 'passpart')) }));
    const { approvals, culprits } = await ask();
    expect(approvals).toEqual([1, 2, 3, 5].map(at));
    expect(culprits).toEqual([{ index: at(2), reason: 'SIGNATURE_INVALID' }]);
  });

  it('drops the approval of a guardian that later rejected', async () => {
    change([4], ({ votes }) => ({ votes: [...votes, rejectionOf(at(1))] }));
    const report = await ask();
    expect(report).toMatchObject({ approvals: [2, 3].map(at), rejections: [at(1)] });
    const of = report.decisions.filter(({ guardian }) => guardian === at(1));
    expect(of).toMatchObject([
      { decision: 'approve', reason: null },
      { decision: 'reject', reason },
    ]);
  });

  it('reports a pause once t guardians do', async () => {
    change([1, 2], () => ({ hasPause: true }));
    expect(await ask()).not.toHaveProperty('hasPause');
    change([3], () => ({ hasPause: true }));
    expect((await ask()).hasPause).toBe(true);
  });

  it('reports and stores the status that most guardians give', async () => {
    change([1, 2], () => ({ status: 'rejected' }));
    expect((await ask()).status).toBe('approved');
    change([3], () => ({ status: 'rejected' }));
    expect((await ask()).status).toBe('rejected');
    expect((await readState({ store })).claims).toMatchObject([{ claimId, status: 'rejected' }]);
  });

  it('reports a backup as releasable if q guardians do, and otherwise as vetoed if enough do to block it', async () => {
    change([1, 2], backupsWith({ status: 'vetoed' }));
    expect((await ask()).backups[0]?.status).toBe('releasable');
    change([3], backupsWith({ status: 'waiting', releasableAt: null }));
    expect((await ask()).backups[0]?.status).toBe('waiting');
    change([3], backupsWith({ status: 'vetoed' }));
    expect((await ask()).backups[0]?.status).toBe('vetoed');
  });

  it('omits a backup that fewer than t guardians list, and uses the median guess count', async () => {
    change([1, 2, 3], () => ({ backups: [] }));
    expect((await ask()).backups).toEqual([]);
    nodes = await releasingNodes(kept.federation, kept.backup);
    change([1, 2], backupsWith({ lastAttempt: 10 }));
    expect((await ask()).backups[0]?.guessesLeft).toBe(10);
  });

  it("throws NOT_CLAIMED without a claim, the guardians' common error, or TOO_FEW_GUARDIANS", async () => {
    await expect(claimStatus(deviceOf(memoryStore(), nodes.transport))).rejects.toThrowCode('NOT_CLAIMED');
    for (const place of [1, 2, 3, 4, 5]) nodes.corrupt(at(place), 'queryClaim', () => problem(404, 'CLAIM_NOT_FOUND'));
    await expect(ask()).rejects.toThrowCode('CLAIM_NOT_FOUND', 'RefusedError');
    nodes.transport.nodes.clear();
    await expect(ask()).rejects.toThrowCode('TOO_FEW_GUARDIANS');
  });

  it('counts votes from before a reshare in the new config only if their signers re-endorse them', async () => {
    // Two approve before the reshare, where three are needed. Two more approve after it, where four are needed.
    const old = kept.federation;
    await nodes.move();
    const now = nodes.federation;
    const before = [1, 3].map((place) => approvalOf(old, at(place), claimId));
    const joiners = now.guardians.slice(-2).map(({ index }) => index);
    const after = joiners.map((index) => approvalOf(now, index, claimId));
    const vouches = before.map((text) => {
      const { id: voteId, body } = parseEnvelopeOf(text, 'vote');
      return signAsGuardian(now, body.signer.index, 'vouch', { claimId, voteId }).text;
    });
    const show = (more: object): void => {
      for (const { index } of now.guardians)
        nodes.corrupt(guardianAt(now, index).index, 'queryClaim', async (honest) => ({
          ...((await honest()) as object),
          votes: [...before, ...after],
          ...more,
        }));
    };
    show({});
    expect(await ask()).toMatchObject({ approvals: joiners, approvalsNeeded: now.config.size.approvalThreshold });
    show({ vouches });
    const vouched = before.map((text) => parseEnvelopeOf(text, 'vote').body.signer.index);
    const staying = vouched.filter((index) => now.guardians.some((guardian) => guardian.index === index));
    expect((await ask()).approvals).toEqual([...staying, ...joiners].toSorted((a, b) => a - b));
  });
});
