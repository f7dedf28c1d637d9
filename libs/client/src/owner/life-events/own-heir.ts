/** Finds an owner among her own heirs. */
import type { IdentityInput } from '@wardkeep/protocol/internal';
import { isAmong, type ItemNames } from './same-person.js';

/**
 * Whether the owner has named herself as an heir, which is of no use after her death. Names are compared as guardians
 * compare them. Show a warning, but let her continue.
 *
 * @param owner - her identity, or a backup of hers. A backup that does not remember her name gives false.
 * @param now - milliseconds since 1970
 */
export function namesOwnerAsHeir(
  owner: IdentityInput | ItemNames,
  heirs: readonly IdentityInput[],
  now: number,
): boolean {
  const names = 'surname' in owner ? [owner] : [owner.identity, owner.newIdentity];
  return heirs.some((heir) => isAmong(names, heir, now));
}
