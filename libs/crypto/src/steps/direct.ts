/** Marks where the portable build may return to the event loop (docs/adr/wallets.md). Elsewhere the marks do nothing. */

/** A pure function of byte strings that takes an interpreter several milliseconds. */
export type Primitive = (...inputs: Uint8Array[]) => Uint8Array | boolean;

/** Lets {@link inSteps} pause before a call of this function. */
export const costly = <F extends Primitive>(primitive: F): F => primitive;

/**
 * Runs a synchronous computation. The portable build interrupts it between primitives and starts it again, so it must be
 * deterministic and safe to repeat: it must not read the clock, draw randomness or wipe its inputs.
 */
export const inSteps = async <T>(compute: () => T): Promise<T> => compute();

/** Separates two long computations. */
export const pause = (): Promise<void> => Promise.resolve();
