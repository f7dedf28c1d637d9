/** docs/reference/limits.md, from the protocol's and the guardian's constants and decorators. */
import { runInNewContext } from 'node:vm';
import type { StatementBound } from '@wardkeep/guardian/dist/modules/statements/statement-handler.js';
import { aeadOverhead } from '@wardkeep/crypto/internal';
import { ALL_ROUTES } from '@wardkeep/operator';
import * as protocol from '@wardkeep/protocol/internal';
import ts from 'typescript';
import { findNodes } from './find-nodes.js';
import { code, page, sourceLink, table } from './markdown.js';
import { type Constants, HTTP, JSON_BODIES, OUTGOING, POOLS } from './node-limits.js';
import { commentOf, describe, findDeclaration, getDeclaration, nameOf, propertiesOf, sourcesOf } from './source.js';

const PROTOCOL = 'libs/protocol/';
const GUARDIAN = 'apps/guardian/';
const COLUMNS = ['Name', 'Value', 'Description'];

/** Units by the pattern of a limit's name, largest first. */
const UNITS: [RegExp, Record<string, number>][] = [
  [/Seconds$/, { days: 86_400, hours: 3600, minutes: 60, seconds: 1 }],
  [/(_MS|timeout)$/i, { minutes: 60_000, seconds: 1000, ms: 1 }],
  [/bytes|BODY_LIMIT|Size$/i, { MiB: 2 ** 20, KiB: 2 ** 10, bytes: 1 }],
];

function withUnit(name: string, value: number): string {
  if (!Number.isFinite(value)) throw new Error(`${name} is not a number`);
  const units = Object.entries(UNITS.find(([pattern]) => pattern.test(name))?.[1] ?? {});
  const [unit = '', size = 1] = units.find(([, each]) => value % each === 0 && value > each) ?? [];
  return `${value / size} ${unit}`.trim();
}

/** Evaluates an expression. Its upper-case names are constants of the file, the protocol or the guardian. */
function evaluate<T = number>(expression: string, file: ts.SourceFile): T {
  const constants = (expression.replaceAll(/\/\*[^]*?\*\/|\/\/.*/g, '').match(/\b[A-Z][A-Z_]+\b/g) ?? []).map(
    (name) => {
      const local = findDeclaration(file, name);
      if (!local && name in protocol) return [name, protocol[name as keyof typeof protocol]];
      const { initializer } = findNodes(local ?? getDeclaration(GUARDIAN, name), ts.isVariableDeclaration)[0]!;
      return [name, valueOf(initializer!)];
    },
  );
  return runInNewContext(`(${expression.replace(/ as const$/, '')})`, {
    aeadOverhead,
    ...(Object.fromEntries(constants) as object),
  }) as T;
}

const valueOf = <T = number>(node: ts.Node): T => evaluate<T>(node.getText(), node.getSourceFile());

/** The uses of a decorator in the guardian. */
function decoratorsOf(name: string): ts.CallExpression[] {
  return sourcesOf(GUARDIAN, new RegExp(`@${name}\\(`))
    .flatMap((file) => findNodes(file, ts.isCallExpression))
    .filter(({ parent, expression }) => ts.isDecorator(parent) && expression.getText() === name);
}

function protocolTable(name: string, description: (limit: ts.Node, name: string) => string): string {
  const rows = propertiesOf(getDeclaration(PROTOCOL, name)).map((limit) => {
    const key = nameOf(limit);
    return [code(key), withUnit(key, evaluate(`${name}.${key}`, limit.getSourceFile())), description(limit, key)];
  });
  return table(COLUMNS, rows);
}

function argon2Table(): string {
  const rows = (['KDF_FLOOR', 'KDF_CEILING'] as const).map((name) => [
    code(name),
    withUnit('bytes', protocol[name].memoryKib * 1024),
    String(protocol[name].passes),
    String(protocol[name].parallelism),
    describe(getDeclaration(PROTOCOL, name), name),
  ]);
  return table(['Name', 'Memory', 'Passes', 'Lanes', 'Description'], rows);
}

function maximumTable(): string {
  const rows = [PROTOCOL, 'libs/operator/']
    .flatMap((folder) => sourcesOf(folder, /export const \w*MAX/))
    .flatMap((file) => file.statements)
    .flatMap((statement) => {
      const name = /^export const (\w*MAX\w*)/.exec(statement.getText())?.[1];
      if (name === undefined) return [];
      return [[code(name), withUnit(name, evaluate(name, statement.getSourceFile())), commentOf(statement)]];
    });
  return table(COLUMNS, rows.sort());
}

