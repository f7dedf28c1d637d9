import { useCallback, useState } from 'react';
import { NOBODY, type OwnerDraft, type Person } from './person.js';

/**
 * Form state kept in `sessionStorage`, because phones reload pages under memory pressure. Not for secrets.
 *
 * @returns the value, a setter, and a function that deletes the stored copy
 */
export function useSessionState<T>(key: string, first: T): readonly [T, (typed: T) => void, () => void] {
  const [value, setValue] = useState((): T => {
    const kept = sessionStorage.getItem(key);
    return kept === null ? first : (JSON.parse(kept) as T);
  });
  const keep = useCallback(
    (typed: T) => {
      setValue(typed);
      sessionStorage.setItem(key, JSON.stringify(typed));
    },
    [key],
  );
  const forget = useCallback(() => sessionStorage.removeItem(key), [key]);
  return [value, keep, forget];
}

/** An identity stored with {@link useSessionState}. `claimId` gives the correction of a claim its own entry. */
export function useSessionPerson(
  first = NOBODY,
  claimId = '',
): readonly [Person, (person: Person) => void, () => void] {
  return useSessionState(`wardkeep-person${claimId}`, first);
}

export const NEW_OWNER: OwnerDraft = Object.freeze({ identity: NOBODY.identity });

/** The owner's details during an enrolment, which the welcome begins. `backupId` gives a renewal or a plan its own entry. */
export function useSessionOwner(
  first = NEW_OWNER,
  backupId = '',
): readonly [OwnerDraft, (owner: OwnerDraft) => void, () => void] {
  return useSessionState(`wardkeep-owner${backupId}`, first);
}
