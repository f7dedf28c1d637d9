// The decisions on cases and closed versions that a guardian with two processes signs.
import { expect } from '@jest/globals';
import { encodeBase64url, systemRng } from '@wardkeep/crypto/internal';
import { buildClaim, signStatement } from '@wardkeep/protocol/internal';
import { OwnerRepository } from '../modules/backups/storage/owner.repository.js';
import { FederationService } from '../modules/membership/federation.service.js';
import { enrolOn } from '../modules/reshare/enrolled.fixture.js';
import { Database } from '../platform/database/index.js';
import { IDENTITY } from '../testing/claimants.fixture.js';
import { APPROVE, DEATH, HEIR } from '../testing/heirs.fixture.js';
import { eventually, type FederationNode } from '../testing/test-federation.js';
import type { TwoProcesses } from './two-processes.fixture.js';

interface Guardians {
  readonly ada: TwoProcesses;
  readonly second: FederationNode;
  readonly third: FederationNode;
}

/** Opens a claim on every guardian. */
async function openClaim({ ada, second, third }: Guardians, extra: object = {}): Promise<string> {
  const { current: config } = await second.get(FederationService).current();
  const input = { config, identity: IDENTITY, contact: '', now: Date.now(), ...extra };
  const { claim, parcels } = await buildClaim(input, systemRng);
  for (const node of [ada.other, second, third])
    await node.call('public', 'POST', '/v1/claims', { body: { claim: claim.text, parcels: [...parcels] } });
  return claim.id;
}

/** Signs each kind of decision on one process, and checks that the other shows it. */
export async function decideCases(guardians: Guardians): Promise<void> {
  const { ada, second, third } = guardians;
  const { manifest, ownerKey } = await enrolOn([ada.other, second, third]);
  const { backupId } = manifest.body.header;
  const approve = async (claimId: string, vote: object): Promise<void> => {
    await ada.act('vote', vote, { params: [claimId] });
    await second.admin('POST', `/cases/${claimId}/vote`, vote);
    await eventually(
      async () =>
        (await ada.read(`/cases/${claimId}`)).backups.length > 0 &&
        (await ada.read(`/cases/${claimId}`)).approvals === 2,
    );
  };
  const met = { identity: IDENTITY, method: 'in-person', documents: ['passport'] };
  const claimId = await openClaim(guardians);
  const since = Date.now();
  await approve(claimId, { decision: 'approve', ...met });
  await ada.act('unlock', { manifestId: manifest.id, limit: 20 }, { params: [claimId] });
  const { federationId } = manifest.body;
  const signer = { role: 'owner', key: encodeBase64url(ownerKey.publicKey) };
  const veto = {
    type: 'veto',
    version: 1,
    federationId,
    epoch: 1,
    signer,
    issuedAt: Date.now(),
    claimId,
    backupId,
  };
  const statements = [signStatement<'veto'>(veto as never, ownerKey).text];
  await ada.processes[0].call('public', 'POST', '/v1/statements', { body: { statements } });
  await ada.act('override', { backupId, since, ...met }, { params: [claimId] });
  expect(await ada.read(`/cases/${claimId}`)).toMatchObject({
    unlocks: [{ limit: 20 }],
    overrides: [{ backupId }],
  });
  await ada.act('revokeOverride', {}, { params: [claimId] });
  expect((await ada.read(`/cases/${claimId}`)).timeline).toContainEqual(
    expect.objectContaining({ type: 'override-revocation' }),
  );

  const maiden = { ...HEIR, givenNames: 'Ada' };
  const heirs = await openClaim(guardians, { heir: { identity: HEIR, otherNames: [maiden] } });
  await approve(heirs, {
    ...APPROVE,
    death: { ...DEATH, check: 'copy', date: new Date().toISOString().slice(0, 10) },
  });
  const seen = ['death', 'identity', 'appointment'].map((kind) => ({ kind, digest: null }));
  const backups = [{ backupId, persons: [{ personId: heirs, executorDigest: null }] }];
  await ada.act('match', { seen, backups }, { params: [heirs] });
  await ada.act('otherPerson', { otherClaimId: claimId, finding: 'impostor' }, { params: [heirs] });
  expect((await ada.read(`/cases/${heirs}`)).contradictions).toMatchObject([{ claimId, finding: 'impostor' }]);
  await ada.act('confirmName', { identity: maiden, proof: 'civil-record' }, { params: [heirs] });
  await ada.act('confirmDeath', { check: 'original', independent: true }, { params: [heirs] });
  await ada.act('correctDateOfDeath', { date: new Date().toISOString().slice(0, 10) }, { params: [heirs] });
  await ada.act('hold', { reason: 'a second will' }, { params: [heirs] });
  expect((await ada.read(`/cases/${heirs}`)).heirs).toMatchObject({
    names: [{ isSearched: true }, { isSearched: false, confirmedBy: [expect.any(Number)] }],
    matches: [{}],
    laterChecks: [{ check: 'original' }],
    holds: [{ reason: 'a second will' }],
  });
  await ada.act('pause', undefined, { params: [heirs] });
  const [{ id }] = (await ada.read(`/cases/${heirs}`)).objections;
  await ada.act('dismissObjections', { ids: [id] }, { params: [heirs] });
  expect((await ada.read(`/cases/${heirs}`)).objections).toMatchObject([{ kind: 'operator', isDismissed: true }]);
  await ada.act('bounce', { backupId }, { params: [heirs] });
  expect((await ada.read(`/cases/${heirs}`)).backups[0].heirs.bouncedAt).toEqual(expect.any(Number));

  const will = await enrolOn([ada.other, second, third], { isWill: true });
  await ada.act('matchWill', { backupId: will.manifest.body.header.backupId, ...met }, { params: [claimId] });
  expect((await ada.read(`/cases/${claimId}`)).wills).toMatchObject([{ matchedBy: ['Ada & Co'] }]);
}

