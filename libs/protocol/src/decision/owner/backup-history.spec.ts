import { describe, expect, it } from '@jest/globals';
import { encodeBase64url, sha256, signingKeyPairFromSeed, utf8 } from '@wardkeep/crypto/internal';
import { FederationSize } from '../../membership/federation-size.js';
import { signStatement } from '../../statements/envelope.js';
import { deletionCovers, readCommit, committedPartId } from './backup-history.js';
import { hasFreshReceipts } from '../../backups/succession.js';

const HOUR = 3_600_000;
const T = Date.UTC(2031, 0, 1);
const idOf = (name: string): never => encodeBase64url(sha256(utf8(name))) as never;

describe('reading a commit', () => {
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

  it("ignores one guardian's receipt with a different policy and time, even when duplicated", () => {
    const odd = receipt(1, 'earlier', T + 1000 * HOUR);
    const receipts = [odd, odd, odd, receipt(2, 'staged', T), receipt(3, 'staged', T)];
    expect(readCommit({ issuedAt: T + 5, receipts })).toMatchObject({
      policyId: idOf('staged'),
      committedAt: T + 5,
      deletableFrom: T + 5,
    });
  });

  it.each([0, 1, 2])('follows the majority if the odd receipt is at position %i', (at) => {
    const receipts = [receipt(2, 'staged', T), receipt(3, 'staged', T)].toSpliced(
      at,
      0,
      receipt(1, 'earlier', T + HOUR),
    );
    expect(readCommit({ issuedAt: T, receipts })).toMatchObject({ policyId: idOf('staged'), committedAt: T });
    expect(committedPartId({ receipts })).toBe(idOf('part'));
  });

  it('finds it fresh while enough distinct signers must keep their shares for another hour', () => {
    const receipts = [receipt(1, 'staged', T), ...[2, 3, 3].map((index) => receipt(index, 'staged', T + HOUR))];
    const end = T + (30 * 24 - 1) * HOUR;
    expect([end - 1, end].map((now) => hasFreshReceipts({ receipts }, FederationSize.of(3, 2, 2), now))).toEqual([
      true,
      false,
    ]);
  });

  it("uses the receipts' times when the owner's clock is behind", () => {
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
