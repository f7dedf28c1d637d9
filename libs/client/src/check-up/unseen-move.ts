/** Keeps a change of guardians until the owner has seen it. A check-up reports it only once, and she needs a new kit. */
import type { FederationId } from '@wardkeep/protocol/internal';
import { changeState, type ClientContext, type DeviceState } from '../core/index.js';
import type { EpochTransition } from '../owner/health/result.js';

type Context = Pick<ClientContext, 'store'>;

async function setMove(
  context: Context,
  id: FederationId,
  moved: DeviceState['federations'][number]['moved'],
): Promise<void> {
  await changeState(context, (state) => ({
    ...state,
    federations: state.federations.map((each) => (each.federationId === id ? { ...each, moved } : each)),
  }));
}

export const saveMove = (context: Context, federationId: FederationId, move: EpochTransition): Promise<void> =>
  setMove(context, federationId, { ...move, left: [...move.left], joined: [...move.joined] });

export const forgetMove = (context: Context, federationId: FederationId): Promise<void> =>
  setMove(context, federationId, undefined);
