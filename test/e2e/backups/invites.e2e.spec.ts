// @tier full
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import {
  checkUp,
  commitRenewal,
  enrol,
  join,
  recover,
  resumeEnrolment,
  type ClientContext,
  checkInvite,
} from '@wardkeep/client/internal';
import { SecretBytes, systemRng, utf8 } from '@wardkeep/crypto/internal';
import { encodeInvite, parseInvite, type Invite } from '@wardkeep/protocol/internal';
import '@wardkeep/testing';
import { claimAs, failureOf, newIdentity, textOf, untilReleasable } from '../support/claims/index.js';
import { replicatedInvite } from '../support/claims/replication.js';
import { acceptAll, agreeAll, RunningFederation, untilStage, waitFor } from '../harness/index.js';

const ALL = [1, 2, 3];
const memorable = 'the blue boat at Arosa';

describe('when a federation enrols only by invite', () => {
  const owner = newIdentity();
  let federation: RunningFederation;
  let clockShiftMs = 0;

  beforeAll(async () => {
    federation = await RunningFederation.found({
      inProcess: true,
      guardians: 3,
      policies: { openEnrolment: false, payloadBytes: 16_384 },
    });
  });
  afterAll(() => federation?.close());

  const joined = async (code: string): Promise<ClientContext> => {
    const device = federation.device({ clockShiftMs });
    await join(device, code);
    return device;
  };
  const secretsOf = (text: string) => [{ label: 'wallet', kind: 'bip39', bytes: SecretBytes.from(utf8(text)) }];
  const enrolOn = (device: ClientContext, identity = newIdentity(), text = 'a seed') =>
    enrol(device, { identity, memorable, secrets: secretsOf(text) });
  const knownEverywhere = async (inviteId: string, status: string): Promise<void> => {
    for (const index of ALL) {
      await waitFor(`guardian ${String(index)} to call the invite ${status}`, async () => {
        const { invites } = await federation.at(index).get('/admin/v1/invites');
        return (invites as { inviteId: string; status: string }[]).some(
          (invite) => invite.inviteId === inviteId && invite.status === status,
        );
      });
    }
  };
  const inviteOf = async (choices: Parameters<RunningFederation['createInvite']>[0] = {}) => {
    const invite = await federation.createInvite(choices);
    await knownEverywhere(invite.inviteId, 'open');
    return invite;
  };
  /** Joins with a code that cannot enrol any more, and recovers somebody's backup with it. */
  const recoversWith = async (code: string): Promise<void> => {
    const device = await joined(code);
    const claim = await claimAs(federation, owner, { device, approvedBy: [1, 2] });
    await untilReleasable(claim);
    const { secrets } = await recover(device, { memorable, afterwards: 'nothing' });
    expect(textOf(secrets)).toBe('seed of the owner');
  };

  it('rejects truncated or altered codes without sending a request', async () => {
    const { code } = await federation.createInvite();
    const requests: string[] = [];
    const transport = {
      async send({ path }: { readonly path: string }): Promise<never> {
        requests.push(path);
        throw new Error('nobody should be asked');
      },
    };
    const device = federation.device({ transport });
    const reasonOf = (text: string): Promise<string> => failureOf(join(device, text));
    for (const length of [4, 20, code.length / 2, code.length - 7, code.length - 1]) {
      expect([length, await reasonOf(code.slice(0, length))]).toEqual([length, 'ProtocolError INVITE_TRUNCATED']);
    }
    for (const at of [40, 90, code.length - 3]) {
      const altered = `${code.slice(0, at)}${code[at] === 'q' ? 'p' : 'q'}${code.slice(at + 1)}`;
      expect([at, await reasonOf(altered)]).toEqual([at, 'ProtocolError INVITE_ALTERED']);
    }
    const swapped = `${code.slice(0, 60)}${code.slice(61, 62)}${code.slice(60, 61)}${code.slice(62)}`;
    if (swapped !== code) expect(await reasonOf(swapped)).toBe('ProtocolError INVITE_ALTERED');
    for (const text of ['', `x${code}`, code.slice(3)]) {
      expect(await reasonOf(text)).toBe('ProtocolError INVITE_PREFIX');
    }
    expect(await reasonOf('https://example.org')).toBe('ProtocolError INVITE_IS_ADDRESS');
    expect(requests).toEqual([]);
    // The same code is good however it was pasted.
    await join(federation.device(), ` ${code.toUpperCase().replace(/.{20}/g, '$&\n')} `);
  });

  it('rejects an invite for another federation, another config or a future epoch', async () => {
    const invite: Invite = parseInvite(federation.plainInvite());
    const device = federation.device();
    const reasonOf = (changes: Partial<Invite>) => failureOf(join(device, encodeInvite({ ...invite, ...changes })));
    expect(await reasonOf({ federationId: systemRng.bytes(32) })).toBe('ProtocolError WRONG_FEDERATION');
    expect(await reasonOf({ configHash: systemRng.bytes(32) })).toBe('ProtocolError WRONG_CONFIG');
    expect(await reasonOf({ epoch: 2 })).toBe('ProtocolError EPOCH_STALE');
    const nowhere = await reasonOf({ guardianUrls: ['http://127.0.0.1:9'] });
    expect(nowhere).toBe('TooFewGuardiansError TOO_FEW_GUARDIANS');
    expect(await failureOf(enrolOn(device))).toBe('InputError NOT_JOINED');
    // The token of another federation's invite is worth nothing here.
    const foreign = await joined(encodeInvite({ ...invite, enrolmentToken: systemRng.bytes(16) }));
    expect(await failureOf(checkInvite(foreign))).toBe('RefusedError INVITE_UNKNOWN');
    expect(await failureOf(enrolOn(foreign))).toBe('RefusedError INVITE_UNKNOWN');
  });

  it('lets a device join without a token, but rejects its enrolment with INVITE_REQUIRED', async () => {
    const device = await joined(federation.plainInvite());
    expect(await failureOf(enrolOn(device))).toBe('RefusedError INVITE_REQUIRED');
    expect(await failureOf(checkUp(device))).toBe('InputError NOT_ENROLLED');
  });

  it('binds a single-use invite to one owner key, and still allows claims with it', async () => {
    const { inviteId, code } = await inviteOf({ uses: 1 });
    const first = await joined(code);
    await checkInvite(first);
    const { backupId } = await enrolOn(first, owner, 'seed of the owner');
    await knownEverywhere(inviteId, 'used-up');
    const late = await joined(code);
    await expect(checkInvite(first)).resolves.toBeUndefined();
    expect(await failureOf(checkInvite(late))).toBe('RefusedError INVITE_USED_UP');
    expect(await failureOf(enrolOn(late))).toBe('RefusedError INVITE_USED_UP');
    expect(await failureOf(resumeEnrolment(late))).toBe('InputError NOT_ENROLLED');
    await enrolOn(first, newIdentity());
    const again = { backupId, identity: owner, memorable, secrets: secretsOf('seed of the owner') };
    expect(await commitRenewal(first, again)).toMatchObject({ backupVersion: 2, isUnderHeld: false });
    await recoversWith(code);
  });

  it('rejects enrolment once any guardian revokes the invite, and still allows claims', async () => {
    const { inviteId, code } = await inviteOf({ uses: 5, by: 1 });
    const before = await joined(code);
    await enrolOn(before);
    await federation.at(3).post(`/admin/v1/invites/${inviteId}/revoke`);
    await knownEverywhere(inviteId, 'revoked');
    expect(await failureOf(checkInvite(await joined(code)))).toBe('RefusedError INVITE_REVOKED');
    expect(await failureOf(enrolOn(await joined(code)))).toBe('RefusedError INVITE_REVOKED');
    expect((await checkUp(before)).backups).toMatchObject([{ healthy: 3 }]);
    await recoversWith(code);
  });

  it("throws QUOTA_EXCEEDED above the invite's quota, and keeps the stored backups", async () => {
    const { code } = await inviteOf({ quotaBytes: 20_000 });
    const device = await joined(code);
    const { backupId } = await enrolOn(device, newIdentity(), 'x'.repeat(9000));
    expect(await failureOf(enrolOn(device, newIdentity(), 'x'.repeat(9000)))).toBe('RefusedError QUOTA_EXCEEDED');
    expect((await checkUp(device)).backups).toMatchObject([{ backupId, healthy: 3 }]);
    await enrolOn(device, newIdentity(), 'a small one');
    // Another owner has a quota of their own, by another invite.
    await enrolOn(await joined((await inviteOf({ quotaBytes: 65_536 })).code), newIdentity(), 'x'.repeat(9000));
  });

  it('rejects enrolment once the invite has expired, and still allows claims', async () => {
    const { inviteId, code } = await inviteOf({ expiresInSeconds: 600, uses: 5 });
    await enrolOn(await joined(code));
    clockShiftMs = 601_000;
    for (const index of ALL) federation.at(index).shiftClock(clockShiftMs);
    await knownEverywhere(inviteId, 'expired');
    expect(await failureOf(checkInvite(await joined(code)))).toBe('RefusedError INVITE_EXPIRED');
    expect(await failureOf(enrolOn(await joined(code)))).toBe('RefusedError INVITE_EXPIRED');
    await recoversWith(code);
  });

  it('lists the same status and use count for every invite on every node', async () => {
    const listed = await Promise.all(ALL.map((index) => federation.at(index).get('/admin/v1/invites')));
    const statuses = listed.map(({ invites }) =>
      (invites as { inviteId: string; status: string; used: number }[]).map(({ inviteId, status, used }) => [
        inviteId,
        status,
        used,
      ]),
    );
    expect(statuses[0]?.length).toBeGreaterThanOrEqual(5);
    expect(new Set(statuses.map((each) => JSON.stringify([...each].sort()))).size).toBe(1);
  });
});

