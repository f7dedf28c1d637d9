import { describe, expect, it } from '@jest/globals';
import { encodeBase64url, sha256, signingKeyPairFromSeed, utf8 } from '@wardkeep/crypto';
import { FederationSize, parseGuardianIndex } from '../federation-size.js';
import { signStatement } from '../statements/envelope.js';
import { deletionCovers, type HistoryReport, mergeReports, readCommit } from './backup-history.js';

const HOUR = 3_600_000;
const T = Date.UTC(2031, 0, 1);
const idOf = (name: string): never => encodeBase64url(sha256(utf8(name))) as never;

describe('what a commit proves', () => {
  const receipt = (index: number, policy: string, issuedAt: number): never => {
    const ids = {
      backupId: encodeBase64url(new Uint8Array(16)) as never,
      manifestId: idOf('manifest'),
      epochPartId: idOf('part'),
    };
    const fields = { ...ids, backupVersion: 2, policyId: idOf(policy), issuedAt };
    const key = signingKeyPairFromSeed(sha256(utf8(String(index))));
    const signer = { role: 'guardian', index, key: encodeBase64url(key.publicKey) };
    const common = { type: 'receipt', version: 1, federationId: idOf('federation'), epoch: 1, generation: 1, signer };
    return signStatement<'receipt'>({ ...common, ...fields } as never, key).text as never;
  };

  it('is not changed by one receipt with another policy and time, however often it is repeated', () => {
    const odd = receipt(1, 'earlier', T + 1000 * HOUR);
    const receipts = [odd, odd, odd, receipt(2, 'staged', T), receipt(3, 'staged', T)];
    expect(readCommit({ issuedAt: T + 5, receipts })).toMatchObject({
      policyId: idOf('staged'),
      committedAt: T + 5,
      deletableFrom: T + 5,
    });
  });

  it('goes by the receipts where the clock of the owner is behind', () => {
    const receipts = [1, 2, 3].map((index) => receipt(index, 'staged', T + index));
    expect(readCommit({ issuedAt: T - HOUR, receipts })).toEqual({
      policyId: idOf('staged'),
      stagedBy: T + 3,
      committedAt: T + 2,
      deletableFrom: T + 2 - 60_000,
    });
  });
});

describe('whether a deletion covers a version', () => {
  it.each([
    ['signed and received after the commit', T + 1, T + 1, T, true],
    ['signed before the commit and replayed a year later', T - 1, T + 8760 * HOUR, T, false],
    ['signed by a clock that is ahead, and received before the commit', T + 1, T - 1, T, false],
    ['signed after a commit that is dated in the future', T + 1, T + 1, T + HOUR, true],
  ])('%s', (_, issuedAt, receivedAt, deletableFrom, isCovered) => {
    expect(deletionCovers({ issuedAt, receivedAt }, { deletableFrom }, T)).toBe(isCovered);
  });
});

describe('when reports of a 3-of-4 federation are merged', () => {
  const report = (index: number, receivedAt: number | null, more: Partial<HistoryReport> = {}): HistoryReport => ({
    index: parseGuardianIndex(index),
    isWitness: true,
    ownerKey: 'key',
    entries: receivedAt === null ? [] : [{ text: 'policy', shared: true, receivedAt, planKey: null }],
    ...more,
  });
  const merge = (...reports: HistoryReport[]) => mergeReports(reports, FederationSize.of(4, 3, 3), T);

  it('takes the q-th earliest time, so that one guardian moves it neither back nor forward', () => {
    const honest = [report(1, 10), report(2, 20), report(3, 30)];
    expect(merge(...honest, report(4, 0)).entries).toMatchObject([{ isConfirmed: true, receivedAt: 20 }]);
    expect(merge(...honest, report(4, T + HOUR)).entries).toMatchObject([{ isConfirmed: true, receivedAt: 30 }]);
  });

  it.each([
    ['does not list it', report(3, null, { ownerKey: 'other' })],
    ['is a repeat', report(2, 5)],
    ['is not of a guardian in office', report(3, 5, { isWitness: false })],
  ])('keeps a statement, dated now, and names no owner key when the q-th report %s', (_, last) => {
    expect(merge(report(1, 10), report(2, 20), last)).toMatchObject({
      ownerKey: null,
      entries: [{ text: 'policy', isConfirmed: false, receivedAt: T }],
    });
  });

  it('names the owner key that q guardians name', () => {
    expect(merge(report(1, 1, { ownerKey: 'thief' }), report(2, 1), report(3, 1), report(4, 1)).ownerKey).toBe('key');
  });
});
