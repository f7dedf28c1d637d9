// The conditions that a device signs for a change.
import { type Change, peopleOf, type Person, withPerson } from '../world.js';
import { heirOf, pathsFor, type Unsigned } from './records.js';

/**
 * @param stored - the item's newest policy, whoever signed it; undefined in an enrolment
 * @returns null if the device finds nothing to change
 */
export function editedPaths(
  stored: Unsigned,
  change: Exclude<Change, { kind: 'deletion' | 'check-in' }>,
  by: Person,
  isWill: boolean,
): Unsigned {
  const present = stored === undefined ? null : heirOf(stored);
  if (change.kind === 'addition' && (present === null || peopleOf(present).includes(change.person))) return null;
  const heir = change.kind === 'addition' ? withPerson(present!, change.person) : change.heir;
  if (heir === 'unchanged') return stored.body.paths;
  const paths = pathsFor(heir, by, isWill);
  const isEdit = by === 'Ada' || change.kind === 'addition';
  return isEdit && !isWill && stored !== undefined ? { ...paths, recovery: stored.body.paths.recovery } : paths;
}
