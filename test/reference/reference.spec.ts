// @tier ci
import { describe, expect, it } from '@jest/globals';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import ts from 'typescript';
import { surveyCodes } from '#scripts/test/codes.mjs';
import { findNodes } from './find-nodes.js';
import { ALERTS, renderAlerts } from './alerts.js';
import { PAGES, REFERENCE } from './pages.js';
import { commentOf, describe as describeItem } from './source.js';

const read = (name: string): string => readFileSync(join(REFERENCE, name), 'utf8');

describe('the generated reference', () => {
  it.each(Object.keys(PAGES))('has a current %s (run `npm run docs:reference` if not)', async (name) => {
    expect(read(name)).toBe(await PAGES[name]!());
  });

  it('has a current alert rule for each condition', () => {
    expect(readFileSync(ALERTS, 'utf8')).toBe(renderAlerts());
  });

  it('lists every error code', () => {
    const page = read('errors.md');
    expect([...surveyCodes().codes.keys()].filter((code) => !page.includes(`| \`${code}\` |`))).toEqual([]);
  });
});

describe('descriptions', () => {
  const text = `
    /** The type. */
    type Code =
      /** First. */
      | 'A'
      | 'B'
      /**
       * Third, as {@link other}.
       *
       * @deprecated
       */
      | 'C';`;
  const members = findNodes(ts.createSourceFile('x.ts', text, ts.ScriptTarget.Latest, true), ts.isLiteralTypeNode);

  it("come from an item's own comment, without its tags", () => {
    expect(members.map(commentOf)).toEqual(['First.', '', 'Third, as `other`.']);
  });

  it('are required', () => {
    expect(() => describeItem(members[1]!, 'B')).toThrow('B has no description: add a doc comment in x.ts');
  });
});
