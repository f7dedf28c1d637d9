/** What locks a version's recovery path: the owner's name, or also her memorable information. */
import {
  LIMITS,
  normalizeIdentity,
  ProtocolError,
  type IdentityInput,
  type LookupId,
  type RecoveryPolicy,
  type SealedConfig,
} from '@wardkeep/protocol/internal';
import { InputError } from '../../core/index.js';

interface LockRequest {
  readonly identity: IdentityInput | LookupId;
  readonly memorable?: string | null | undefined;
  readonly lock?: 'name' | undefined;
  readonly isUnattended?: boolean | undefined;
  readonly inheritance?: { readonly phrase: unknown } | null | undefined;
}

/**
 * @returns the text from which the path's key derives; null for a will
 * @throws InputError MEMORABLE_MISSING unless the request chooses a lock; INPUT_INVALID if it asks for more than its lock allows
 */
export function recoveryLockOf(
  { identity, memorable, lock, isUnattended, inheritance }: LockRequest,
  now: number,
): { readonly unlock: 'memorable' | 'name'; readonly words: string } | null {
  if (lock !== 'name') {
    if (memorable === undefined)
      throw new InputError('MEMORABLE_MISSING', "a backup needs memorable information, or lock: 'name'");
    if (isUnattended === true) throw new InputError('INPUT_INVALID', "isUnattended needs lock: 'name'");
    return memorable === null ? null : { unlock: 'memorable', words: memorable };
  }
  if (typeof memorable === 'string')
    throw new InputError('INPUT_INVALID', "lock: 'name' takes no memorable information");
  if ((inheritance?.phrase ?? null) !== null)
    throw new InputError('INPUT_INVALID', "lock: 'name' takes no phrase for heirs: name the heirs instead");
  if (identity instanceof Uint8Array)
    throw new InputError('INPUT_INVALID', "lock: 'name' needs the identity as written, not a lookup id");
  return { unlock: 'name', words: normalizeIdentity(identity, now).canonical };
}

/**
 * Guardians would wait seven days all the same, so the owner must not be led to expect less (promise 2).
 *
 * @throws ProtocolError POLICY_INVALID
 */
export function requireDelayForName(policy: RecoveryPolicy | undefined, { policies }: SealedConfig): void {
  const least = LIMITS.recoveryDelaySeconds;
  const { delaySeconds = least } = policy ?? {};
  if (delaySeconds < least && policies.trial !== true)
    throw new ProtocolError(
      'POLICY_INVALID',
      `delaySeconds must be at least ${String(least)} (seven days) for a backup that is locked by a name, got ${String(delaySeconds)}`,
    );
}
