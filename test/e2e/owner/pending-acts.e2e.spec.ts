// @tier full
/** Every signed act, cut off after 0, 1 and q − 1 of four guardians, and followed by a reload. */
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import * as client from '@wardkeep/client/internal';
import { fileStore } from '@wardkeep/client/node';
import { SecretBytes, utf8 } from '@wardkeep/crypto/internal';
import { EMPTY_PLAN, parseEnvelope } from '@wardkeep/protocol/internal';
import '@wardkeep/testing';
import { mkdtemp } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { RunningFederation, waitFor } from '../harness/index.js';
import * as people from '../support/claims/index.js';
import { mustSucceed, wardkeep, wardkeepText } from '../support/wardkeep.js';

type Device = client.ClientContext;

const ALL = [1, 2, 3, 4];
const REACHED = [0, 1, 2];
const STATEMENTS = '/v1/statements';
const NEW_MAIL = 'new@example.org';

let federation: RunningFederation;
beforeAll(async () => {
  federation = await RunningFederation.found({ inProcess: true, guardians: 4, policies: { recoveryDelaySeconds: 0 } });
});
afterAll(() => federation?.close());

/** The device with a connection on which requests to `path` arrive only at the first guardians. `sent` gets their bodies. */
function cutOff(device: Device, path: string, reached: number, sent: unknown[] = []): Device {
  const urls = ALL.slice(0, reached).map((index) => federation.at(index).url);
  const send: Device['transport']['send'] = (request) => {
    if (request.path !== path) return device.transport.send(request);
    sent.push(request.body);
    const arrives = urls.includes(new URL(request.url).origin);
    return arrives ? device.transport.send(request) : Promise.reject(new client.TransportError('failed'));
  };
  return { ...device, transport: { send }, patience: { ...device.patience, retries: 0 } };
}

/** Keeps only what a key file holds. */
async function reload(device: Device): Promise<Device> {
  const next = federation.device();
  await client.importState(next, await client.exportPlainState(device));
  return next;
}

const pendingOn = async (device: Device) => (await client.deviceOverview(device)).pendingActs;
const backupOn = async (device: Device) => (await client.deviceOverview(device)).backups[0]!;
const statementsIn = (bodies: readonly unknown[]): Set<string> =>
  new Set(
    (bodies as { claim?: string; statements?: (string | { text: string })[] }[])
      .flatMap(({ claim, statements = [] }) => claim ?? statements)
      .map((each) => parseEnvelope(typeof each === 'string' ? each : each.text).id),
  );

interface Prepared {
  readonly device: Device;
  readonly act: (device: Device) => Promise<unknown>;
  /** Whether the device shows the act's effect. */
  readonly isShown: (device: Device) => Promise<boolean>;
}

async function asOwner(
  act: (device: Device, person: people.Person) => Promise<unknown>,
  isShown: Prepared['isShown'],
): Promise<Prepared & { readonly person: people.Person }> {
  const person = await people.enrolPerson(federation);
  return { person, device: person.device, act: (device) => act(device, person), isShown };
}

async function knownClaim(identity = people.newIdentity(), choices: people.ClaimChoices = {}) {
  const claim = await people.claimAs(federation, identity, choices);
  await people.untilKnown(federation, claim.claimId, ALL);
  return claim;
}

const deletion = () =>
  asOwner(
    (device, { backupId }) => client.deleteBackup(device, backupId),
    async (device) => (await backupOn(device)).endsAt !== null,
  );
const newAddress = () =>
  asOwner(
    (device, { backupId }) => client.changeOwnerContact(device, { backupId, mail: NEW_MAIL }),
    async (device) => (await backupOn(device)).mail?.address === NEW_MAIL,
  );
const isSettled = async (device: Device): Promise<boolean> => (await pendingOn(device)).length === 0;

