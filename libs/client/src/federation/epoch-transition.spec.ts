// @tier ci
import { beforeAll, beforeEach, describe, expect, it } from '@jest/globals';
import { cryptoReady, fromUtf8, SecretBytes, utf8 } from '@wardkeep/crypto/internal';
import { parseEnvelopeOf, type SealedBackup } from '@wardkeep/protocol/internal';
import {
  buildFederation,
  drop,
  dropResponse,
  inMemoryNodes,
  problem,
  withBody,
  type Fault,
  type InMemoryNodes,
} from '@wardkeep/testing';
import { checkUp } from '../check-up/check-up.js';
import { forgetMove } from '../check-up/unseen-move.js';
import { deviceOverview } from '../device/views.js';
import { claimStatus } from '../claimant/claim-status.js';
import { memoryStore, readState, type ClientContext, type DeviceStore } from '../core/index.js';
import type { TooFewGuardiansError } from '../core/errors.js';
import { haveOtherKeys, isOtherKeysError } from '../core/other-keys.js';
import { enrol } from '../owner/enrol.js';
import { dropEnrolment } from '../owner/drop-enrolment.js';
import { resumeEnrolment } from '../owner/resume-enrolment.js';
import { join } from './join.js';
import { deviceOf, inviteTo, changeEpochAt } from './epoch-transition.fixture.js';
import { openClaim } from '../claimant/open-claim.js';
import { recover } from '../claimant/recover.js';
import {
  IDENTITY,
  MEMORABLE,
  releasingNodes,
  SECRET,
  sealFor,
  type ReleasingNodes,
} from '../claimant/recovery/releasing-nodes.fixture.js';
import { commitRenewal } from '../owner/changes/commit-renewal.js';

const federation = buildFederation({ guardians: 5 });
const NEW_GUARDIANS = [1, 3, 4, 5, 6, 7];
const onlyTwoReachable: Fault = (sent, next) =>
  [0, 2].some((at) => sent.url.startsWith(federation.guardians[at]!.url)) ? next(sent) : drop(sent.path)(sent, next);

