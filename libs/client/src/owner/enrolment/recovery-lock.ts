/** What locks a version's recovery path: the owner's name, or also her memorable information. */
import { normalizeIdentity, type IdentityInput, type LookupId } from '@wardkeep/protocol/internal';
import { InputError } from '../../core/index.js';

interface LockRequest {
  readonly identity: IdentityInput | LookupId;
  readonly memorable?: string | null | undefined;
  readonly lock?: 'name' | undefined;
}

/**
 * @returns the text from which the path's key derives; null for a will
 * @throws InputError MEMORABLE_MISSING unless the request chooses a lock; INPUT_INVALID if it chooses both
 */
export function recoveryLockOf(
  { identity, memorable, lock }: LockRequest,
  now: number,
): { readonly unlock: 'memorable' | 'name'; readonly words: string } | null {
  if (lock !== 'name') {
    if (memorable === undefined)
      throw new InputError('MEMORABLE_MISSING', "a backup needs memorable information, or lock: 'name'");
    return memorable === null ? null : { unlock: 'memorable', words: memorable };
  }
  if (typeof memorable === 'string')
    throw new InputError('INPUT_INVALID', "lock: 'name' takes no memorable information");
  if (identity instanceof Uint8Array)
    throw new InputError('INPUT_INVALID', "lock: 'name' needs the identity as written, not a lookup id");
  return { unlock: 'name', words: normalizeIdentity(identity, now).canonical };
}
