import type { IncomingMessage } from 'node:http';
import type { AnsweredRequest, OperatorRole } from '@wardkeep/protocol/internal';
import type { Payload } from './body-reader.service.js';
import type { RequestQueue } from './request-queue.js';

export type ListenerName = 'public' | 'admin' | 'console';

/** An authenticated operator, or the console user. */
export type OperatorCaller = {
  readonly kind: 'operator';
  /** Account name, or `console`. */
  readonly name: string;
  readonly role: OperatorRole;
  readonly via: 'admin' | 'console';
  /** Id of the login; absent at the console. */
  readonly loginId?: string;
  /** For cookie logins: when the step-up authentication expires. Absent for bearer tokens. */
  readonly steppedUpUntil?: number;
  /** Whether the login is one of the internet listener. */
  readonly isInternet?: boolean;
};

/** Someone whom this node knows, and whom a request names as its sender. */
export type Sender = {
  readonly kind: 'code' | 'invite' | 'owner' | 'claim' | 'pause';
  /** Unique within its kind. */
  readonly id: string;
  /** How many allowances it gets, if more than one. */
  readonly shares?: number;
  /** Set if a stranger can make any number of such senders. */
  readonly isSelfMade?: boolean;
  /** Set if the proof is good for one request only. */
  readonly nonce?: string;
  /** Verifies the proof, which costs more than finding the sender. */
  isProven(): boolean;
};

/** Per-request state that the listener and the access guard attach. */
export type RequestContext = {
  readonly id: string;
  readonly listener: ListenerName;
  /** Set by the internet listener, which is an `admin` listener that accepts only passkeys. */
  readonly isInternet?: boolean;
  /** Set by the public listener. */
  readonly queue?: RequestQueue | undefined;
  /** Set by the access guard: an {@link OperatorCaller}, or the result of the route's authenticator. */
  caller?: unknown;
  /** Set by the access guard if it has charged the request to a proven sender. */
  sender?: Sender;
  /** Set by the access guard on routes with a raw payload. */
  payload?: Payload;
  /** Set by the access guard once it has read the body: what the response's signature covers, and the key that the caller expects. */
  signing?: { readonly request: AnsweredRequest; readonly key: string };
};

const CONTEXT = Symbol('request context');
type Tagged = IncomingMessage & { [CONTEXT]?: RequestContext };

export function tagRequest(request: IncomingMessage, context: RequestContext): void {
  (request as Tagged)[CONTEXT] = context;
}

export const isFromInternet = (request: IncomingMessage): boolean => contextOf(request).isInternet === true;

export function contextOf(request: IncomingMessage): RequestContext {
  const context = (request as Tagged)[CONTEXT];
  if (context === undefined) throw new Error('request did not come through a listener');
  return context;
}
