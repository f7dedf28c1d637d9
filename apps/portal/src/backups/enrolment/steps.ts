const STEPS = ['secret', 'owner', 'review'] as const;

export type Step = (typeof STEPS)[number];

/** Number of history entries before each step. */
export const BEFORE: Readonly<Record<Step, number>> = Object.freeze({ secret: 0, owner: 1, review: 2 });

/** Returns the step's number, from 1, and the total. `earlier` steps come before the secret. */
export function placeOf(step: Step, earlier: number): readonly [number, number] {
  return [earlier + STEPS.indexOf(step) + 1, earlier + STEPS.length];
}
