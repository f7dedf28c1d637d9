// The app may be newer than an owner's guardians, or older, and must still check up and veto (docs/protocol/membership.md).
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from '@jest/globals';
import { PUBLIC_API, STATEMENT_SCHEMAS } from '@wardkeep/protocol/internal';
import * as z from 'zod';

const ROUTES = ['federation', 'currency', 'checkUp', 'carry'] as const;
/** The statements that those routes carry as text. */
const STATEMENTS = ['currency', 'check-up-request', 'health', 'veto'] as const;

type Shape = Readonly<Record<string, unknown>>;

const shapeOf = (schema: z.ZodType): Shape => z.toJSONSchema(schema, { io: 'input', unrepresentable: 'any' });

/** One line for each member, with its type and limits. `?` marks a member that may be absent. */
function linesOf(path: string, shape: Shape): string[] {
  const { properties = {}, required = [], items, anyOf, oneOf, $schema: _, description: __, ...own } = shape;
  const members = Object.entries(properties as Record<string, Shape>).flatMap(([name, member]) =>
    linesOf(`${path}.${name}${(required as string[]).includes(name) ? '' : '?'}`, member),
  );
  const choices = ((anyOf ?? oneOf ?? []) as Shape[]).flatMap((choice, at) => linesOf(`${path}|${at}`, choice));
  const elements = items === undefined ? [] : linesOf(`${path}[]`, items as Shape);
  return [`${path} ${JSON.stringify(own)}`, ...members, ...choices, ...elements];
}

const pathOf = (line: string): string => line.slice(0, line.indexOf(' '));

/** The frozen lines that are gone or altered, and the new ones that do not lie within a new optional member. */
function listBreaks(frozen: readonly string[], present: readonly string[]): string[] {
  const paths = new Set(frozen.map(pathOf));
  const optional = present.map(pathOf).filter((path) => path.endsWith('?') && !paths.has(path));
  const isAllowed = (line: string): boolean => frozen.includes(line) || optional.some((path) => line.startsWith(path));
  return [
    ...frozen.filter((line) => !present.includes(line)).map((line) => `- ${line}`),
    ...present.filter((line) => !isAllowed(line)).map((line) => `+ ${line}`),
  ];
}

it('keeps the routes of a check-up and a veto as they were frozen, but for new optional members', () => {
  const present = [
    ...ROUTES.flatMap((name) => {
      const route = PUBLIC_API[name];
      const body = 'body' in route ? linesOf(`${name}.body`, shapeOf(route.body)) : [];
      return [
        `${name} ${route.method} ${route.path}`,
        ...body,
        ...linesOf(`${name}.response`, shapeOf(route.response)),
      ];
    }),
    ...STATEMENTS.flatMap((type) => linesOf(`statement:${type}`, shapeOf(STATEMENT_SCHEMAS[type]))),
  ];
  const frozen = readFileSync(join(import.meta.dirname, 'stable-routes.txt'), 'utf8')
    .trimEnd()
    .split('\n');
  expect(listBreaks(frozen, present)).toEqual([]);
});

describe('the comparison', () => {
  const before = z.object({ claims: z.array(z.object({ id: z.string() })) });
  const breaks = (after: z.ZodType) => listBreaks(linesOf('x', shapeOf(before)), linesOf('x', shapeOf(after)));

  it('allows a new optional member', () => {
    expect(breaks(before.extend({ home: z.object({ url: z.string() }).optional() }))).toEqual([]);
  });

  it.each([
    ['a new required member', before.extend({ home: z.string() })],
    ['a member that has become optional', before.partial()],
    ['a renamed member', z.object({ claims: z.array(z.object({ claimId: z.string() })) })],
    ['a new limit', z.object({ claims: before.shape.claims.max(3) })],
  ])('reports %s', (_, after) => {
    expect(breaks(after)).not.toEqual([]);
  });
});
