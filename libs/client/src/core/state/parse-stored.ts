/** Checks stored data against a schema. */
import type * as z from 'zod';
import { InputError } from '../errors.js';

/** @throws InputError STATE_MALFORMED, which names the place but never the value, since that may be a key */
export function parseStored<Schema extends z.ZodType>(schema: Schema, stored: unknown): z.output<Schema> {
  const parsed = schema.safeParse(stored);
  if (parsed.success) return parsed.data;
  const where = parsed.error.issues[0]?.path.map(String).join('.') ?? '';
  throw new InputError('STATE_MALFORMED', `device state is malformed at "${where}"`);
}
