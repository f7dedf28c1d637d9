import type { Dispute } from '@wardkeep/client/internal';
import { formatTime } from '../terminal/time.js';

/** The next step of a disputed claim or item, without a full stop. */
export const disputeStep = ({ endsAt }: Dispute): string =>
  endsAt === null
    ? 'ask the guardians to override the stolen key for this claim, which then takes 7 days, or 90 for heirs'
    : `the guardians have overridden the stolen key, and the claim goes on ${formatTime(endsAt)}`;

export const describeDispute = (dispute: Dispute): string => `disputed; ${disputeStep(dispute)}`;

/** The status of a claim or backup as people are told it. */
export const shownStatus = ({ status, dispute }: { readonly status: string; readonly dispute?: Dispute }): string =>
  status === 'vetoed' && dispute !== undefined ? 'disputed' : status;
