import {
  ACTIVE_HEADER,
  ADMIN_ROUTES,
  type AdminRoute,
  CSRF_HEADER,
  encodeBodyWhole,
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
  ) {
    super(detail);
    this.name = 'ApiError';
  }
}

const problemSchema = z.looseObject({
  code: z.string(),
  detail: z.string().optional(),
  retryAfter: z.number().optional(),
});

export interface ConsoleCallOptions {
  /** Values of `:name` in the path. */
  readonly params?: Readonly<Record<string, string>>;
  readonly query?: Readonly<Record<string, string | number | boolean | undefined>>;
  /** Sent as JSON, or as a frame if its `payload` member is bytes. */
  readonly body?: unknown;
  /** A bearer token, for routes that need no login. */
  readonly token?: string;
  readonly signal?: AbortSignal;
}

/** URL of a route on the node that served this page. */
export function addressOf(route: AdminRoute, { params = {}, query = {} }: ConsoleCallOptions = {}): string {
  const path = ADMIN_ROUTES[route].path.replace(/:(\w+)/g, (_, name: string) => encodeURIComponent(params[name] ?? ''));
  const search = new URLSearchParams();
  for (const [name, value] of Object.entries(query)) if (value !== undefined) search.set(name, String(value));
  const text = search.toString();
  return text === '' ? path : `${path}?${text}`;
}

async function problemOf(response: Response): Promise<ApiError> {
  const parsed = problemSchema.safeParse(await response.json().catch(() => null));
  if (!parsed.success) return new ApiError('UNREACHABLE', response.status, response.statusText);
  const { code, detail, retryAfter } = parsed.data;
  return new ApiError(code, response.status, detail ?? '', retryAfter ?? null);
}

/** Sends a request and returns the unread response. @throws ApiError with the node's code, or UNREACHABLE */
export async function send(route: AdminRoute, options: ConsoleCallOptions = {}): Promise<Response> {
  const headers: Record<string, string> = { [CSRF_HEADER]: '1' };
  if (isActive()) headers[ACTIVE_HEADER] = '1';
  const body = options.body === undefined ? null : encodeBodyWhole(options.body);
  if (body !== null) headers['content-type'] = body.type;
  if (options.token !== undefined) headers.authorization = `Bearer ${options.token}`;
  const init: RequestInit = {
    method: ADMIN_ROUTES[route].method,
    headers,
    credentials: 'same-origin',
    cache: 'no-store',
  };
  if (body !== null) init.body = body.bytes;
  if (options.signal !== undefined) init.signal = options.signal;
  const response = await fetch(addressOf(route, options), init).catch((cause: unknown) => {
    if (options.signal?.aborted === true) throw cause;
    throw new ApiError('UNREACHABLE', 0, '');
  });
  if (!response.ok) throw await problemOf(response);
  return response;
}

/** Sends a request and parses the response. @throws ApiError as {@link send}, or ANSWER_MALFORMED */
export async function call<T extends z.ZodType>(
  route: AdminRoute,
  schema: T,
  options: ConsoleCallOptions = {},
): Promise<z.output<T>> {
  const response = await send(route, options);
  const body: unknown = response.status === 204 ? undefined : await response.json().catch(() => null);
  const parsed = schema.safeParse(body);
  if (!parsed.success) {
    const issue = parsed.error.issues[0];
    throw new ApiError('ANSWER_MALFORMED', response.status, `${issue?.path.join('.') ?? ''} ${issue?.message ?? ''}`);
  }
  return parsed.data;
}

/** Schema for a response whose body is ignored. */
export const nothing = z.unknown().transform(() => null);
