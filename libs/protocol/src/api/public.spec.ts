import { expect, it } from '@jest/globals';
import * as z from 'zod';
import type { RouteDeclaration } from './routes/declaration.js';
import { PUBLIC_API } from './routes/public.js';

it.each<[string, RouteDeclaration]>(Object.entries(PUBLIC_API))(
  'rejects no unknown member at any depth of the request or response of %s',
  (_, { body, response }) => {
    const schemas = [body ?? [], response ?? []].flat();
    const text = JSON.stringify(schemas.map((each) => z.toJSONSchema(each, { io: 'input', unrepresentable: 'any' })));
    expect(text).toContain('"properties"');
    expect(text).not.toContain('"additionalProperties":false');
  },
);