const ACTS: readonly (readonly [name: string, type: client.ActType, prepare: () => Promise<Prepared>])[] = [
  ['a deletion', 'deletion', deletion],
  ['a change of address', 'policy', newAddress],
  [
    'a change of conditions',
    'policy',
    () =>
      asOwner(
        (device, { backupId }) =>
          client.changePolicyChecked(device, {
            backupId,
            paths: { recovery: { delaySeconds: 86_400 } },
            plan: EMPTY_PLAN,
          }),
        async (device) => (await backupOn(device)).delaySeconds === 86_400,
      ),
  ],
  [
    'a check-in',
    'check-in',
    () =>
      asOwner(
        (device, { backupId }) => client.checkIn(device, backupId),
        async (device) => (await backupOn(device)).signedAt > (await backupOn(device)).committedAt,
      ),
  ],
  [
    'a request to erase',
    'erasure-request',
    async () => {
      const prepared = await asOwner((device, { backupId }) => client.requestErasure(device, backupId), isSettled);
      await client.deleteBackup(prepared.device, prepared.person.backupId);
      await people.untilReplicated(federation);
      return prepared;
    },
  ],
  [
    'a veto',
    'veto',
    async () => {
      const { device, identity, backupId } = await people.enrolPerson(federation);
      const { claimId } = await people.claimAs(federation, identity, { approvedBy: [1] });
      await people.untilReplicated(federation);
      const isShown = async (each: Device) => (await client.deviceOverview(each)).vetoes.length === 1;
      return { device, act: (each) => client.veto(each, { claimId, backupId }), isShown };
    },
  ],
  [
    'a withdrawal',
    'withdraw',
    async () => {
      const isShown = async (each: Device) => (await client.readState(each)).claims.length === 0;
      return { device: (await knownClaim()).device, act: (each) => client.withdrawClaim(each), isShown };
    },
  ],
  [
    "an heir's join",
    'join',
    async () => {
      const { claimId } = await knownClaim(people.newIdentity(), { heir: { identity: people.newIdentity() } });
      const joining = { claim: claimId, identity: people.newIdentity() };
      const device = await people.joinedDevice(federation);
      return { device, act: (each) => client.joinClaim(each, joining), isShown: isSettled };
    },
  ],
];

describe.each(ACTS)('when %s reaches too few guardians', (_name, type, prepare) => {
  it.each(REACHED)('is pending after %i, until the same bytes are sent again', async (reached) => {
    const { device, act, isShown } = await prepare();
    const sent: unknown[] = [];
    const failure = { code: 'TOO_FEW_GUARDIANS', isPending: true };
    await expect(act(cutOff(device, STATEMENTS, reached, sent))).rejects.toMatchObject(failure);

    const reloaded = await reload(device);
    const pending = await pendingOn(reloaded);
    expect([pending.map((each) => each.type), await isShown(reloaded)]).toEqual([[type], false]);
    await expect(act(cutOff(reloaded, STATEMENTS, reached, sent))).rejects.toMatchObject(failure);
    expect(await pendingOn(reloaded)).toEqual(pending);

    await client.resendAct(cutOff(reloaded, STATEMENTS, 4, sent), pending[0]!.actId);
    expect([await pendingOn(reloaded), await isShown(reloaded)]).toEqual([[], true]);
    expect(statementsIn(sent)).toEqual(new Set([pending[0]!.actId]));
  });
});

describe('when a check-up follows a pending act', () => {
  const owners = ACTS.filter(([, type]) => type !== 'withdraw' && type !== 'join');

  it.each(owners)('sends %s again only if it is a veto', async (_name, type, prepare) => {
    const { device, act, isShown } = await prepare();
    await expect(act(cutOff(device, STATEMENTS, 0))).rejects.toMatchObject({ isPending: true });
    const sent: unknown[] = [];
    await client.checkUp(cutOff(device, STATEMENTS, 4, sent));
    expect([sent.length > 0, await isShown(device)]).toEqual([type === 'veto', type === 'veto']);
  });

  it.each(owners.filter(([, type]) => type !== 'check-in'))(
    'finds %s done once it has spread from one guardian, and blames no other device',
    async (_name, _type, prepare) => {
      const { device, act, isShown } = await prepare();
      await expect(act(cutOff(device, STATEMENTS, 1))).rejects.toMatchObject({ isPending: true });
      await people.untilReplicated(federation);
      const types = (await client.checkWallets(device, [])).map(({ type }) => type);
      expect(types.filter((type) => type !== 'no-warning')).toEqual([]);
      expect([await pendingOn(device), await isShown(device)]).toEqual([[], true]);
    },
  );

  it('tells a wallet of a deletion that too few confirm', async () => {
    const { device, act, person } = await deletion();
    await expect(act(cutOff(device, STATEMENTS, 0))).rejects.toMatchObject({ isPending: true });
    expect(await client.checkWallets(device, [])).toContainEqual(
      expect.objectContaining({ type: 'act-pending', act: 'deletion', backupId: person.backupId }),
    );
  });
});

