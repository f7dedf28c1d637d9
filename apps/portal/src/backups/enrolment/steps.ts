const STEPS = ['secret', 'owner', 'review'] as const;

/** `family` is optional, and branches off the review. */
export type Step = (typeof STEPS)[number] | 'family';

/** Number of history entries before each step. */
export const BEFORE: Readonly<Record<Step, number>> = Object.freeze({ secret: 0, owner: 1, review: 2, family: 3 });

/** Returns the step's number, from 1, and the total. `earlier` steps come before the secret. */
export function placeOf(step: Step, earlier: number): readonly [number, number] {
  return [earlier + STEPS.indexOf(step === 'family' ? 'review' : step) + 1, earlier + STEPS.length];
}
