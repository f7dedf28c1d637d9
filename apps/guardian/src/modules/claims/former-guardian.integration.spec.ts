// @tier ci
import { afterEach, beforeEach, expect, it, jest } from '@jest/globals';
import type { BuiltClaim, SealedBackup } from '@wardkeep/protocol/internal';
import { nextEpoch, type TestFederation } from '@wardkeep/testing';
import { claimOf, codeOf, IDENTITY, OPERATOR } from '../../testing/claimants.fixture.js';
import { startClaimed, type RecoveryNode } from '../../testing/claims-node.fixture.js';
import { describeOnBothEngines } from '../../testing/databases.js';
import { OWN_INDEX } from '../../testing/node-under-test.js';
import { eventually } from '../../testing/test-federation.js';
import { InvitesService } from '../federation/invites/invites.service.js';
import { RelayController } from '../relay/relay.controller.js';

/** A departed guardian holds the old keys until they are erased, but must not use them. */
describeOnBothEngines('when a guardian has left', (databases) => {
  let node: RecoveryNode;
  let sealed: SealedBackup;
  let built: BuiltClaim;
  beforeEach(async () => {
    ({ node, sealed, built } = await startClaimed(await databases.open()));
  });
  afterEach(() => node.stop());

  const leave = async (): Promise<TestFederation> => {
    const next = nextEpoch(node.federation, { leaving: [OWN_INDEX], joining: 1 });
    await node.moves.enter(next.membership);
    return next;
  };

  it('decrypts neither an unchecked claim’s identity nor an owner’s contact', async () => {
    await node.approve(built.claim.id);
    await node.identityCheck.stop();
    const late = await node.buildClaim({ ...IDENTITY, surname: 'Late' });
    await node.claims.open({ claim: late.claim.text, parcels: [...late.parcels] });
    const identity = async () => (await node.cases.get(late.claim.id)).identity;
    const contacts = async () => (await node.cases.get(built.claim.id)).backups.map(({ contact }) => contact);
    expect(await identity()).toMatchObject({ surname: 'Late' });
    expect(await contacts()).toEqual(['ada at the harbour']);
    await leave();
    expect(await identity()).toBeNull();
    expect(await contacts()).toEqual([null]);
  });

  it('says that it creates no invites', async () => {
    const invites = node.get(InvitesService);
    expect(await invites.findClosure()).toBe('no-home');
    await leave();
    expect(await invites.findClosure()).toBe('not-guardian');
  });

  it('stops checking the identities of claims', async () => {
    const { claim, parcels } = await claimOf(await leave(), IDENTITY, node.clock.now());
    await node.statements.accept({ text: claim.text, parcels: [...parcels] }, 'peer/2');
    const begun = jest.spyOn(node.federationService, 'find');
    node.identityCheck.wake();
    await eventually(() => begun.mock.calls.length > 0);
    await node.identityCheck.stop();
    expect(await node.standing.getClaim(claim.id)).toMatchObject({ identity_status: 'pending' });
  });

  it('throws FEDERATION_MOVED for a claim query', async () => {
    await leave();
    const query = node.signAsClaimant(built, 'claim-query', { claimId: built.claim.id, nonce: built.claim.id });
    expect(await codeOf(() => node.queries.query(query))).toBe('FEDERATION_MOVED');
  });

  it('throws FEDERATION_MOVED for notes, admissions, admission codes, claims and evidence', async () => {
    const { code } = await node.admission.createCode(OPERATOR);
    const next = await leave();
    expect(await codeOf(() => node.vouching.vouch())).toBe('ok');
    expect(await codeOf(() => node.notes.add(built.claim.id, 'has called', OPERATOR))).toBe('FEDERATION_MOVED');
    const { claim, parcels } = await claimOf(next, IDENTITY, node.clock.now());
    const open = () => node.claims.open({ claim: claim.text, parcels: [...parcels], admissionCode: code });
    expect(await codeOf(open)).toBe('FEDERATION_MOVED');
    expect(await codeOf(() => node.admissions.admit(built.claim.id, OPERATOR))).toBe('FEDERATION_MOVED');
    expect(await codeOf(() => node.admission.createCode(OPERATOR))).toBe('FEDERATION_MOVED');
    expect(await codeOf(() => node.intakeOfEvidence.name({ evidence: '', parcels: [] }))).toBe('FEDERATION_MOVED');
    expect(await node.count('statements', "type = 'admission'")).toBe(0);
  });

  it('rejects a veto with FEDERATION_MOVED, and names the epoch that clients follow', async () => {
    const { backupId } = sealed.manifest.body.header;
    const veto = node.signAsOwner('ada', 'veto', { claimId: built.claim.id, backupId });
    await leave();
    expect(await node.get(RelayController).carry({ statements: [veto] })).toMatchObject({
      results: [{ accepted: false, code: 'FEDERATION_MOVED' }],
      epoch: 2,
    });
  });

  it('hides from a claimant a backup that has no epoch part for the current epoch', async () => {
    await node.moveOn();
    await node.approve(built.claim.id);
    const { id: claimId } = built.claim;
    const shown = async () => {
      const query = node.signAsClaimant(built, 'claim-query', { claimId, nonce: claimId });
      return (await node.queries.query(query)).backups;
    };
    expect(await node.cases.get(claimId)).toMatchObject({ backups: [{ manifestId: sealed.manifest.id }] });
    expect(await shown()).toEqual([]);
  });
});
