/** The types and the address of a request, derived from its route's declaration. */
import type * as z from 'zod';
import type { ReadonlyView } from '../readonly-view.js';

type QueryValue = string | number | boolean | undefined;

/** The body that a caller sends. The raw bytes of a frame are its `payload` member. */
export type BodyOf<Route> = Route extends { readonly body: infer Schema }
  ? ReadonlyView<z.input<Schema>> &
      (Route extends { readonly payloadLimit: number } ? { readonly payload: Uint8Array } : unknown)
  : undefined;

/** The parsed response, or null for a route that has none. */
export type ResponseOf<Route> = Route extends { readonly response: infer Schema } ? z.output<Schema> : null;

type ParamsPart<Route> = Route extends { readonly params: infer Schemas }
  ? { readonly params: Readonly<Record<keyof Schemas, string>> }
  : { readonly params?: never };
type QueryPart<Route> = Route extends { readonly query: infer Schema }
  ? { readonly query?: Readonly<Partial<Record<keyof z.input<Schema>, QueryValue>>> }
  : { readonly query?: never };
type BodyPart<Route> = Route extends { readonly body: z.ZodType }
  ? { readonly body: BodyOf<Route> }
  : { readonly body?: never };

/** The path parameters, query and body that a route takes. */
export type RequestOf<Route> = ParamsPart<Route> & QueryPart<Route> & BodyPart<Route>;

/** A caller's last argument, which is optional if the request has no required member. */
export type RequestArguments<Request> = object extends Request ? [request?: Request] : [request: Request];

/** The values in the address of a request to any route. */
export interface PathValues {
  readonly params?: Readonly<Record<string, string>>;
  readonly query?: Readonly<Record<string, QueryValue>>;
}

/** Fills in a route's parameters and appends the query, both escaped. Undefined query values are left out. */
export function pathTo(route: { readonly path: string }, { params = {}, query = {} }: PathValues = {}): string {
  const path = route.path.replace(/:(\w+)/g, (_, name: string) => encodeURIComponent(params[name] ?? ''));
  const search = new URLSearchParams();
  for (const [name, value] of Object.entries(query)) if (value !== undefined) search.set(name, String(value));
  const text = search.toString();
  return text === '' ? path : `${path}?${text}`;
}
