/** Routes with which a node describes itself. None of them authenticates its caller. */
import * as z from 'zod';
import { helloResponse } from '../peer.js';
import { pushKeyResponse } from '../public.js';
import { ANYONE, EVERY_LISTENER } from './access.js';
import type { RouteTable } from './declaration.js';
import { LIVENESS_PATH, PORTAL_PATH, PUSH_KEY_PATH } from './paths.js';
import { JSON_TYPE } from '../frame.js';

export const NODE_API = {
  live: {
    method: 'GET',
    path: LIVENESS_PATH,
    summary: 'Check that the process is running',
    access: EVERY_LISTENER,
    rateBucket: 'lookup',
    response: z.object({ status: z.literal('live') }),
  },
  ready: {
    method: 'GET',
    path: '/health/ready',
    summary: 'Check that the node is ready',
    access: EVERY_LISTENER,
    response: z.object({ status: z.enum(['ready', 'unready']), checks: z.record(z.string(), z.boolean()) }),
    responseNote: 'The readiness checks. The status is 503 if any of them fails.',
    alsoWithStatus: 503,
  },
  openApi: {
    method: 'GET',
    path: '/openapi.json',
    summary: 'Get this document',
    access: EVERY_LISTENER,
    response: z.looseObject({ openapi: z.string() }),
    // The handler returns the document as cached text.
    mediaTypes: [JSON_TYPE],
  },
  hello: {
    method: 'GET',
    path: '/peer/v1/hello',
    summary: 'Get the node’s card, version and time',
    access: { listener: 'public', who: 'peer' },
    response: helloResponse,
  },
  portal: {
    method: 'GET',
    path: PORTAL_PATH,
    summary: 'Get the digests of the portal’s files',
    access: ANYONE,
    response: z.object({ digest: z.string(), files: z.array(z.object({ path: z.string(), sha256: z.string() })) }),
  },
  pushKey: {
    method: 'GET',
    path: PUSH_KEY_PATH,
    summary: 'Get the Web Push public key',
    access: ANYONE,
    rateBucket: 'lookup',
    response: pushKeyResponse,
  },
} as const satisfies RouteTable;
