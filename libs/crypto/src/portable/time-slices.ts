/**
 * Shares the JavaScript thread with the host's user interface. The bundler turns every async function of the portable
 * build into a generator that runs here, so any `await` returns to the event loop once the time slice is used up.
 */
import { setTimeout } from './globals.js';
import { findHost } from './host.js';

const SLICE_MS = 8;

const waiting: (() => void)[] = [];
/** Null once the event loop has had its turn. */
let sliceStart: number | null = null;

/** Starts a slice if none is running. */
export function hasTime(): boolean {
  if (findHost() === null) return true;
  if (sliceStart === null) {
    setTimeout(nextSlice, 0);
    sliceStart = Date.now();
  }
  return Math.abs(Date.now() - sliceStart) < SLICE_MS;
}

function nextSlice(): void {
  sliceStart = null;
  while (waiting.length > 0 && hasTime()) waiting.shift()?.();
}

function resume(step: () => void): void {
  if (waiting.length === 0 && hasTime()) step();
  else waiting.push(step);
}

/** Makes an async function from a generator function that yields what it awaits. */
export function timeSliced<This, Args extends unknown[]>(body: (this: This, ...args: Args) => Generator) {
  return function (this: This, ...args: Args): Promise<unknown> {
    return new Promise((resolve, reject) => {
      const generator = body.apply(this, args);
      const step = (method: 'next' | 'throw', input?: unknown): void => {
        try {
          const result: IteratorResult<unknown, unknown> = generator[method](input);
          if (result.done === true) resolve(result.value);
          else
            Promise.resolve(result.value).then(
              (value) => resume(() => step('next', value)),
              (error: unknown) => resume(() => step('throw', error)),
            );
        } catch (error) {
          // eslint-disable-next-line typescript/prefer-promise-reject-errors -- an async function rejects with whatever it throws
          reject(error);
        }
      };
      // The part before the first `await` must run at once, but counts towards the slice.
      hasTime();
      step('next');
    });
  };
}
