/** Builds the OpenAPI document from the controllers' request schemas and the route table's responses. */
import type { INestApplication } from '@nestjs/common';
import { FRAME_TYPE, JSON_TYPE, PEER_HEADER, problemResponse } from '@wardkeep/protocol/internal';
import { z } from 'zod';
import { type DescribedResponse, ROUTE_TABLE } from '../../routes.table.js';
import { describeCaller, listRoutes, type Route } from './routes.js';

type Json = Record<string, unknown>;
/** Shared response schemas, each named after the first operation that uses it. */
type SchemaNames = Map<z.ZodType, string>;

const DESCRIPTION =
  'The HTTP API of a guardian node. `x-listener` names the listener that serves an operation, and `x-caller` who may ' +
  'call it. A caller marked `(statement)` is authenticated by a signed statement in the body. A POST to the public ' +
  'listener may add `signResponse` to get a `responseSignature`; see docs/protocol/responses.md.';
const FRAME = 'A frame: this JSON on one line, a line feed, then the raw bytes of the payload.';
const PROBLEM = { $ref: '#/components/responses/Problem' };

/** Uses the input side for responses too: it is the form on the wire, and it allows members added by later releases. */
function toJsonSchema(schema: z.ZodType) {
  const { $schema: _, ...json } = z.toJSONSchema(schema, { io: 'input', unrepresentable: 'any' });
  return json;
}

/** Derived from method and path, so that renaming a controller does not change generated clients. */
function operationIdOf({ method, path }: Route): string {
  const words = path.replaceAll(':', 'by-').match(/[a-z\d]+/gi) ?? [];
  return method.toLowerCase() + words.map((word) => word.charAt(0).toUpperCase() + word.slice(1)).join('');
}

function parametersOf({ path, query }: Route): Json[] {
  const inPath = [...path.matchAll(/:(\w+)/g)].map(([, name]) => ({
    name,
    in: 'path',
    required: true,
    schema: { type: 'string' },
  }));
  if (query === undefined) return inPath;
  const { properties = {}, required = [] } = toJsonSchema(query);
  const inQuery = Object.entries(properties).map(([name, schema]) => ({
    name,
    in: 'query',
    required: required.includes(name),
    schema,
  }));
  return [...inPath, ...inQuery];
}

function requestBodyOf({ body, hasPayload }: Route): Json | undefined {
  if (body === undefined) return undefined;
  const content = { [hasPayload ? FRAME_TYPE : JSON_TYPE]: { schema: toJsonSchema(body) } };
  return { description: hasPayload ? FRAME : undefined, required: true, content };
}

function securityOf({ rule, token }: Route): Json[] {
  if (token !== undefined) return [{ [token]: [] }];
  if (rule?.listener === 'admin' && rule.role !== 'anyone') return [{ login: [] }];
  return rule?.listener === 'public' && rule.by === 'header' ? [{ peer: [] }] : [];
}

function successOf(route: Route, given: z.ZodType | DescribedResponse, names: SchemaNames): Json {
  const { description, content, alsoWithStatus }: DescribedResponse =
    given instanceof z.ZodType ? { description: 'Success.', content: { [JSON_TYPE]: given } } : given;
  const mediaOf = (schema: z.ZodType | null): Json => {
    if (schema === null) return {};
    const name = names.get(schema) ?? `${operationIdOf(route)}Response`;
    names.set(schema, name);
    return { schema: { $ref: `#/components/schemas/${name}` } };
  };
  const media = content && Object.fromEntries(Object.entries(content).map(([type, each]) => [type, mediaOf(each)]));
  const statuses = alsoWithStatus === undefined ? [route.status] : [route.status, alsoWithStatus];
  return Object.fromEntries(statuses.map((status) => [status, { description, content: media }]));
}

function operationOf(route: Route, names: SchemaNames): Json {
  const { method, path, rule } = route;
  const [, response, summary] = ROUTE_TABLE.find(([row]) => row.startsWith(`${method} ${path} |`)) ?? [];
  return {
    operationId: operationIdOf(route),
    summary,
    tags: [/^\/(admin|ceremony|health|peer)\//.exec(path)?.[1] ?? 'public'],
    'x-listener': rule?.listener,
    'x-caller': rule && describeCaller(rule),
    security: securityOf(route),
    parameters: parametersOf(route),
    requestBody: requestBodyOf(route),
    responses: { ...(response && successOf(route, response, names)), '4XX': PROBLEM, '5XX': PROBLEM },
  };
}

/** @returns an OpenAPI 3.1 document, to be serialised as JSON; members that do not apply are undefined */
export function describeApi(app: INestApplication): Json {
  const names: SchemaNames = new Map([[problemResponse, 'Problem']]);
  const paths: Record<string, Json> = {};
  for (const route of listRoutes(app)) {
    const path = route.path.replaceAll(/:(\w+)/g, '{$1}');
    (paths[path] ??= {})[route.method.toLowerCase()] = operationOf(route, names);
  }
  return {
    openapi: '3.1.0',
    info: { title: 'Wardkeep guardian', version: '1', description: DESCRIPTION },
    paths,
    components: {
      schemas: Object.fromEntries([...names].map(([schema, name]) => [name, toJsonSchema(schema)])),
      responses: {
        Problem: {
          description: 'An error, as RFC 9457 problem details. `code` identifies it.',
          content: { 'application/problem+json': { schema: { $ref: '#/components/schemas/Problem' } } },
        },
      },
      securitySchemes: {
        login: { type: 'http', scheme: 'bearer', description: 'The token of an operator login.' },
        setupCode: { type: 'http', scheme: 'bearer', description: 'The setup code of a fresh node.' },
        upload: { type: 'http', scheme: 'bearer', description: 'The token returned at the start of a restore.' },
        peer: {
          type: 'apiKey',
          in: 'header',
          name: PEER_HEADER,
          description: 'A guardian’s signature of the request.',
        },
      },
    },
  };
}
