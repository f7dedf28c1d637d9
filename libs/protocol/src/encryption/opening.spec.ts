import { readFileSync } from 'node:fs';
import { describe, expect, it } from '@jest/globals';
import { openingExample } from './opening-example.fixture.js';
import { OPENING_TABLES } from './opening-tables.fixture.js';

const read = (name: string): string =>
  readFileSync(new URL(`../../../../docs/protocol/${name}`, import.meta.url), 'utf8');
const page = read('opening.md');

function tablesOf(text: string): Record<string, string[]> {
  const tables = [...text.matchAll(/^\$([\w-]+)\n((?:[^\n`"].*\n)+)/gm)];
  return Object.fromEntries(tables.map(([, name, entries]) => [name!, entries!.trim().split(/\s+/)]));
}

describe('the specification for opening share files', () => {
  it('has the tables of the code', () => {
    expect(tablesOf(page)).toMatchObject(OPENING_TABLES);
  });

  it('has the tables of the Python opener', () => {
    expect(tablesOf(read('wardkeep_open.py'))).toEqual(tablesOf(page));
  });

  it('has the example that the code computes', async () => {
    expect(page).toContain(await openingExample());
  });

  it('links to no other page, because it is handed out alone', () => {
    expect(page).not.toMatch(/\]\((?!#)/);
  });
});
