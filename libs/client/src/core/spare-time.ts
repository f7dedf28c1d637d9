/**
 * Bounds the time that one operation waits for guardians whom it could do without (docs/protocol/responses.md#slow-guardians).
 *
 * An operation has several rounds of requests, and each would like to hear every guardian. They share one allowance,
 * `patience.spareMs`. It is spent only once enough others have responded, so a line on which all are slow spends none.
 */
import { cryptoReady } from '@wardkeep/crypto/internal';
import type { ClientContext } from './context.js';
import type { GuardianApi } from './guardian-api.js';

/** Half of the three seconds that a person should wait at most: nodes wait briefly for a hanging peer too. */
const DEFAULT_SPARE_MS = 1500;

/**
 * Responses are never simultaneous. A shorter wait costs nothing, and a guardian who has not been slow gets this much even
 * after another has used up the allowance.
 */
const SPREAD_MS = 250;

/** Indexes repeat among the federations of one operation. */
const nameOf = ({ urls }: GuardianApi): string => urls.join(' ');

/** What one operation has spent of its allowance, and on whom. */
interface SpareTime {
  spentMs: number;
  readonly slow: Set<string>;
  /** Those who have responded in any round. */
  readonly heard: Set<string>;
}

/** Charges one round's waits to its operation. */
export class RoundWait {
  readonly #context: ClientContext;
  readonly #spare: SpareTime;
  /** The guardians for whom the round has been waiting since the last response. */
  #last: { readonly at: number; readonly awaited: readonly GuardianApi[] } = { at: 0, awaited: [] };
  /** When the round first had enough responses, and what the operation had left then. */
  #ending: { readonly at: number; readonly leftMs: number } | undefined;

  constructor(context: ClientContext) {
    this.#context = context;
    this.#spare = spareTimeOf(context);
  }

  /** The order in which to ask, if only some are needed. */
  slowLast(guardians: readonly GuardianApi[]): GuardianApi[] {
    return guardians.toSorted((a, b) => Number(this.#isSlow(a)) - Number(this.#isSlow(b)));
  }

  hear(guardian: GuardianApi): void {
    this.#spare.heard.add(nameOf(guardian));
  }

  /** Ends the wait so far, and begins one for these guardians, whom others could replace. */
  note(awaited: readonly GuardianApi[]): void {
    const [now, last] = [this.#context.clock.now(), this.#last];
    this.#last = { at: now, awaited };
    if (now - last.at < SPREAD_MS || last.awaited.length === 0) return;
    this.#spare.spentMs += now - last.at;
    for (const guardian of last.awaited) this.#spare.slow.add(nameOf(guardian));
  }

  /** As {@link note}, for a round that could end now. Returns the milliseconds for which it may still wait. */
  spareFor(awaited: readonly GuardianApi[]): number {
    const { clock, patience } = this.#context;
    this.note(awaited);
    this.#ending ??= { at: clock.now(), leftMs: (patience.spareMs ?? DEFAULT_SPARE_MS) - this.#spare.spentMs };
    const least = awaited.every((guardian) => this.#isSlow(guardian)) ? 0 : SPREAD_MS;
    return Math.max(this.#ending.leftMs, least) - (clock.now() - this.#ending.at);
  }

  #isSlow(guardian: GuardianApi): boolean {
    return this.#spare.slow.has(nameOf(guardian));
  }
}

/** A member of the context, so that every copy of it has the same allowance. */
const SPARE_TIME = Symbol('spare time');
type OperationContext = ClientContext & { readonly [SPARE_TIME]?: SpareTime | undefined };

/** A round outside any operation has the whole allowance. */
const spareTimeOf = (context: OperationContext): SpareTime =>
  context[SPARE_TIME] ?? { spentMs: 0, slow: new Set(), heard: new Set() };

/** Whether a guardian has responded at all in this operation. */
export const wasHeard = (context: ClientContext, guardian: GuardianApi): boolean =>
  spareTimeOf(context).heard.has(nameOf(guardian));

/** Whether this operation has waited for a guardian, and never heard from him. */
export const seemsToHang = (context: ClientContext, guardian: GuardianApi): boolean =>
  spareTimeOf(context).slow.has(nameOf(guardian)) && !wasHeard(context, guardian);

/** A context whose calls share one allowance. An operation that is part of another, by default its context's, shares that one's. */
export const asOneOperation = <Context extends ClientContext>(
  context: Context,
  whole: ClientContext = context,
): Context => ({
  ...context,
  [SPARE_TIME]: spareTimeOf(whole),
});

/** A context with a whole allowance, for each turn of a long wait: a guardian who was slow yesterday may be prompt today. */
export const asNewOperation = <Context extends ClientContext>(context: Context): Context =>
  asOneOperation({ ...context, [SPARE_TIME]: undefined });

/** The first step of an operation that can have more than one round: loads the cryptography, and opens the allowance. */
export async function beginOperation<Context extends ClientContext>(context: Context): Promise<Context> {
  await cryptoReady();
  return asOneOperation(context);
}

/** A context whose operations wait for every guardian, until he responds or has timed out. */
export const waitingForAll = <Context extends ClientContext>(context: Context): Context => ({
  ...context,
  patience: { ...context.patience, spareMs: Infinity },
});
