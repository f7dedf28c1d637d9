/** Collects the receipts of guardians that got their parcel after a commit without a spare. */
import { CryptoError } from '@wardkeep/crypto/internal';
import { ProtocolError, verifyReceipt, type CheckUpResponse, type Membership } from '@wardkeep/protocol/internal';
import type { StoredBackup } from '../core/index.js';
import { lacksSpare } from '../owner/enrolment/spare.js';
import { versionOf } from '../owner/enrolment/stored-enrolment.js';

/** @param holders - the responses of the guardians that proved their parts in this check-up, by index */
export function withLateReceipts(
  stored: StoredBackup,
  holders: readonly (readonly [number, Pick<CheckUpResponse, 'receipts'>])[],
  membership: Membership,
): StoredBackup['receipts'] {
  if (!lacksSpare(stored, membership)) return stored.receipts;
  const version = versionOf(stored);
  const late = holders.flatMap(([index, { receipts = [] }]) => {
    const receipt = receipts.find((text) => text.includes(version.manifestId));
    if (receipt === undefined || stored.receipts.some((known) => known.index === index)) return [];
    try {
      verifyReceipt(receipt, membership, version, { index, superseded: true });
      return [{ index, receipt }];
    } catch (error) {
      // One guardian's bad receipt must not hide the claims that this check-up reports.
      if (error instanceof ProtocolError || error instanceof CryptoError) return [];
      throw error;
    }
  });
  return [...stored.receipts, ...late].sort((a, b) => a.index - b.index);
}
