import { describe, expect, it } from '@jest/globals';
import { readFileSync } from 'node:fs';
import { pathToFileURL } from 'node:url';
import { ROOT } from '#scripts/processes.mjs';

const { tablesSource } = await import(pathToFileURL(`${ROOT}apps/guardian/scripts/tables.mjs`).href);
const model = readFileSync(`${ROOT}prisma/model.prisma`, 'utf8');

describe('the table descriptions that are generated from the model', () => {
  it.each(['', '\t', '    '])('are the same if the model is indented with %j', (indentation) => {
    expect(tablesSource(model.replaceAll(/^ {2}/gm, indentation))).toBe(tablesSource(model));
  });

  it.each(['Boolean', 'DateTime'])('refuse a %s column, instead of leaving it out', (type) => {
    const changed = model.replace('@@map("invites")', `printed ${type}?\n  $&`);
    expect(() => tablesSource(changed)).toThrow(`field printed must be String or Int or BigInt or Bytes, got ${type}`);
  });
});
