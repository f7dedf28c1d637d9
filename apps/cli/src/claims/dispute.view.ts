import type { Dispute } from '@wardkeep/client/internal';
import { formatTime } from '../terminal/time.js';

const OVERRIDE = 'override the stolen key for this claim, which then takes 7 days, or 90 for heirs';

/** A thief's veto looks like the owner's until guardians override the key, which they can do for the vetoed claim. */
export const VETO_STEP = `if someone else has the owner's device, keep this claim. Ask the guardians to approve it and to ${OVERRIDE}. A veto by the owner is final.`;

/** The next step of a disputed claim or item, without a full stop. */
export const disputeStep = ({ endsAt }: Dispute): string =>
  endsAt === null
    ? `ask the guardians to ${OVERRIDE}`
    : `the guardians have overridden the stolen key, and the claim goes on ${formatTime(endsAt)}`;

export const describeDispute = (dispute: Dispute): string => `disputed; ${disputeStep(dispute)}`;

/** A dispute hides from heirs whether an item names them, so it may be a sibling's or a namesake's. */
export const describeHeirsDispute = (dispute: Dispute): string =>
  dispute.endsAt === null ? `disputed; if it was left to you, ${disputeStep(dispute)}` : describeDispute(dispute);

/** The status of a claim or backup as people are told it. */
export const shownStatus = ({ status, dispute }: { readonly status: string; readonly dispute?: Dispute }): string =>
  status === 'vetoed' && dispute !== undefined ? 'disputed' : status;
