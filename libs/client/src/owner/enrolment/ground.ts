/** Makes sure that guardians can match a backup that is locked by a name to its owner (docs/protocol/backups.md). */
import { findOwnerMail, type Plan } from '@wardkeep/protocol/internal';
import { getFederationState, InputError, type DeviceState, type StoredBackup } from '../../core/index.js';
import { isSamePerson } from '../life-events/same-person.js';
import type { DeviceOwnerKey } from '../owner-key.js';
import { readPlan } from '../read-policy.js';
import { hasNameLock } from '../version-locks.js';

type Ground = StoredBackup['ground'];

const groundMissing = (): InputError =>
  new InputError(
    'GROUND_MISSING',
    'a backup that is locked by a name needs a phone number with its country code, a mail address, a slip or a saved kit',
  );

/** Whether a plan has a number or an address that a claimant can state. */
async function hasContact(plan: Plan | null | undefined): Promise<boolean> {
  if (!plan) return false;
  if (findOwnerMail(plan) !== null) return true;
  if (plan.owner.contact === '') return false;
  const { findPhoneNumbers } = await import('@wardkeep/protocol/internal/phone-number');
  return findPhoneNumbers(plan.owner.contact).length > 0;
}

interface NewVersion extends Pick<StoredBackup, 'federationId' | 'identity'> {
  readonly plan: Plan | undefined;
  readonly savesKit: boolean;
  /** The backup with the policy that the version replaces. */
  readonly standing: StoredBackup | undefined;
  readonly owner: DeviceOwnerKey;
}

/**
 * The ground to store with a new version. A recovered backup without a contact was enrolled on a slip or a kit of which this
 * device knows nothing, so its renewal goes ahead and asks for a new kit.
 *
 * @throws InputError GROUND_MISSING
 */
export async function groundOf(state: DeviceState, version: NewVersion, now: number): Promise<Ground> {
  const { federationId, identity, plan, savesKit, standing, owner } = version;
  const replaced = standing && hasNameLock(standing) ? standing : undefined;
  if (replaced?.ground === 'kit' || replaced?.ground === 'slip') return replaced.ground;
  if (isSamePerson(getFederationState(state, federationId).slipOwner, identity, now)) return 'slip';
  if (await hasContact(plan)) return undefined;
  if (savesKit || (replaced !== undefined && !(await hasContact(await readPlan(replaced, owner))))) return 'kit-due';
  throw groundMissing();
}

/** @throws InputError GROUND_MISSING if a change of plan would remove the only ground. She can save a kit first */
export async function requireGroundKept(ground: Ground, before: Plan | null, after: Plan | undefined): Promise<void> {
  if (ground === 'kit' || ground === 'slip' || (await hasContact(after))) return;
  if (await hasContact(before)) throw groundMissing();
}
