import { beforeAll, beforeEach, describe, expect, it } from '@jest/globals';
import { cryptoReady, SecretBytes, utf8 } from '@wardkeep/crypto/internal';
import { parseEnvelope, parseEnvelopeOf, type BackupId } from '@wardkeep/protocol/internal';
import {
  buildFederation,
  drop,
  inMemoryNodes,
  sampleStatements,
  type Fault,
  type InMemoryNodes,
  type TestFederation,
} from '@wardkeep/testing';
import { checkUp } from '../check-up/check-up.js';
import {
  ClaimOpenError,
  memoryStore,
  readState,
  systemClock,
  type ClientContext,
  type DeviceStore,
} from '../core/index.js';
import { deviceOverview } from '../device/views.js';
import { deviceOf } from '../federation/epoch-transition.fixture.js';
import { checkWallets } from '../wallet/check-wallets.js';
import { answerRelease, confirmOwnClaim } from './answers.js';
import { commitRenewal } from './changes/commit-renewal.js';
import { checkInForOwner } from './check-in-for-owner.js';
import { checkIn } from './check-in.js';
import { enrol } from './enrol.js';
import { enrolledOwner } from './enrolled-owner.fixture.js';
import { finishEnrolments } from './finish-enrolments.js';
import { resumeEnrolment } from './resume-enrolment.js';
import { veto } from './veto.js';

const ANNA = { surname: 'Müller', givenNames: 'Anna', dateOfBirth: '1980-02-03' };
let federation: TestFederation;
let nodes: InMemoryNodes;
let store: DeviceStore;
let backupId: BackupId;
let sample: string;
/** What guardians list in a check-up, each entry with the number of guardians that do. */
let listed: { claim: string; status: string; by: number }[];

beforeAll(async () => {
  await cryptoReady();
  federation = buildFederation({ guardians: 4 });
  sample = sampleStatements(federation).claim.text;
});
beforeEach(async () => {
  nodes = inMemoryNodes(federation);
  const owner = await enrolledOwner(federation, nodes);
  [store, backupId, listed] = [memoryStore(owner.enrolled), owner.backupId, []];
  for (const [at, [url, script]] of [...nodes.transport.nodes].entries()) {
    const respond = script.checkUp as (body: unknown) => object;
    const claims = () =>
      listed
        .filter(({ by }) => at < by)
        .map(({ claim, status }) => ({ claim, status, backupId, openedAt: 1, approvals: 1, releasableAt: null }));
    nodes.transport.nodes.set(url, { ...script, checkUp: (body: unknown) => ({ ...respond(body), claims: claims() }) });
  }
});

/** Owners only parse claims, so the signature need not fit. */
function list(kind: 'recovery' | 'inheritance', { by = 4, status = 'waiting' } = {}): string {
  const claim = sample
    .replace(/"kind":"\w+"/, `"kind":"${kind}"`)
    .replace(/"issuedAt":\d+/, `"issuedAt":${listed.length + 1}`);
  listed.push({ claim, status, by });
  return parseEnvelopeOf(claim, 'claim').id;
}

const device = (...faults: Fault[]): ClientContext => deviceOf(store, nodes.transport, ...faults);
const down = (count: number, path = ''): Fault =>
  drop(
    (request) =>
      request.path.includes(path) && federation.guardians.slice(-count).some(({ url }) => request.url.startsWith(url)),
  );
const request = (identity = ANNA) => ({
  identity,
  memorable: 'third oven',
  secrets: [{ label: 'note', kind: 'note', bytes: SecretBytes.from(utf8('a new secret')) }],
});
const renew = (context = device(), identity = ANNA) => commitRenewal(context, { ...request(identity), backupId });
const sentTypes = () =>
  [...new Set([...nodes.guardians.values()].flatMap(({ carried }) => carried))].map(
    (text) => parseEnvelope(text).body.type,
  );