function constantTable(constants: Constants): string {
  const rows = Object.entries(constants).flatMap(([fileName, descriptions]) => {
    const [file, ...others] = sourcesOf(GUARDIAN, /^/, fileName);
    if (!file || others.length > 0) throw new Error(`expected one ${fileName}: update node-limits.ts`);
    return Object.entries(descriptions).map(([name, description]) => [
      description,
      withUnit(name, evaluate(name, file)),
      `${code(name)} in ${sourceLink(file)}`,
    ]);
  });
  return table(['Limit', 'Value', 'Source'], rows);
}

function rateTable(): string {
  const rows = propertiesOf(getDeclaration(GUARDIAN, 'DEFAULT_RATES')).map((bucket) => {
    const { perMinute, burst } = valueOf<{ perMinute: number; burst: number }>(bucket.initializer);
    const name = nameOf(bucket);
    return [code(name), String(Number(perMinute.toPrecision(3))), String(burst), describe(bucket, name)];
  });
  return table(['Bucket', 'Per minute', 'Burst', 'Applies to'], rows);
}

function routeTable(): string {
  const rows = ALL_ROUTES.flatMap(({ method, path, bodyLimit }) =>
    bodyLimit === undefined ? [] : [[code(`${method} ${path}`), withUnit('bytes', bodyLimit)]],
  );
  return table(['Route', 'Size'], rows.sort());
}

function boundText({ per, max, withinSeconds, unreferenced }: StatementBound): string {
  const subject = per === 'signer' ? '' : ` per ${per.replace('claimed', 'claim and')}`;
  const period = withinSeconds === undefined ? '' : ` in ${withUnit('withinSeconds', withinSeconds)}`;
  return `${max}${unreferenced ? ' unreferenced' : ''}${subject}${period || (subject ? '' : ' in total')}`;
}

function boundTable(): string {
  const bounds = decoratorsOf('HandlesStatement').flatMap((call): [string, StatementBound[]][] => {
    const traits = new Map(propertiesOf(call).map((trait) => [nameOf(trait), trait.initializer]));
    const type = traits.get('type');
    if (type) return [[valueOf<string>(type), valueOf<StatementBound[]>(traits.get('bounds')!)]];
    // The reshare handlers are created in a loop over this table.
    const maxima = evaluate<Record<string, number>>('MAX_PER_SIGNER', call.getSourceFile());
    return Object.entries(maxima).map(([each, max]) => [each, [{ per: 'signer', max }]]);
  });
  const rows = bounds.map(([type, each]) => [
    `[${code(type)}](statements.md#${type})`,
    each.map(boundText).join('; ') || 'Only the [further rules](../security/resource-limits.md#statements)',
  ]);
  return table(['Type', 'Bounds'], rows.sort());
}

export function limitsPage(): string {
  return page(
    'Limits',
    'The limits of the protocol, then those that a node puts on network traffic. [Denial-of-service limits]' +
      '(../security/resource-limits.md) explains the latter. The bounds of single fields are under [statements](statements.md), ' +
      'and the limits that an operator sets under [configuration](configuration.md).',
    '## Protocol',
    'The values of `LIMITS` in `@wardkeep/protocol`. In code, a name ending in `Seconds` or `Bytes` has that unit; any other is a count.',
    protocolTable('LIMITS', describe),
    '## Argon2id parameters',
    argon2Table(),
    '## Invites',
    'The maximum values in an invite, from `INVITE_LIMITS`.',
    protocolTable('INVITE_LIMITS', commentOf),
    '## Other protocol limits',
    maximumTable(),
    '## HTTP',
    constantTable(HTTP),
    '## Request rates',
    'Defaults per client address, or per [sender](../security/resource-limits.md#many-people-at-one-address) where the table says so, which [`rateLimits`](configuration.md#rate-limits) overrides. A bucket that is not listed uses `default`.',
    rateTable(),
    '## JSON bodies',
    constantTable(JSON_BODIES),
    'These routes have their own size limit. On a route with a payload, it applies to the JSON header.',
    routeTable(),
    '## Outgoing requests',
    constantTable(OUTGOING),
    '## Statement bounds',
    'The number of statements that a node accepts from one signing key. Its own statements are exempt. An unreferenced ' +
      'statement is one that no other statement names as its claim.',
    boundTable(),
    '## Pools and quotas',
    constantTable(POOLS),
  );
}