describe.each(REACHED)('when she thinks again after an act has reached %i guardians', (reached) => {
  it('keeps the backup by a renewal', async () => {
    const { device, act, person } = await deletion();
    await expect(act(cutOff(device, STATEMENTS, reached))).rejects.toMatchObject({ isPending: true });
    expect(await pendingOn(device)).toMatchObject([{ reversedBy: 'renew' }]);
    const { backupId, identity, memorable, seed } = person;
    const secrets = [{ label: 'wallet', kind: 'bip39', bytes: SecretBytes.from(utf8(seed)) }];
    await client.renew(device, { backupId, identity, memorable, secrets });
    await people.untilReplicated(federation);
    const [health] = (await client.checkUp(device)).backups;
    expect([health!.deletedFrom, (await backupOn(device)).endsAt, await pendingOn(device)]).toEqual([
      undefined,
      null,
      [],
    ]);
  });

  it('gets her old address back by undoing the change', async () => {
    const { device, act, person } = await newAddress();
    await client.changeOwnerContact(device, { backupId: person.backupId, mail: 'old@example.org' });
    await expect(act(cutOff(device, STATEMENTS, reached))).rejects.toMatchObject({ isPending: true });
    const [pending] = await pendingOn(device);
    expect(pending!.reversedBy).toBe('undoChange');
    await client.undoChange(device, pending!.actId);
    await people.untilReplicated(federation);
    expect((await client.fetchPolicy(device, person.backupId)).plan?.owner.mail).toBe('old@example.org');
    expect(await pendingOn(device)).toEqual([]);
  });

  it('builds her next change on the pending one', async () => {
    const { device, act, person } = await newAddress();
    await expect(act(cutOff(device, STATEMENTS, reached))).rejects.toMatchObject({ isPending: true });
    await client.changeOwnerContact(device, { backupId: person.backupId, contact: 'ask at the forge' });
    const { plan } = await client.readPolicy(device, person.backupId);
    expect([plan?.owner, await pendingOn(device)]).toMatchObject([{ mail: NEW_MAIL, contact: 'ask at the forge' }, []]);
  });
});

describe('when guardians refuse an act', () => {
  const unknownClaim = { claim: 'A'.repeat(43), identity: people.newIdentity() };

  it('is not done if all do, and nothing of it stays', async () => {
    const device = await people.joinedDevice(federation);
    const error: unknown = await client.joinClaim(device, unknownClaim).catch((thrown: unknown) => thrown);
    expect([error, client.isPendingError(error)]).toMatchObject([{ code: 'CLAIM_NOT_FOUND' }, false]);
    expect(await client.deviceOverview(device)).toMatchObject({ joins: [], pendingActs: [] });
  });

  it('is pending while one is silent, who may have accepted it', async () => {
    const device = await people.joinedDevice(federation);
    const joining = client.joinClaim(cutOff(device, STATEMENTS, 3), unknownClaim);
    await expect(joining).rejects.toMatchObject({ code: 'CLAIM_NOT_FOUND', isPending: true });
    const [pending] = await pendingOn(device);
    await expect(client.resendAct(device, pending!.actId)).rejects.toThrowCode('CLAIM_NOT_FOUND');
    await expect(client.resendAct(device, pending!.actId)).rejects.toThrowCode('INPUT_INVALID');
  });
});

