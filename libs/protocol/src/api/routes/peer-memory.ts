/** The route with which a restored node finds out whether its records have a gap. */
import * as z from 'zod';
import { MAX_RESTARTS } from '../../membership/memory.js';
import { timestampField } from '../../statements/fields.js';
import { PEER } from './access.js';
import type { RouteTable } from './declaration.js';

export const PEER_MEMORY_API = {
  memory: {
    method: 'POST',
    path: '/peer/v1/records/memory',
    summary: 'Ask if the records have a gap',
    access: PEER,
    body: z.object({}),
    response: z.object({
      knownUntil: timestampField.nullable(),
      restarts: z.array(timestampField).max(MAX_RESTARTS),
      standstills: z
        .array(z.object({ from: timestampField, to: timestampField.nullable() }))
        .max(MAX_RESTARTS)
        .default([]),
    }),
  },
} as const satisfies RouteTable;
