// Derives a description of each table from the Prisma model. Kysely's types and the row checks are built on it.
const MODEL = /^model (\w+) \{\n(.*?)^\}/gms;
/** A field with one of Prisma's scalar types. Relations have no column. */
const FIELD = /^\s*(\w+)\s+(String|Int|BigInt|Bytes|Boolean|DateTime|Decimal|Float|Json)(\??)(?:\s+(.*))?$/;
const KINDS = { String: 'text', Int: 'integer', BigInt: 'integer', Bytes: 'blob' };

const snakeOf = (name) => name.replace(/[A-Z]/g, (letter) => `_${letter.toLowerCase()}`);

function columnOf([, field, type, nullable, attributes = '']) {
  if (!(type in KINDS))
    throw new Error(`type of field ${field} must be ${Object.keys(KINDS).join(' or ')}, got ${type}`);
  const name = /@map\("(\w+)"\)/.exec(attributes)?.[1] ?? field;
  if (name !== snakeOf(field)) throw new Error(`column of field ${field} must be ${snakeOf(field)}, got ${name}`);
  return {
    field,
    name,
    kind: KINDS[type] + nullable,
    isKey: /@id\b/.test(attributes),
    hasDefault: /@default\(/.test(attributes),
  };
}

function tableOf([, model, body]) {
  const name = /^\s*@@map\("(\w+)"\)/m.exec(body)?.[1];
  if (name === undefined) throw new Error(`model ${model} names no table`);
  const columns = body
    .split('\n')
    .map((line) => FIELD.exec(line))
    .filter((match) => match !== null)
    .map(columnOf);
  const composite = /^\s*@@id\(\[([^\]]+)\]\)/m.exec(body)?.[1].split(/, */);
  const isKey = (column) => composite?.includes(column.field) ?? column.isKey;
  const list = (which) => JSON.stringify(columns.filter(which).map((column) => column.name));
  return [
    `  ${name}: {`,
    `    columns: {`,
    ...columns.map((column) => `      ${column.name}: ${JSON.stringify(column.kind)},`),
    `    },`,
    `    key: ${list(isKey)},`,
    `    defaults: ${list((column) => column.hasDefault)},`,
    `  },`,
  ].join('\n');
}

/**
 * @param {string} model - Text of model.prisma.
 * @returns {string} Source of a module that exports TABLES.
 */
export function tablesSource(model) {
  return [
    '// Generated from prisma/model.prisma. A ? marks a nullable column.',
    'export const TABLES = {',
    ...[...model.matchAll(MODEL)].map(tableOf),
    '} as const;',
    '',
  ].join('\n');
}
