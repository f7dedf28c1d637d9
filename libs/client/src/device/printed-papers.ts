/** Remembers which home the owner's papers name, so that `listTasks` can ask for new ones. */
import type { FederationId } from '@wardkeep/protocol/internal';
import { changeState, type ClientContext } from '../core/index.js';

/** @param home - the address on the papers that she has just printed or downloaded */
export async function recordPrinting(
  context: Pick<ClientContext, 'store'>,
  federationId: FederationId,
  paper: 'kit' | 'letters',
  home: string,
): Promise<void> {
  await changeState(context, (state) => ({
    ...state,
    federations: state.federations.map((each) =>
      each.federationId === federationId ? { ...each, printedHomes: { ...each.printedHomes, [paper]: home } } : each,
    ),
  }));
}
