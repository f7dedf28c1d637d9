/** Lets a wizard save the forms of a step before it leaves that step. */
import { createContext, useContext, useEffect } from 'react';

/** Saves what was typed, if anything. Resolves to false if input remains unsaved. */
export type SaveTyped = () => Promise<boolean>;

/** The forms of the step that is shown; null outside a wizard. */
export const StepForms = createContext<Set<SaveTyped> | null>(null);

export function useSaveOnLeave(save: SaveTyped): void {
  const forms = useContext(StepForms);
  useEffect(() => {
    forms?.add(save);
    return () => void forms?.delete(save);
  }, [forms, save]);
}

/** Whether a request succeeded. Its form shows the error of one that did not. */
export const hasSucceeded = (request: Promise<unknown>): Promise<boolean> =>
  request.then(
    () => true,
    () => false,
  );

/** Saves one form after another, because each may ask the operator to sign in again. */
export async function saveAll(forms: ReadonlySet<SaveTyped>): Promise<boolean> {
  const results = [];
  // A copy, because a form registers again each time it is drawn.
  for (const save of Array.from(forms)) results.push(await save());
  return !results.includes(false);
}
