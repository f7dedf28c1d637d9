import { schemaResolver } from '@mantine/form';
import { isProtocolError, parseNodeAddress } from '@wardkeep/protocol/internal';
import i18next from 'i18next';
import type * as z from 'zod';

/** Validates a form with the node's schema. Errors use `fields.<name>`, renamed by `words`, or the schema's text. */
export function validateWith(
  schema: z.ZodType,
  words: Readonly<Record<string, string>> = {},
): (values: object) => Record<string, string> {
  const resolve = schemaResolver(schema, { sync: true });
  return (values) => {
    const faults = resolve(values) as Record<string, string>;
    return Object.fromEntries(
      Object.entries(faults).map(([path, fault]) => {
        const name =
          path
            .split('.')
            .filter((part) => !/^\d+$/.test(part))
            .at(-1) ?? path;
        return [path, i18next.t([`app:fields.${words[name] ?? name}`, 'app:fields.other'], { fault })];
      }),
    );
  };
}

/** Normalizes a typed node address. Unparsable input is only trimmed, so that the schema rejects it. */
export function tidyAddress(text: string): string {
  try {
    return parseNodeAddress(text);
  } catch (error) {
    if (isProtocolError(error)) return text.trim();
    throw error;
  }
}