describe('when a claim of her death is open', () => {
  it.each([
    ['a check-in', () => checkIn(device(), backupId)],
    ['a check-in for all her items', () => checkInForOwner(device(), [backupId])],
    ['a renewal', () => renew()],
    ['a change of name', () => renew(device(), { ...ANNA, surname: 'Keller' })],
    ['another backup', () => enrol(device(), request())],
  ])('holds up %s until she vetoes, and sends nothing before', async (_, operation: () => Promise<unknown>) => {
    const claimId = list('inheritance');
    await confirmOwnClaim(device(), claimId);
    await expect(operation()).rejects.toMatchObject({
      code: 'CLAIM_OPEN',
      claims: [{ claimId, kind: 'inheritance', backupIds: [backupId], label: 'wallet' }],
    });
    expect([sentTypes(), (await readState({ store })).enrolments]).toEqual([[], []]);
    await veto(device(), { claimId, backupId });
    await operation();
    expect(sentTypes().filter((type) => type === 'veto')).toHaveLength(1);
  });

  it('lets a widower who shares the device save under his own name', async () => {
    list('inheritance');
    expect(await enrol(device(), request({ ...ANNA, givenNames: 'Hugo' }))).toMatchObject({ backupVersion: 1 });
  });

  it('sends no check-in while too few guardians can tell', async () => {
    list('inheritance');
    await expect(checkIn(device(down(2)), backupId)).rejects.toThrowCode('TOO_FEW_GUARDIANS');
    expect(sentTypes()).toEqual([]);
  });

  it('signs no commit if guardians take the parts but list no claims', async () => {
    list('inheritance');
    await expect(renew(device(down(2, 'check-up')))).rejects.toThrowCode('TOO_FEW_GUARDIANS');
    expect((await readState({ store })).enrolments).toMatchObject([{ commit: null }]);
  });

  it('finishes a waiting renewal neither then nor by itself afterwards', async () => {
    await expect(renew(device(down(1)))).rejects.toThrowCode('TOO_FEW_GUARDIANS');
    list('inheritance');
    expect(await finishEnrolments(device())).toMatchObject([{ status: 'needs-owner', code: 'CLAIM_OPEN' }]);
    await expect(resumeEnrolment(device())).rejects.toThrow(ClaimOpenError);
    listed = [];
    expect(await finishEnrolments(device())).toMatchObject([{ status: 'needs-owner' }]);
  });

  it('does not save on a veto that too few guardians have', async () => {
    const claimId = list('inheritance');
    await expect(veto(device(down(2)), { claimId, backupId })).rejects.toThrowCode('TOO_FEW_GUARDIANS');
    await expect(renew(device(down(2, 'statements')))).rejects.toThrowCode('TOO_FEW_GUARDIANS');
    expect((await readState({ store })).backups).toMatchObject([{ backupVersion: 1 }]);
  });
});

describe('when a recovery from another device is open', () => {
  it('lets her check in, and save once she calls it hers', async () => {
    const claimId = list('recovery');
    await checkIn(device(), backupId);
    await expect(renew()).rejects.toThrowCode('CLAIM_OPEN');
    await confirmOwnClaim(device(), claimId);
    await renew();
    expect(sentTypes()).toEqual(['check-in']);
  });

  it("does not hold up a recovery's own renewal", async () => {
    list('recovery');
    expect(await commitRenewal(device(), { ...request(), backupId }, 'stored')).toMatchObject({ backupVersion: 2 });
  });
});

describe('when someone tries to lock her out of saving', () => {
  it('ignores a claim that one guardian lists, but not one that two do', async () => {
    list('inheritance', { by: 1 });
    await renew();
    list('inheritance', { by: 2 });
    await expect(renew()).rejects.toThrowCode('CLAIM_OPEN');
  });

  it.each([
    ['lets the next try pass', 0, 'sent'],
    ['asks about it after a quarter of an hour', 16, 'CLAIM_OPEN'],
  ])('%s if a claim was opened since the question', async (_, minutes, expected) => {
    const claimId = list('inheritance');
    const earlier = { ...device(), clock: { ...systemClock, now: () => Date.now() - minutes * 60_000 } };
    await expect(checkIn(earlier, backupId)).rejects.toThrowCode('CLAIM_OPEN');
    list('inheritance');
    await veto(device(), { claimId, backupId });
    const outcome = await renew().then(
      () => 'sent',
      (error: ClaimOpenError) => error.code,
    );
    expect(outcome).toBe(expected);
    await expect(renew()).rejects.toThrowCode('CLAIM_OPEN');
  });
});

describe('when someone else has opened her backup', () => {
  const warnings = async () => (await checkWallets(device(), [])).filter(({ type }) => type === 'released').length;

  it.each(['recovery', 'inheritance'] as const)('warns of a release to a %s until she answers it', async (kind) => {
    await renew();
    list(kind, { status: 'released' });
    expect(await warnings()).toBe(1);
    await renew();
    listed = [];
    expect(await warnings()).toBe(1);
    expect((await deviceOverview(device())).exposures).toMatchObject([{ backupId, kind }]);
    list(kind, { status: 'released' });
    await answerRelease(device(), backupId, 'moved');
    expect(await warnings()).toBe(0);
    list(kind, { status: 'released' });
    expect(await warnings()).toBe(1);
  });

  it('does not warn on the word of t − 1 guardians, or of a recovery that she has called hers', async () => {
    list('recovery', { status: 'released', by: federation.config.size.recoverThreshold - 1 });
    await confirmOwnClaim(device(), list('recovery', { status: 'released' }));
    expect(await warnings()).toBe(0);
    await expect(answerRelease(device(), backupId, 'mine')).rejects.toThrowCode('INPUT_INVALID');
  });
});

describe('when too few guardians confirm a veto', () => {
  it('is pending until a check-up has delivered the same statement to q of them', async () => {
    const claimId = list('recovery');
    await expect(veto(device(down(2)), { claimId, backupId })).rejects.toThrowCode('TOO_FEW_GUARDIANS');
    expect(await checkWallets(device(down(2)), [])).toContainEqual(
      expect.objectContaining({ type: 'veto-pending', claimId }),
    );
    await checkUp(device(down(1)));
    expect([(await deviceOverview(device())).pendingActs, sentTypes()]).toEqual([[], ['veto']]);
  });
});
