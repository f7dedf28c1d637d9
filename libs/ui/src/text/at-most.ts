/**
 * A format for messages, as in `{{count, atMost(of: needed)}} of {{needed}}`. More guardians can approve than are
 * needed, and “4 of 3” reads like an error.
 *
 * @param values - the message's values, and in `of` the name of the one that is the limit
 */
export function atMost(
  count: number,
  _language: string | undefined,
  values: Readonly<Record<string, unknown>>,
): string {
  return String(Math.min(count, Number(values[String(values.of)])));
}
