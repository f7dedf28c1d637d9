import {
  ACTIVE_HEADER,
  ADMIN_API,
  type AdminRequest,
  type AdminResponse,
  type AdminRoute,
  CSRF_HEADER,
} from '@wardkeep/operator';
import {
  encodeBodyWhole,
  pathTo,
  type PathValues,
  type RequestArguments,
  type RouteDeclaration,
} from '@wardkeep/protocol/internal';
import * as z from 'zod';
import { isActive } from './activity.js';

/** Error codes raised in the browser. All other codes come from the node. */
export const PAGE_ERROR_CODES = [
  /** The node's response does not match its schema. */
  'ANSWER_MALFORMED',
  /** The browser cannot read the chosen file. */
  'FILE_UNREADABLE',
  /** The operator cancelled the passkey prompt. */
  'PASSKEY_CANCELLED',
  /** The node stopped responding during a restore, or a proxy rejected the upload. */
  'RESTORE_UNREACHABLE',
  /** The scanned rescue sheet is not the one that was just made. */
  'SHEET_NOT_PRINTED',
  /** The operator cancelled re-authentication. */
  'STEP_UP_CANCELLED',
  /** The node did not respond. */
  'UNREACHABLE',
] as const;

/** An error response from the node, or a failure to reach it. */
export class ApiError extends Error {
  /** `code` is the node's or one of {@link PAGE_ERROR_CODES}, `status` 0 without a response, `retryAfter` seconds. */
  constructor(
    readonly code: string,
    readonly status: number,
    detail: string,
    readonly retryAfter: number | null = null,
    /** The problem's further members, which depend on its code. */
    readonly members: Readonly<Record<string, unknown>> = {},
  ) {
    super(detail);
    this.name = 'ApiError';
  }
}

export const isUnreachable = (error: unknown): boolean => error instanceof ApiError && error.code === 'UNREACHABLE';

const problemSchema = z.looseObject({
  code: z.string(),
  detail: z.string().optional(),
  retryAfter: z.number().optional(),
});

interface CallOptions {
  /** A bearer token, for routes that need no login. */
  readonly token?: string;
  readonly signal?: AbortSignal;
}

type CallArguments<Name extends AdminRoute> = RequestArguments<AdminRequest<Name> & CallOptions>;

export interface UntypedRequest extends PathValues, CallOptions {
  /** Sent as JSON, or as a frame if its `payload` member is bytes. */
  readonly body?: unknown;
}

async function problemOf(response: Response): Promise<ApiError> {
  const parsed = problemSchema.safeParse(await response.json().catch(() => null));
  if (!parsed.success) return new ApiError('UNREACHABLE', response.status, response.statusText);
  const { code, detail, retryAfter, ...members } = parsed.data;
  return new ApiError(code, response.status, detail ?? '', retryAfter ?? null, members);
}

async function sendUntyped(route: AdminRoute, options: UntypedRequest = {}): Promise<Response> {
  const headers: Record<string, string> = { [CSRF_HEADER]: '1' };
  if (isActive()) headers[ACTIVE_HEADER] = '1';
  const body = options.body === undefined ? null : encodeBodyWhole(options.body);
  if (body !== null) headers['content-type'] = body.type;
  if (options.token !== undefined) headers.authorization = `Bearer ${options.token}`;
  const init: RequestInit = {
    method: ADMIN_API[route].method,
    headers,
    credentials: 'same-origin',
    cache: 'no-store',
  };
  if (body !== null) init.body = body.bytes;
  if (options.signal !== undefined) init.signal = options.signal;
  const response = await fetch(pathTo(ADMIN_API[route], options), init).catch((cause: unknown) => {
    if (options.signal?.aborted === true) throw cause;
    throw new ApiError('UNREACHABLE', 0, '');
  });
  if (!response.ok) throw await problemOf(response);
  return response;
}

/** Like {@link call}, for hooks whose own signature has checked the request. */
export async function callUntyped<Name extends AdminRoute>(
  route: Name,
  options?: UntypedRequest,
): Promise<AdminResponse<Name>> {
  const response = await sendUntyped(route, options);
  const { response: schema = z.null() }: RouteDeclaration = ADMIN_API[route];
  const body: unknown = await response.json().catch((cause: unknown) => {
    // Safari's error for text that is not JSON has this name, but another class.
    if (cause instanceof Error && cause.name === 'SyntaxError') return null;
    throw new ApiError('UNREACHABLE', response.status, 'the response broke off');
  });
  const parsed = schema.safeParse(body);
  if (!parsed.success) {
    const issue = parsed.error.issues[0];
    throw new ApiError('ANSWER_MALFORMED', response.status, `${issue?.path.join('.') ?? ''} ${issue?.message ?? ''}`);
  }
  return parsed.data as AdminResponse<Name>;
}

/** Sends a request and returns the unread response. @throws ApiError with the node's code, or UNREACHABLE */
export const send: <Name extends AdminRoute>(route: Name, ...request: CallArguments<Name>) => Promise<Response> =
  sendUntyped;

/** Sends a request and parses the response. @throws ApiError as {@link send}, or ANSWER_MALFORMED */
export const call: <Name extends AdminRoute>(
  route: Name,
  ...request: CallArguments<Name>
) => Promise<AdminResponse<Name>> = callUntyped;
