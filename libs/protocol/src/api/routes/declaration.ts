/**
 * The form in which each HTTP route of a node is declared, once, in a table of this folder. The node's controllers and
 * access guard, the OpenAPI document and the callers all read these declarations.
 */
import type * as z from 'zod';
import type { AccessRule, TokenKind } from './access.js';

/** One route. Without `response` and `mediaTypes`, its success has no body. */
export interface RouteDeclaration {
  readonly method: 'GET' | 'POST' | 'PUT' | 'DELETE' | 'ALL';
  /** `:name` is a parameter, with its schema in `params`. */
  readonly path: string;
  /** One line for the OpenAPI document. */
  readonly summary: string;
  readonly access: AccessRule;
  /** Overrides the default of {@link needsStepUp}. */
  readonly stepUp?: boolean;
  /** The bearer token that a route without a login requires. It is checked before the body is read. */
  readonly token?: TokenKind;
  /** Replaces the rate limit `default`, `admin` or `peer`. The node sets the limit of each bucket. `none` is only for a small fixed response, which costs no more than a refusal. */
  readonly rateBucket?: 'ceremony' | 'claim' | 'login' | 'lookup' | 'none' | 'peer' | 'restore' | 'unseal';
  readonly params?: Readonly<Record<string, z.ZodType>>;
  /** Values arrive as strings, so numbers need `z.coerce`. */
  readonly query?: z.ZodType;
  /** Schema of the JSON body. A route without it reads no body. */
  readonly body?: z.ZodType | undefined;
  /** Limit on the JSON body as sent, in bytes. The default is 256 KiB. */
  readonly bodyLimit?: number;
  /** Makes the body a frame, in which up to this many raw bytes follow the JSON. */
  readonly payloadLimit?: number;
  /** Overrides the default of {@link successStatusOf}. */
  readonly status?: 201 | 303;
  /** Another status that has the same body as a success. */
  readonly alsoWithStatus?: number;
  /** Schema of the JSON in a success. */
  readonly response?: z.ZodType;
  /** Schema of a signed report's `content`. The caller applies it after verifying the signature over the raw content. */
  readonly signedContent?: z.ZodType;
  /** Media types of a success that is not always plain JSON. */
  readonly mediaTypes?: readonly string[];
  /** Explains the response in the OpenAPI document. */
  readonly responseNote?: string;
}

/** Routes by name. */
export type RouteTable = Readonly<Record<string, RouteDeclaration>>;

/**
 * Whether a cookie login must have re-authenticated in the last few minutes, so that an unattended browser cannot do
 * anything irreversible. Bearer tokens are exempt: a program that holds one is trusted like the password.
 *
 * Every change that needs the admin role needs step-up by default, so that a new setting cannot forget it. Declare
 * `stepUp: false` only for an action that changes no setting, or that only stops or confirms what a step-up began.
 */
export function needsStepUp({ stepUp, access, method }: RouteDeclaration): boolean {
  return stepUp ?? (access.listener === 'admin' && access.role === 'admin' && method !== 'GET');
}

/** The HTTP status of a success: by default 200, or 204 if it has no body. */
export function successStatusOf({ status, response, mediaTypes }: RouteDeclaration): number {
  return status ?? (response === undefined && mediaTypes === undefined ? 204 : 200);
}
