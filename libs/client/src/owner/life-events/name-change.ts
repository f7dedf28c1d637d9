/** Tracks a change of name. The name is sealed into each version, so every item needs a renewal (docs/adr/devices.md). */
import { normalizeIdentity, requireWholeName, type BackupId, type IdentityInput } from '@wardkeep/protocol/internal';
import {
  changeState,
  InputError,
  readState,
  type ClientContext,
  type DeviceState,
  type StoredBackup,
} from '../../core/index.js';
import { isInUse } from '../doubted.js';
import { haveSameOwner, isSamePerson, nameChangesOf, type NameChange } from './same-person.js';
import { storedIdentityOf } from './stored-identity.js';

/** Input to {@link startNameChange}. */
export interface NameChangeRequest {
  /** The new name, as written in the owner's identity document. */
  readonly identity: IdentityInput;
  /** Her items. Optional if the device knows that all of its items belong to one person. */
  readonly backupIds?: readonly BackupId[] | undefined;
}

const keptItems = ({ backups }: DeviceState): StoredBackup[] => backups.filter(isInUse);

/**
 * Notes on the device which items are to get a new name. Makes no request: renew each with `renew`.
 *
 * @example
 * ```ts
 * await startNameChange(context, { identity: { ...identity, surname: 'Berg' } });
 * ```
 * @throws InputError NOT_ENROLLED; INPUT_INVALID if it is unclear whose name changes, or the items have that name
 * @throws ProtocolError as `normalizeIdentity`
 */
export async function startNameChange(
  context: ClientContext,
  { identity, backupIds }: NameChangeRequest,
): Promise<void> {
  const now = context.clock.now();
  requireWholeName(identity);
  normalizeIdentity(identity, now);
  await changeState(context, (state) => {
    const newIdentity = storedIdentityOf(state, identity);
    if (newIdentity === undefined) throw new InputError('INPUT_INVALID', 'the name is too long');
    const chosen = keptItems(state).filter(({ backupId }) => backupIds?.includes(backupId) ?? true);
    const [first, ...others] = chosen;
    if (first === undefined || chosen.length < new Set(backupIds).size)
      throw new InputError('NOT_ENROLLED', 'this device has no such backup, or it was deleted');
    if (backupIds === undefined && !others.every((other) => haveSameOwner(first, other, now)))
      throw new InputError('INPUT_INVALID', 'these backups may belong to several people: specify which are yours');
    if (chosen.every((item) => isSamePerson(item.identity, identity, now)))
      throw new InputError('INPUT_INVALID', 'these backups already have this name');
    return {
      ...state,
      backups: state.backups.map((item) => (chosen.includes(item) ? { ...item, newIdentity } : item)),
    };
  });
}

/**
 * Lists the changes of name under way, one for each person. Makes no request.
 *
 * @example
 * ```ts
 * for (const { remaining } of await listNameChanges(context)) console.log(remaining.map(({ label }) => label));
 * ```
 */
export async function listNameChanges(context: ClientContext): Promise<readonly NameChange[]> {
  const brief = ({ federationId, backupId, label }: StoredBackup) => ({ federationId, backupId, label });
  return nameChangesOf(keptItems(await readState(context)), context.clock.now()).map(
    ({ identity, renewed, remaining }) => ({ identity, renewed: renewed.map(brief), remaining: remaining.map(brief) }),
  );
}

/**
 * Forgets a change of name, once the owner has replaced her kit and letters or has given it up. Every item keeps the name
 * that it has now.
 *
 * @example
 * ```ts
 * await endNameChange(context, { ...identity, surname: 'Berg' });
 * ```
 * @param identity - the new name
 */
export async function endNameChange(context: ClientContext, identity: IdentityInput): Promise<void> {
  const now = context.clock.now();
  await changeState(context, (state) => ({
    ...state,
    backups: state.backups.map((item) => {
      const { newIdentity, ...ended } = item;
      return isSamePerson(newIdentity, identity, now) ? ended : item;
    }),
  }));
}