it('honours open invites, and only those, after a guardian has been replaced', async () => {
  const federation = await RunningFederation.found({
    inProcess: true,
    guardians: 3,
    policies: { openEnrolment: false },
  });
  try {
    const enrolWith = async ({ code }: { readonly code: string }) => {
      const device = federation.device();
      await join(device, code);
      const secrets = [{ label: 'wallet', kind: 'bip39', bytes: SecretBytes.from(utf8('a seed')) }];
      return (await enrol(device, { identity: newIdentity(), memorable, secrets })).holders;
    };
    const ofStaying = await replicatedInvite(federation, { uses: 2, by: 2 });
    const ofLeaving = await replicatedInvite(federation, { uses: 1, by: 3 });
    const revoked = await replicatedInvite(federation, { uses: 1, by: 1 });
    await enrolWith(ofStaying);
    await federation.at(1).post(`/admin/v1/invites/${revoked.inviteId}/revoke`);
    // A newcomer can still verify statements of the epoch that it ends, but of none before.
    await untilStage(federation.nodes, await agreeAll(federation.nodes, { reason: 'routine' }), 'done');
    const newcomer = await federation.world.makeNode({ name: 'Dora' });
    await newcomer.start();
    const joining = [(await newcomer.get('/admin/v1/card')).card];
    const reshareId = await agreeAll(federation.nodes, { reason: 'routine', leaving: [3], joining });
    await acceptAll([newcomer], reshareId);
    const present = [federation.at(1), federation.at(2), newcomer];
    await untilStage(present, reshareId, 'done');

    const known = async () => (await newcomer.get('/admin/v1/invites')).invites as { inviteId: string; uses: number }[];
    await waitFor('the newcomer to know both invites', async () => (await known()).length >= 2);
    const usesLeft = Object.fromEntries((await known()).map(({ inviteId, uses }) => [inviteId, uses]));
    expect(usesLeft).toEqual({ [ofStaying.inviteId]: 1, [ofLeaving.inviteId]: 1 });
    for (const invite of [ofStaying, ofLeaving]) expect(await enrolWith(invite)).toEqual([1, 2, 4]);
    expect(await failureOf(enrolWith(ofStaying))).toBe('RefusedError INVITE_USED_UP');
    for (const node of present) expect((await node.get('/admin/v1/log/equivocations')).equivocations).toEqual([]);
  } finally {
    await federation.close();
  }
});
