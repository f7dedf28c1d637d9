/**
 * The Comlink interfaces of page and worker. Both use the worker's own channel, so progress and secrets always arrive before the
 * result. `Comlink.proxy` callbacks would each get a separate channel, without that ordering.
 */
import type { SeedDoubt } from '@wardkeep/protocol/internal';
import { type Endpoint, transfer } from 'comlink';
import type { ProgressEvent } from '../../core/index.js';
import type { OperationName } from '../operations.js';
import { encodeValue } from './codec.js';

/** One end of the channel: a `Worker` on the page, the global scope in the worker. */
export interface ChannelEnd {
  postMessage(message: unknown, transfer: Transferable[]): void;
  addEventListener(type: 'message', listener: (event: MessageEvent) => void): void;
}

/** A value from {@link encodeValue}. */
interface Message {
  readonly value: unknown;
}

/** Errors are returned, because Comlink would strip the class and fields of a thrown one. */
export interface Settled extends Message {
  readonly isError: boolean;
}

/** Exposed by the worker. The page chooses the ids. */
export interface WorkerApi {
  run(id: number, operation: OperationName, args: Message): Promise<Settled>;
  abort(id: number): void;
}

/** Exposed by the page. */
export interface PageApi {
  progress(id: number, event: ProgressEvent): void;
  /** Delivers recovered secrets while the call continues. */
  secrets(id: number, secrets: Message, doubt?: SeedDoubt): void;
}

/** Encodes a value, and marks the copies of its secrets for transfer. */
export function toMessage(content: unknown, isError = false): Settled {
  const { value, transfer: buffers } = encodeValue(content);
  return transfer({ value, isError }, buffers);
}

/** Comlink needs `removeEventListener` only to release a proxy, and these live as long as the worker. */
export const toEndpoint = (end: ChannelEnd): Endpoint => ({
  postMessage: (message, buffers = []) => end.postMessage(message, buffers),
  addEventListener: (_type, listener) => end.addEventListener('message', listener as EventListener),
  removeEventListener: () => undefined,
});
