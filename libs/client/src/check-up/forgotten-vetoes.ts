/** Repeats the owner's vetoes that a restore may have forgotten (promise 3). It signs nothing new. */
import { isClosedStatus, type FederationId } from '@wardkeep/protocol/internal';
import { readState, type ClientContext } from '../core/index.js';
import { sendUnconfirmed } from '../core/send-unconfirmed.js';
import type { ReportedClaim } from '../owner/health/result.js';
import { resendVetoes, storedVetoesOf } from '../owner/veto.js';

/** A release is shown whether or not a veto followed it. */
const isRunning = ({ reports }: ReportedClaim): boolean =>
  [...reports.values()].some(({ status }) => !isClosedStatus(status) && status !== 'released');

/** @param areStrangers - whether the nodes have forgotten a reshare. The device cannot ask those for their claims */
export async function repeatForgottenVetoes(
  context: ClientContext,
  federationId: FederationId,
  claims: readonly ReportedClaim[],
  areStrangers: boolean,
): Promise<void> {
  const vetoes = storedVetoesOf(await readState(context), federationId);
  if (vetoes.length === 0) return;
  if (areStrangers)
    return sendUnconfirmed(
      context,
      federationId,
      vetoes.map(({ text }) => text),
    );
  const running = claims.filter(isRunning);
  const forgotten = vetoes.filter(({ body }) => running.some(({ claimId }) => claimId === body.claimId));
  await resendVetoes(context, forgotten);
}
