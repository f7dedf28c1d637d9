import { FederationSize } from '@wardkeep/protocol/internal';

export type Thresholds = Pick<FederationSize, 'recoverThreshold' | 'approvalThreshold'>;

/** Null means unedited: the threshold then follows the number of guardians. */
export type ThresholdsDraft = { readonly [Name in keyof Thresholds]: number | string | null };

export const thresholdsOf = (draft: ThresholdsDraft, usual: Thresholds): Thresholds => ({
  recoverThreshold: Number(draft.recoverThreshold ?? usual.recoverThreshold),
  approvalThreshold: Number(draft.approvalThreshold ?? usual.approvalThreshold),
});

/** Returns null for an invalid combination. */
export function sizeOf(guardians: number, { recoverThreshold, approvalThreshold }: Thresholds): FederationSize | null {
  try {
    return FederationSize.of(guardians, recoverThreshold, approvalThreshold);
  } catch {
    return null;
  }
}
