import { changeState, ClientError, type ClientContext } from '@wardkeep/client/internal';

export const isClaimOpen = (error: unknown): boolean => error instanceof ClientError && error.code === 'CLAIM_OPEN';

/**
 * Saves or checks in during a claim without an answer to it, as an old or altered app can. For tests of what nodes then do. The
 * device is made to believe that it has just asked, and that no claim was open then.
 */
export async function withoutAsking<T>(device: ClientContext, operation: () => Promise<T>): Promise<T> {
  try {
    return await operation();
  } catch (error) {
    if (!isClaimOpen(error)) throw error;
    await forgetQuestion(device);
    return operation();
  }
}

export const forgetQuestion = (device: ClientContext): Promise<unknown> =>
  changeState(device, (state) => ({
    ...state,
    owners: state.owners.map((owner) => ({
      ...owner,
      claimsAsked: owner.claimsAsked && { ...owner.claimsAsked, claimIds: [] },
    })),
  }));