describe.each(REACHED)('when an act with a state of its own reaches %i guardians', (reached) => {
  it('opens a claim, which is pending only if none has it', async () => {
    const device = await people.joinedDevice(federation);
    const opening = client.openClaim(cutOff(device, '/v1/claims', reached), { identity: people.newIdentity() });
    expect(await opening.then(() => false, client.isPendingError)).toBe(reached === 0);
    const reloaded = await reload(device);
    const pending = await pendingOn(reloaded);
    expect(pending).toMatchObject(reached === 0 ? [{ type: 'claim', reversedBy: 'withdrawClaim' }] : []);
    for (const { actId } of pending) await client.resendAct(reloaded, actId);
    expect([(await client.claimStatus(reloaded)).status, await pendingOn(reloaded)]).toEqual(['open', []]);
  });

  it('says who holds a document, and sends it to the others later', async () => {
    const { device, claimId } = await knownClaim();
    await federation.at(1).post(`/admin/v1/cases/${claimId}/admission`);
    await people.untilReplicated(federation);
    const evidence = [{ name: 'passport', mediaType: 'application/pdf', bytes: utf8('%PDF-1.4\n%%EOF\n') } as const];
    const { documents } = await client.addEvidence(cutOff(device, '/v1/claims/evidence', reached), { evidence });
    expect(documents[0]!.heldBy).toEqual(reached === 0 ? [] : expect.arrayContaining(ALL.slice(0, reached)));
    expect((await client.sendEvidence(await reload(device))).documents[0]!.heldBy).toEqual(ALL);
  });

  it("calls a renewal's commit pending, and resumes it", async () => {
    const { device, backupId, identity, memorable, seed } = await people.enrolPerson(federation);
    const secrets = [{ label: 'wallet', kind: 'bip39', bytes: SecretBytes.from(utf8(seed)) }];
    const cut = cutOff(device, '/v1/enrolments/commit', reached);
    await expect(client.commitRenewal(cut, { backupId, identity, memorable, secrets })).rejects.toMatchObject({
      isPending: true,
    });
    expect(await client.resumeEnrolment(await reload(device), backupId)).toMatchObject({ backupVersion: 2 });
  });

  it('calls a take-over pending, and completes it', async () => {
    const { identity, memorable, backupId } = await people.enrolPerson(federation);
    const claim = await people.claimAs(federation, identity, { approvedBy: [1, 2, 3] });
    await people.untilReleasable(claim);
    const input = { memorable, afterwards: 'install' } as const;
    const { ownership } = await client.recover(cutOff(claim.device, STATEMENTS, reached), input);
    expect(ownership).toMatchObject({ status: 'unchanged', error: { isPending: true } });
    const reloaded = await reload(claim.device);
    if (reached === 0) await client.recover(reloaded, input);
    await waitFor('the take-over', async () => {
      await client.claimStatus(reloaded);
      return (await client.readState(reloaded)).backups.some((each) => each.backupId === backupId);
    });
  });
});

it('says on the command line that a deletion is pending, and sends it again when asked', async () => {
  const folder = await mkdtemp(join(tmpdir(), 'wardkeep-pending-'));
  const store = await fileStore(folder);
  await people.enrolPerson(federation, { device: await people.joinedDevice(federation, { store }) });
  await store.release();
  const state = ['--state', folder];
  await federation.stopAll([3, 4]);
  const { stderr } = await wardkeepText(['delete', ...state]);
  const { json } = await wardkeep(['delete', ...state]);
  const { stdout } = await wardkeepText(['pending', ...state]);
  await federation.startAll([3, 4]);
  expect(stderr).toMatch(/^PENDING: .* may still take effect/m);
  expect(json).toMatchObject({ code: 'TOO_FEW_GUARDIANS', isPending: true });
  expect(stdout).toMatch(/^PENDING since .*your deletion.*wardkeep renew/s);
  const resend = /--resend=\S+/.exec(stdout)![0];
  expect(await mustSucceed('pending', resend, ...state)).toMatchObject({ pendingActs: [] });
});
