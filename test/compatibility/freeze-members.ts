// The part of a release's fixtures that holds a member list, with a used slip and an open one.
import { addMember, slipFrom } from '../e2e/support/claims/slips.js';
import { enrolOwner, ownerNamed, type Stage, stateOf } from './freeze-stage.js';
import type { FrozenMembers } from './release-set.js';

/** Guardian 1 lists two members, of whom one enrols. A later reshare encrypts the list again and hands the other slip over. */
export async function listMembers(stage: Stage): Promise<FrozenMembers> {
  const founders = stage.nodes.slice(0, -1);
  const [enrolled, invited] = [ownerNamed('Wanjiru'), ownerNamed('Kiplagat')];
  const phone = '+254712345678';
  const used = await slipFrom(founders, await addMember(founders[0]!, { ...enrolled.identity, phone }));
  await enrolOwner(stage.cli, used, enrolled, stateOf(stage, 'member'));
  const slip = await slipFrom(founders, await addMember(founders[0]!, invited.identity));
  return { enrolled: { ...enrolled, phone }, invited: { ...invited, slip } };
}