describe('when a reshare happens during an enrolment', () => {
  let nodes: InMemoryNodes;
  let store: DeviceStore;
  beforeEach(async () => {
    nodes = inMemoryNodes(federation);
    store = memoryStore();
    await join(device(), inviteTo(federation));
  });
  const device = (...faults: readonly Fault[]): ClientContext => deviceOf(store, nodes.transport, ...faults);
  const request = () => ({
    identity: IDENTITY,
    memorable: MEMORABLE,
    secrets: [{ label: 'wallet', kind: 'bip39', bytes: SecretBytes.from(utf8(SECRET)) }],
  });

  it.each(['stage', 'commit'])('seals again for the new guardians if it precedes the %s', async (step) => {
    const moving = changeEpochAt(`/v1/enrolments/${step}`, () => nodes.move());
    const result = await enrol(device(moving), request());
    expect(result).toMatchObject({ backupVersion: 2, holders: NEW_GUARDIANS, missing: [] });
    const { backups, enrolments } = await readState({ store });
    expect([backups.length, enrolments.length]).toEqual([1, 0]);
    expect([...nodes.guardians.values()].every(({ committed }) => committed.size === 1)).toBe(true);
    expect(await checkUp(device())).toMatchObject({ moved: null, backups: [{ healthy: 6 }] });
  });

  it("enrols with the new guardians when given the old config's minReceipts", async () => {
    const moving = changeEpochAt('/v1/enrolments/stage', () => nodes.move());
    const fewest = federation.config.size.minReceipts;
    await expect(enrol(device(moving), { ...request(), minReceipts: fewest })).resolves.toMatchObject({
      holders: NEW_GUARDIANS,
    });
  });

  it('throws ENROLMENT_OUTDATED on resuming an uncommitted enrolment, which can then be dropped', async () => {
    await expect(enrol(device(drop('/v1/enrolments/commit')), request())).rejects.toThrowCode('TOO_FEW_GUARDIANS');
    await nodes.move();
    await expect(resumeEnrolment(device())).rejects.toThrowCode('ENROLMENT_OUTDATED', 'InputError');
    await dropEnrolment(device());
    expect((await readState({ store })).enrolments).toEqual([]);
  });

  it('completes an enrolment that the reshare carried over, if the commit responses were lost', async () => {
    await expect(enrol(device(dropResponse('/v1/enrolments/commit')), request())).rejects.toThrowCode(
      'TOO_FEW_GUARDIANS',
    );
    await nodes.move();
    expect(await resumeEnrolment(device())).toMatchObject({
      backupVersion: 1,
      holders: NEW_GUARDIANS,
      isUnderHeld: false,
    });
    expect(await checkUp(device())).toMatchObject({ moved: { from: 1, to: 2 }, backups: [{ healthy: 6 }] });
  });

  it("reports once in a check-up who left and joined, and verifies the new guardians' proofs", async () => {
    await enrol(device(), request());
    await nodes.move();
    const first = await checkUp(device());
    expect(first.moved).toEqual({ from: 1, to: 2, left: [2], joined: [6, 7] });
    expect(first.backups).toMatchObject([{ healthy: 6, isUnderHeld: false, isRecoverable: true }]);
    expect((await checkUp(device())).moved).toBeNull();
    const unseen = async () => (await deviceOverview(device())).federations[0]!;
    expect((await unseen()).moved).toEqual(first.moved);
    await forgetMove(device(), (await unseen()).federationId);
    expect((await unseen()).moved).toBeUndefined();
  });

  it('does not report a backup as healthy if no guardian shows a certified epoch part', async () => {
    await enrol(device(), request());
    await nodes.move();
    const hide: Fault = async (sent, next) => {
      const answer = await next(sent);
      return sent.path === '/v1/owner/check-up'
        ? withBody(answer, { ...(answer.body as object), statements: [] })
        : answer;
    };
    expect(await checkUp(device(hide))).toMatchObject({ moved: { to: 2 }, backups: [{ healthy: 0 }] });
    expect(await checkUp(device())).toMatchObject({ moved: { from: 1 }, backups: [{ healthy: 6 }] });
  });

  it('does not suspect other keys in a check-up if too few of the new guardians are reachable', async () => {
    await enrol(device(), request());
    await nodes.move();
    const { isHeard, outcomes } = await checkUp(device(onlyTwoReachable));
    expect([isHeard, haveOtherKeys(outcomes)]).toEqual([false, false]);
    expect(await checkUp(device())).toMatchObject({ isHeard: true, moved: { to: 2 } });
  });

  it('rotates with the new guardians', async () => {
    const { backupId } = await enrol(device(), request());
    await nodes.move();
    expect(await commitRenewal(device(), { ...request(), backupId })).toMatchObject({ holders: NEW_GUARDIANS });
  });
});

