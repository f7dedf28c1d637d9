/** Marks where the portable build may return to the event loop (docs/adr/wallets.md). Elsewhere the marks do nothing. */
import type { Primitive, PrimitiveName } from '../portable/primitive-types.js';

export type { Primitive };

/** Lets {@link inSteps} pause before a call of this function, and lets the host replace it under the given name. */
export const costly = <F extends Primitive>(primitive: F, _name?: PrimitiveName): F => primitive;

/** Whether the host of the portable build supplies this primitive. */
export const isHosted = (_name: PrimitiveName): boolean => false;

/**
 * Runs a synchronous computation. The portable build interrupts it between primitives and starts it again, so it must be
 * deterministic and safe to repeat: it must not read the clock, draw randomness or wipe its inputs.
 */
export const inSteps = async <T>(compute: () => T): Promise<T> => compute();

/** Separates two long computations. */
export const pause = (): Promise<void> => Promise.resolve();
