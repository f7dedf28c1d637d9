/** Remembers that the owner has looked at her backups, so that `listTasks` asks again only after a while. */
import type { FederationId } from '@wardkeep/protocol/internal';
import { changeState, type ClientContext } from '../core/index.js';
import { CURRENT_FOR_MS } from '../core/refresh-federation.js';

/** Call it once she has seen a check-up that guardians answered. Makes no request, so the next enrolment still confirms the config. */
export async function recordReview(
  context: Pick<ClientContext, 'store' | 'clock'>,
  federationId: FederationId,
): Promise<void> {
  const at = context.clock.now() - CURRENT_FOR_MS;
  await changeState(context, (state) => ({
    ...state,
    federations: state.federations.map((each) =>
      each.federationId === federationId && each.checkedAt < at ? { ...each, checkedAt: at } : each,
    ),
  }));
}
