import { type ChangeAfterLoss, findChangeAfterLoss, type LossViewer } from '@wardkeep/protocol/internal';
import type { ClaimSnapshot } from './claim-snapshot.js';

export const lossViewerOf = ({ claim, membership }: ClaimSnapshot): LossViewer => ({
  claimId: claim.claim_id,
  kind: claim.kind,
  size: membership.size,
});

export const changeAfterLossOf = (snapshot: ClaimSnapshot, backupId: string): ChangeAfterLoss | null =>
  findChangeAfterLoss(backupId, snapshot.backups, lossViewerOf(snapshot));
