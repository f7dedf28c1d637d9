import { expect, it } from '@jest/globals';
import { MantineProvider } from '@mantine/core';
import { readFileSync } from 'node:fs';
import { createElement } from 'react';
import { renderToStaticMarkup } from 'react-dom/server';
import { cssVariables, theme } from './theme.js';

/** Selectors and declarations, without what the formatter changes. */
const partsOf = (css: string): string[] =>
  css
    .replace(/\/\*.*?\*\/|<[^>]*>|\s/gs, '')
    .replaceAll("'", '"')
    .split(/[{};]+/);

it('theme.css has what Mantine derives from the theme', () => {
  const derived = renderToStaticMarkup(createElement(MantineProvider, { theme, cssVariablesResolver: cssVariables }));
  expect(partsOf(readFileSync(new URL('theme.css', import.meta.url), 'utf8'))).toEqual(partsOf(derived));
});
