// @tier full
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import {
  commitRenewal,
  enrol,
  join,
  readState,
  recover,
  resumeEnrolment,
  type ClientContext,
} from '@wardkeep/client/internal';
import { SecretBytes, utf8 } from '@wardkeep/crypto/internal';
import type { IdentityInput } from '@wardkeep/protocol/internal';
import '@wardkeep/testing';
import { queryNode } from '../../faults/corrupt-guardian.js';
import { acceptAll, agreeAll, type GuardianNode, RunningFederation, untilStage, waitFor } from '../harness/index.js';
import { caseOn, claimAs, failureOf, untilApproved, untilReleasable } from '../support/claims/index.js';
import { addMember, membersOf, renameMember, slipFrom, untilHonoured } from '../support/claims/slips.js';
import { destroy, rebuild, saveShareFile } from '../support/fire.js';

const GRACE = { surname: 'Achieng', givenNames: '', dateOfBirth: '1970-01-01' };
const MARRIED = { ...GRACE, givenNames: 'Otieno' };
const PETER = { surname: 'Kamau', givenNames: 'Peter', dateOfBirth: '1965-06-12' };
const LATE = { surname: 'Wanjiru', givenNames: 'Mary', dateOfBirth: '1981-09-30' };
const memorable = 'the blue boat at Kisumu';
const REFUSED = 'RefusedError INVITE_OTHER_NAME';

