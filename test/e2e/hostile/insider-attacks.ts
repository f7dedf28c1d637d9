// Floods of validly signed statements, from an enrolled owner and from one corrupt guardian.
import { expect, it } from '@jest/globals';
import { recover, veto } from '@wardkeep/client/internal';
import { parseEnvelope, type PeerStatement } from '@wardkeep/protocol/internal';
import { queryNode } from '../../faults/corrupt-guardian.js';
import {
  caseOn,
  claimAs,
  enrolPerson,
  failureOf,
  joinedDevice,
  RawClaimant,
  StolenKey,
  textOf,
  untilApproved,
  untilReleasable,
} from '../support/claims/index.js';
import { CORRUPT, EVERYBODY, HONEST, type FederationUnderAttack } from './federation-under-attack.js';
import { fakeClaim, fakeId, voteOf } from './fake-statements.js';

/** Most statements that one request may carry, of a peer and of anybody. */
const [BY_PEER, BY_ANYBODY] = [256, 64];

const tally = (codes: readonly string[]): Record<string, number> => {
  const counts: Record<string, number> = {};
  for (const code of codes) counts[code] = (counts[code] ?? 0) + 1;
  return counts;
};

/** @param siege - the federation, once it is there */
export function insiderAttacks(siege: () => FederationUnderAttack): void {
  const countOn = async (index: number, sql: string, ...values: unknown[]): Promise<number> =>
    Number((await queryNode(siege().federation.at(index), `SELECT COUNT(*) AS n FROM ${sql}`, values))[0]?.n);

  it("rate-limits an owner's policies and check-ins, and rejects vetoes of unrelated claims", async () => {
    const { federation } = siege();
    const mallory = await enrolPerson(federation);
    const { identity } = await enrolPerson(federation);
    const claim = await claimAs(federation, identity, { approvedBy: HONEST });
    await untilApproved(federation, claim, [1], HONEST.length);
    const [key, raw] = [await StolenKey.of(mallory.device), await RawClaimant.of(claim.device)];
    const flood = async (sign: (at: number) => string): Promise<Record<string, number>> => {
      const codes: string[] = [];
      for (let batch = 0; batch < 4; batch += 1) {
        const texts = Array.from({ length: BY_ANYBODY }, (_, at) => sign(batch * BY_ANYBODY + at + 1));
        codes.push(...(await raw.carry(1, ...texts)));
      }
      return tally(codes);
    };
    await siege().during(async () => {
      expect(await flood((at) => key.policy({ delaySeconds: 3600 }, at))).toEqual({
        ok: 16,
        STATEMENTS_TOO_FAST: 240,
      });
      expect(await flood(() => key.checkIn())).toEqual({ ok: 1, STATEMENTS_TOO_FAST: 255 });
      expect(await flood(() => key.veto(claim.claimId))).toEqual({ BACKUP_NOT_CLAIMED: 256 });
    });
    expect(await caseOn(federation, 1, claim.claimId)).toMatchObject({ status: 'approved' });
  });

  it('stores two of 1,024 conflicting votes, and one equivocation proof', async () => {
    const { federation, config, corrupt } = siege();
    const { identity } = await enrolPerson(federation);
    const { claimId } = await claimAs(federation, identity, { approvedBy: HONEST });
    await untilApproved(federation, { claimId }, [1], HONEST.length);
    const now = Date.now();
    const codes: string[] = [];
    await siege().during(async () => {
      for (let batch = 0; batch < 4; batch += 1) {
        const votes = Array.from({ length: BY_PEER }, (_, at) =>
          voteOf(corrupt, config, claimId as never, now - batch * BY_PEER - at),
        );
        codes.push(...(await siege().push(1, votes)));
      }
    });
    expect(tally(codes)).toEqual({ ok: 2, STATEMENTS_CONFLICT: 1022 });
    expect(await countOn(1, 'equivocations')).toBe(1);
    expect(await caseOn(federation, 1, claimId)).toMatchObject({ approvals: 3 });
  });

  it("parks and bounds one guardian's statements about unknown claims and backups", async () => {
    const { config, corrupt } = siege();
    const ticketOf = (): PeerStatement => {
      const ids = { claimId: fakeId(), manifestId: fakeId(), alphaDigest: fakeId() };
      return { text: corrupt.sign(config, 'ticket', { ...ids, configId: config.id, path: 'recovery', attempt: 1 }) };
    };
    await siege().during(async () => {
      for (const make of [() => voteOf(corrupt, config, fakeId()), ticketOf]) {
        const codes = await siege().push(1, Array.from({ length: BY_PEER }, make));
        expect(tally(codes)).toEqual({ PARKED: BY_PEER });
      }
    });
    expect(await countOn(1, 'parked_statements WHERE origin = ?', `peer/${String(CORRUPT)}`)).toBeLessThanOrEqual(2000);
    expect(await countOn(1, 'parked_statements WHERE signer_key = ?', corrupt.key)).toBe(64);
  });

  it('recovers despite a guardian that floods releases for fabricated claims', async () => {
    const { federation, config, corrupt } = siege();
    const victim = await enrolPerson(federation);
    const claims = Array.from({ length: 4 }, () => fakeClaim(config));
    expect(tally(await siege().push(1, claims))).toEqual({ ok: 4 });
    const codes: string[] = [];
    await siege().during(async () => {
      for (const { text } of claims) {
        const about = {
          claimId: parseEnvelope(text).id,
          manifestId: victim.manifestId as never,
          path: 'recovery' as const,
        };
        const releaseOf = (): PeerStatement => {
          const rest = { requestId: fakeId(), certificate: [fakeId()], sealedDigest: fakeId() };
          return { text: corrupt.sign(config, 'release', { ...about, ...rest }) };
        };
        codes.push(...(await siege().push(1, Array.from({ length: BY_PEER }, releaseOf))));
      }
    });
    expect(tally(codes)).toEqual({ ok: 256, STATEMENTS_TOO_MANY: 768 });
    const claim = await claimAs(federation, victim.identity, { approvedBy: HONEST });
    await untilReleasable(claim);
    const { secrets } = await recover(claim.device, { ...victim, afterwards: 'nothing' });
    expect(textOf(secrets)).toBe(victim.seed);
  });

  it('stops a claim that the owner vetoes, whoever approved it', async () => {
    const { federation } = siege();
    const person = await enrolPerson(federation);
    const thief = await joinedDevice(federation);
    const claim = await claimAs(federation, person.identity, { device: thief, approvedBy: EVERYBODY });
    await untilApproved(federation, claim, EVERYBODY);
    await veto(person.device, { claimId: claim.claimId, backupId: person.backupId });
    expect(await failureOf(recover(thief, { ...person, afterwards: 'nothing' }))).toBe('ClaimClosedError CLAIM_CLOSED');
  });
}
