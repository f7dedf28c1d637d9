// Attacks on the owner's veto: a temporary rejection must not become permanent.
import { expect, it } from '@jest/globals';
import {
  commitRenewal,
  fetchTransport,
  openClaim,
  recover,
  veto,
  type GuardianTransport,
} from '@wardkeep/client/internal';
import { encodeBase64url, SecretBytes, systemRng, utf8 } from '@wardkeep/crypto/internal';
import { PUBLIC_API, type SigningKeyText } from '@wardkeep/protocol/internal';
import {
  approve,
  caseOn,
  claimAs,
  enrolPerson,
  failureOf,
  joinedDevice,
  RawClaimant,
  untilApproved,
  untilKnown,
} from '../support/claims/index.js';
import { ignoreCodes, waitFor } from '../harness/index.js';
import { CORRUPT, EVERYBODY, HONEST, type FederationUnderAttack } from './federation-under-attack.js';
import { fakeClaim } from './fake-statements.js';
import { sealAs, stageOn } from './planted-backup.js';

/** @param siege - the federation, once it is there */
export function vetoAttacks(siege: () => FederationUnderAttack): void {
  it('keeps a veto when a corrupt guardian has filled its claim quota beforehand', async () => {
    const { federation, config } = siege();
    const flood = async (): Promise<void> => {
      for (const index of HONEST) {
        await siege().push(
          index,
          Array.from({ length: 250 }, () => fakeClaim(config)),
        );
        const isFull = async () => (await siege().push(index, [fakeClaim(config)]))[0] === 'PARKED';
        await waitFor('its share to be full', isFull, 60_000);
      }
    };
    await siege().during(flood);
    // The thief goes to the corrupt guardian only, and its peers have no room for what it passes on.
    const victim = await enrolPerson(federation);
    const thief = await joinedDevice(federation, { transport: claimingAt(federation.at(CORRUPT).url) });
    const { claimId } = await openClaim(thief, { identity: victim.identity });
    // From now on it is like any claimant's device.
    const raw = await RawClaimant.of({ ...thief, transport: fetchTransport() });
    const refused = veto(victim.device, { claimId, backupId: victim.backupId });
    expect(await failureOf(refused)).toBe('RefusedError CLAIM_NOT_FOUND');
    // Now it comes to them by itself, and the veto is there.
    const { claim, parcels } = raw.stored;
    for (const index of HONEST) await raw.api(index).openClaim({ claim, parcels: [...parcels] });
    await untilKnown(federation, claimId, EVERYBODY);
    for (const index of EVERYBODY) await approve(federation, index, claimId, victim.identity);
    // A guardian that still lacks the approvals rejects with NOT_APPROVED, which it checks before the veto.
    await untilApproved(federation, { claimId }, EVERYBODY, EVERYBODY.length);
    for (const index of EVERYBODY) {
      const isVetoed = async () => (await caseOn(federation, index, claimId)).status === 'vetoed';
      await waitFor(`guardian ${String(index)} to know the veto`, isVetoed);
    }
    expect(await failureOf(recover(thief, victim))).toBe('ClaimClosedError CLAIM_CLOSED');
  });

  it('gives fewer than t evaluations to a thief who got tickets before the veto', async () => {
    const { federation, config } = siege();
    const victim = await enrolPerson(federation);
    const claim = await claimAs(federation, victim.identity, { approvedBy: EVERYBODY });
    const raw = await RawClaimant.of(claim.device);
    await untilReleasableEverywhere(raw);
    const { alpha } = RawClaimant.guess();
    const fields = raw.attempt(victim.manifestId, 1, alpha);
    const tickets = await raw.ticketsOf(HONEST, fields);
    await siege().during(async () => {
      await veto(victim.device, { claimId: claim.claimId, backupId: victim.backupId });
      const codes = await Promise.all(EVERYBODY.map((index) => failureOf(raw.evaluate(index, fields, alpha, tickets))));
      expect(codes.filter((code) => code === 'ok').length).toBeLessThan(config.size.recoverThreshold);
      expect(new Set(codes.filter((code) => code !== 'ok'))).toEqual(new Set(['RefusedError CLAIM_VETOED']));
    });
  });

  it('issues no ticket from a guardian that was offline during the veto', async () => {
    const { federation } = siege();
    const victim = await enrolPerson(federation);
    await federation.stopAll([CORRUPT]);
    const claim = await claimAs(federation, victim.identity, { approvedBy: HONEST });
    await untilApproved(federation, claim, HONEST, HONEST.length);
    await veto(victim.device, { claimId: claim.claimId, backupId: victim.backupId });
    const raw = await RawClaimant.of(claim.device);
    const fields = raw.attempt(victim.manifestId, 1, RawClaimant.guess().alpha);
    await federation.at(CORRUPT).start();
    const codes = new Set<string>();
    // Until it has caught up it refuses for that.
    await waitFor('the veto to stop it', async () => {
      const code = await failureOf(raw.ticket(CORRUPT, fields));
      codes.add(code);
      return code === 'RefusedError CLAIM_VETOED';
    });
    expect(codes).not.toContain('ok');
    await federation.at(CORRUPT).untilReady();
    await siege().use();
  });

  it('throws BACKUP_SUPERSEDED for guesses at a replaced version', async () => {
    const { federation } = siege();
    const { device, identity, memorable, backupId, manifestId } = await enrolPerson(federation);
    const secrets = [{ label: 'wallet', kind: 'bip39', bytes: SecretBytes.from(utf8('the second seed')) }];
    await commitRenewal(device, { backupId, identity, memorable, secrets });
    const claim = await claimAs(federation, identity, { approvedBy: HONEST });
    const raw = await RawClaimant.of(claim.device);
    await untilReleasableEverywhere(raw);
    const fields = raw.attempt(manifestId, 1, RawClaimant.guess().alpha);
    await siege().during(async () => {
      const codes = await Promise.all(EVERYBODY.map((index) => failureOf(raw.ticket(index, fields))));
      expect(new Set(codes)).toEqual(new Set(['RefusedError BACKUP_SUPERSEDED']));
    });
  });

  it("throws OWNER_NOT_SHOWN for a backup id derived from another owner's key", async () => {
    const nonce = encodeBase64url(systemRng.bytes(16));
    await siege().during(async () => {
      const { federation } = siege();
      const device = await joinedDevice(federation);
      const absent = { ownerKey: siege().corrupt.key as SigningKeyText, nonce };
      const taken = await sealAs(device, { origin: absent });
      for (const index of EVERYBODY) expect(await stageOn(siege(), index, taken)).toBe('OWNER_NOT_SHOWN');
    });
  });
}

/** Each guardian counts the delay for itself, and gives another error until it is over. */
async function untilReleasableEverywhere(raw: RawClaimant): Promise<void> {
  for (const index of EVERYBODY) {
    await waitFor(`the delay of guardian ${String(index)}`, async () =>
      (await raw.backupsOn(index).catch(ignoreCodes('CLAIM_NOT_FOUND')))?.some(({ status }) => status === 'releasable'),
    );
  }
}

/** Reaches one guardian only where a claim is opened. */
function claimingAt(url: string): GuardianTransport {
  const honest = fetchTransport();
  return {
    send: async (request) => {
      if (request.path === PUBLIC_API.openClaim.path && !request.url.startsWith(url)) throw new Error('not asked');
      return honest.send(request);
    },
  };
}