describe('when a reshare happens during a claim', () => {
  let backup: SealedBackup;
  let nodes: ReleasingNodes;
  let store: DeviceStore;
  beforeAll(async () => {
    await cryptoReady();
    backup = await sealFor(federation);
  });
  beforeEach(async () => {
    nodes = await releasingNodes(federation, backup);
    store = memoryStore();
    await join(device(), inviteTo(federation));
  });
  const device = (...faults: readonly Fault[]): ClientContext => deviceOf(store, nodes.transport, ...faults);
  const runRecover = (context: ClientContext, memorable = MEMORABLE) =>
    recover(context, { memorable, afterwards: 'nothing' });
  const attempts = async () => (await readState({ store })).claims[0]?.attempts ?? [];

  it('rebuilds the claim for the new guardians if the reshare precedes its submission', async () => {
    const { claimId } = await openClaim(device(changeEpochAt('/v1/claims', () => nodes.move())), {
      identity: IDENTITY,
    });
    const { claims } = await readState({ store });
    expect(claims.map((claim) => claim.claimId)).toEqual([claimId]);
    const body = parseEnvelopeOf(claims[0]!.claim, 'claim').body;
    expect(body.parcelDigests.map(({ index }) => index)).toEqual(NEW_GUARDIANS);
  });

  it('names the missing guardians in a status if too few of the new ones are reachable', async () => {
    await openClaim(device(), { identity: IDENTITY });
    await nodes.move();
    const error = await claimStatus(device(onlyTwoReachable)).catch((thrown: unknown) => thrown);
    expect(error).toMatchObject({ code: 'TOO_FEW_GUARDIANS', got: 2 });
    expect((error as TooFewGuardiansError).missing.toSorted((a, b) => a - b)).toEqual([4, 5, 6, 7]);
    expect(isOtherKeysError(error)).toBe(false);
  });

  it('recovers with the approvals from the old epoch', async () => {
    await openClaim(device(), { identity: IDENTITY });
    await nodes.move();
    const status = await claimStatus(device());
    expect(status).toMatchObject({ status: 'approved', approvals: [1, 2, 3], approvalsNeeded: 3, culprits: [] });
    const { secrets, culprits } = await runRecover(device());
    expect([fromUtf8(secrets[0]!.bytes.reveal()), culprits]).toEqual([SECRET, []]);
  });

  it.each(['/v1/claims/query', '/v1/attempts/ticket', '/v1/attempts/evaluate', '/v1/releases'])(
    'recovers with one guess if the reshare happens at %s',
    async (path) => {
      await openClaim(device(), { identity: IDENTITY });
      const { secrets, culprits } = await runRecover(device(changeEpochAt(path, () => nodes.move())));
      expect([fromUtf8(secrets[0]!.bytes.reveal()), culprits]).toEqual([SECRET, []]);
      expect(await attempts()).toMatchObject([{ attempt: 1, status: 'right' }]);
      expect(Math.max(...[...nodes.guardians.values()].map(({ counter }) => counter.last))).toBe(1);
    },
  );

  it('counts a wrong guess once, in whichever epoch it is found wrong', async () => {
    await openClaim(device(), { identity: IDENTITY });
    const moving = changeEpochAt('/v1/attempts/evaluate', () => nodes.move());
    await expect(runRecover(device(moving), 'the red boat')).rejects.toMatchObject({
      code: 'WRONG_MEMORABLE',
      guessesLeft: 9,
    });
    await expect(runRecover(device(), 'the red boat')).rejects.toMatchObject({
      code: 'WRONG_MEMORABLE',
      guessesLeft: 9,
    });
    expect(await attempts()).toMatchObject([{ attempt: 1, status: 'wrong' }]);
  });

  it('requests tickets for the same attempt number and α in the new epoch', async () => {
    await openClaim(device(), { identity: IDENTITY });
    await runRecover(device(changeEpochAt('/v1/attempts/evaluate', () => nodes.move())));
    const asked = nodes.transport.requests
      .filter(({ path }) => path === '/v1/attempts/ticket')
      .map(({ body }) => parseEnvelopeOf((body as { request: string }).request, 'attempt-request').body);
    expect(new Set(asked.map(({ configId }) => configId)).size).toBe(2);
    expect(new Set(asked.map(({ alphaDigest, attempt }) => `${alphaDigest}/${String(attempt)}`)).size).toBe(1);
  });

  it('ignores old-epoch commitments from a lagging node, and does not blame it', async () => {
    await openClaim(device(), { identity: IDENTITY });
    await nodes.move();
    nodes.corrupt(3, 'queryClaim', async (honest) => {
      const answer = (await honest()) as { backups: object[] };
      return { ...answer, backups: answer.backups.map((each) => ({ ...each, epochPart: backup.epochPart.text })) };
    });
    nodes.corrupt(4, 'ticket', () => problem(409, 'EPOCH_OVER'));
    const { secrets, culprits } = await runRecover(device());
    expect([secrets.length, culprits]).toEqual([1, []]);
  });

  it('installs the owner key with the new guardians', async () => {
    await openClaim(device(), { identity: IDENTITY });
    const moving = changeEpochAt('/v1/statements', () => nodes.move());
    const { ownership } = await recover(device(moving), { memorable: MEMORABLE, afterwards: 'install' });
    expect(ownership).toMatchObject({ status: 'installed' });
    expect(ownership.installed?.guardians.map(({ index }) => index)).toEqual(NEW_GUARDIANS);
  });
});