/** Signs for a replaced version and raises its owner's allowance, each on one process, and checks the other. */
export async function makeRoom({ ada, second, third }: Guardians): Promise<void> {
  // A claim on her name would rule out the erasure.
  const identity = { ...IDENTITY, surname: 'Unclaimed' };
  const nodes = [ada.other, second, third];
  const first = await enrolOn(nodes, { identity });
  await enrolOn(nodes, { identity, after: first });
  const { backupId, ownerKey } = first.manifest.body.header;
  const [{ closedBy }] = (await ada.read(`/erasures?backupId=${backupId}`)).items;
  await ada.act('signErasure', { backupId, closedBy: closedBy.id, identities: [identity] });
  expect((await ada.read('/erasures')).items).toMatchObject([
    { backupId, versions: [{ manifestId: first.manifest.id, signedBy: [expect.anything()], isAgreed: false }] },
  ]);
  const quotaOf = async (node: FederationNode) =>
    (await node.get(OwnerRepository).find(node.get(Database), ownerKey))!.quota_bytes;
  const quotaBytes = 2 * (await quotaOf(ada.other));
  await ada.act('raiseAllowance', { ownerKey, quotaBytes });
  expect(await quotaOf(ada.other)).toBe(quotaBytes);
}

/** Matches a backup and warns its owner, each on one process, and checks the other. */
export async function matchAndWarn(guardians: Guardians): Promise<void> {
  const { ada, second, third } = guardians;
  const [identity, stated] = [{ ...IDENTITY, surname: 'Named' }, '+254712345678'];
  await enrolOn([ada.other, second, third], { identity, byNameWith: stated });
  const claimId = await openClaim(guardians, { identity });
  await ada.act(
    'vote',
    { decision: 'approve', identity, method: 'in-person', documents: ['passport'] },
    { params: [claimId] },
  );
  await eventually(async () => (await ada.read(`/cases/${claimId}`)).backups.length > 0);
  await ada.act('matchBackup', { grounds: [{ kind: 'contact', stated }], lostAt: null }, { params: [claimId] });
  expect((await ada.read(`/cases/${claimId}`)).backups).toMatchObject([
    { byName: { matches: [{ ground: 'contact' }] } },
  ]);
  const [{ id }] = (await ada.read('/owner-calls')).calls;
  await ada.act('finishOwnerCall', undefined, { params: [id] });
  expect((await ada.read('/owner-calls')).calls).toEqual([]);
}

/** Changes the member list on one process, and reads it on the other. */
export async function keepMembers(ada: TwoProcesses): Promise<void> {
  const list = async () => (await ada.read('/member-list')).members;
  const [{ memberId }] = (await ada.act('addMembers', { members: [IDENTITY] })).rows;
  await ada.act('memberSlip', {}, { params: [memberId] });
  expect(await list()).toMatchObject([{ memberId, slip: { status: 'open' } }]);
  await ada.act('changeMember', { ...IDENTITY, surname: 'Berg' }, { params: [memberId] });
  expect(await list()).toMatchObject([{ identity: { surname: 'Berg' } }]);
  await ada.act('eraseMember', undefined, { params: [memberId] });
  expect(await list()).toEqual([]);
}