describe('when members enrol from slips', () => {
  let federation: RunningFederation;
  let inviter: GuardianNode;
  let present: readonly GuardianNode[];
  let grace: string;
  let hers: ClientContext;
  let his: ClientContext;

  beforeAll(async () => {
    federation = await RunningFederation.found({ inProcess: true, guardians: 4, policies: { openEnrolment: false } });
    present = federation.nodes;
    inviter = federation.at(1);
  });
  afterAll(() => federation?.close());

  const request = (identity: IdentityInput) => ({
    identity,
    memorable,
    secrets: [{ label: 'wallet', kind: 'bip39', bytes: SecretBytes.from(utf8('a seed')) }],
  });
  async function joined(code: string): Promise<ClientContext> {
    const device = federation.device();
    await join(device, code);
    return device;
  }
  const caseOf = async (node: GuardianNode, identity: IdentityInput) => {
    const { claimId } = await claimAs(federation, identity, { approvedBy: [1] });
    return waitFor('the case', async () => {
      const { cases } = await node.get('/admin/v1/cases');
      const found = cases.find((each: { claimId: string }) => each.claimId === claimId);
      return found?.identityStatus === 'matches' && node.get(`/admin/v1/cases/${claimId}`);
    });
  };

  it('admits each under her own name, and shows only her guardian who is protected', async () => {
    grace = await addMember(inviter, GRACE);
    hers = await joined(await slipFrom(present, grace));
    his = await joined(await slipFrom(present, await addMember(inviter, PETER)));
    expect(await failureOf(enrol(his, request(GRACE)))).toBe(REFUSED);
    await enrol(his, { ...request(PETER), inheritance: { phrase: 'seven green herons over the lake' } });
    await enrol(hers, { ...request(GRACE), contact: '+254712345678' });
    expect(await membersOf(inviter)).toMatchObject([
      { identity: GRACE, isProtected: true, hasHeir: false, canBeWarned: true },
      { identity: PETER, isProtected: true, hasHeir: true, canBeWarned: false },
    ]);
    expect(await membersOf(federation.at(2))).toEqual([]);
    expect((await inviter.get('/admin/v1/invites')).invites).toEqual([]);
  });

  it('shows her guardian a similar member when a claim finds nothing', async () => {
    const { claimId, similarMembers } = await caseOf(inviter, { ...GRACE, givenNames: 'Grace' });
    expect(similarMembers).toEqual([{ memberId: grace, identity: GRACE, differs: ['name'] }]);
    await untilApproved(federation, { claimId }, [2], 1);
    expect(await caseOn(federation, 2, claimId)).not.toHaveProperty('similarMembers');

    const viewer = { name: 'vera', password: 'five quiet owls on a copper roof' };
    await inviter.post('/admin/v1/operators', { ...viewer, role: 'viewer' });
    const login = { method: 'POST', headers: { 'content-type': 'application/json' }, body: JSON.stringify(viewer) };
    const { token } = (await (await fetch(`${inviter.adminUrl}/admin/v1/login`, login)).json()) as { token: string };
    const headers = { authorization: `Bearer ${token}` };
    const shown = await (await fetch(`${inviter.adminUrl}/admin/v1/cases/${claimId}`, { headers })).json();
    expect(shown).toMatchObject({ claimId });
    expect(shown).not.toHaveProperty('similarMembers');
  });

  it('needs no slip after a recovery, except for a new name', async () => {
    const claim = await claimAs(federation, GRACE, { approvedBy: [1, 2, 3] });
    await untilReleasable(claim);
    await recover(claim.device, { memorable });
    hers = claim.device;
    const { backupId } = (await readState(hers)).backups[0]!;
    await enrol(hers, request(GRACE));
    expect(await failureOf(commitRenewal(hers, { ...request(MARRIED), backupId }))).toBe(REFUSED);
    await renameMember(inviter, grace, MARRIED);
    expect((await membersOf(inviter))[0]).toMatchObject({ isProtected: true, formerIdentity: GRACE });
    await join(hers, await slipFrom(present, grace));
    await resumeEnrolment(hers, backupId);
    expect((await membersOf(inviter))[0]).not.toHaveProperty('formerIdentity');
    expect((await readState(hers)).backups.filter((each) => 'slipSalt' in each)).toEqual([]);
  });

  it('lists a member who enrolled while her guardian was away', async () => {
    const identity = { ...LATE, givenNames: 'Ruth' };
    const device = await joined(await slipFrom(present, await addMember(inviter, identity)));
    await federation.stopAll([1]);
    await enrol(device, { ...request(identity), withoutSpare: true });
    await federation.startAll([1]);
    const listed = await waitFor(
      'the delivery and its record',
      async () => (await membersOf(inviter)).slice(2).find(({ isProtected }) => isProtected),
      150_000,
    );
    expect(listed.slip.status).toBe('used');
  }, 200_000);

  it('binds the keys on a newcomer too, which knows the inviter, the date and the unused slips', async () => {
    const unused = await slipFrom(present, await addMember(inviter, LATE));
    const before = await membersOf(inviter);
    await untilStage(present, await agreeAll(present, { reason: 'routine' }), 'done');
    const newcomer = await federation.world.makeNode({ name: 'Dora' });
    await newcomer.start();
    const joining = [(await newcomer.get('/admin/v1/card')).card];
    const reshareId = await agreeAll(present, { reason: 'routine', leaving: [4], joining });
    await acceptAll([newcomer], reshareId);
    present = [...present.slice(0, 3), newcomer];
    await untilStage(present, reshareId, 'done');
    expect(await membersOf(inviter)).toEqual(before);

    const { claimId, backups } = await caseOf(newcomer, PETER);
    const [original] = (await caseOn(federation, 1, claimId)).backups;
    const invitedBy = { guardian: 'Guardian 1', isSlip: true };
    expect(backups).toMatchObject([{ invitedBy }]);
    // A founder counts from the commit's arrival, and a newcomer from its signatures, not from the copy.
    expect(backups[0].firstEnrolledAt).toBeLessThanOrEqual(original.firstEnrolledAt);
    expect(backups[0].firstEnrolledAt).toBeGreaterThan(original.firstEnrolledAt - 60_000);

    await untilHonoured(present, unused);
    const device = await joined(unused);
    for (const each of [device, his, hers])
      expect(await failureOf(enrol(each, request({ ...LATE, givenNames: 'Eve' })))).toBe(REFUSED);
    expect(await queryNode(newcomer, "SELECT manifest_id FROM backups WHERE status = 'staged'")).toEqual([]);
    expect((await enrol(device, request(LATE))).holders).toEqual([1, 2, 3, 5]);
  }, 300_000);

  it('keeps the list and the binding in a share file', async () => {
    const before = await membersOf(inviter);
    const file = await saveShareFile(inviter);
    await destroy([inviter]);
    await rebuild(inviter, file, inviter.plan.publicPort);
    await inviter.untilReady();
    expect(await membersOf(inviter)).toEqual(before);
    expect(await failureOf(enrol(his, request(GRACE)))).toBe(REFUSED);
    expect(await queryNode(inviter, "SELECT manifest_id FROM backups WHERE status = 'staged'")).toEqual([]);
  }, 200_000);
});
