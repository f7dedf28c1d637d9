/** Continues the take-over of wills during a check-up, weeks after the owner last looked at her claim. */
import type { FederationId } from '@wardkeep/protocol/internal';
import { readState, type ClientContext, type StoredClaim } from '../../core/index.js';
import { changeClaim, loadClaim } from '../claim/claim-session.js';
import { isFinished, isRecovery } from '../claim/erased-secrets.js';
import { eraseSessionKeys } from '../finish-recovery.js';
import { queryCurrent, settleWills } from './take-over-wills.js';

const ENDED = ['expired', 'rejected', 'withdrawn'] as const;

const isRunning = (claim: StoredClaim): boolean =>
  isRecovery(claim) && !isFinished(claim) && ENDED.every((status) => status !== claim.status);

/** Makes no request without an unfinished recovery. If guardians are unreachable or refuse, the next check-up tries again. */
export async function resumeWills(context: ClientContext, federationId: FederationId): Promise<void> {
  const { claims } = await readState(context);
  for (const { claimId } of claims.filter((each) => each.federationId === federationId && isRunning(each))) {
    const { claim, responses } = await queryCurrent(context, await loadClaim(context, claimId));
    const { wills, failure } = await settleWills(context, claim, responses);
    const reporters = (status: string) =>
      [...responses].flatMap(([index, each]) => (each.status === status ? [index] : []));
    const status = ENDED.find((each) => claim.federation.config.size.hasApprovalQuorum(reporters(each)));
    if (status !== undefined && failure === null) await changeClaim(context, claimId, (old) => ({ ...old, status }));
    if (wills.some((will) => will.status === 'taken-over'))
      await eraseSessionKeys(context, await loadClaim(context, claimId));
  }
}
