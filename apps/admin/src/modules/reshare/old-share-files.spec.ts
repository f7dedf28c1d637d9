import { readFileSync } from 'node:fs';
import { describe, expect, it } from '@jest/globals';

interface Messages {
  readonly shareFiles: { readonly outdated: string };
  readonly reshare: { readonly oldFiles: Readonly<Record<'risk' | 'staying', string>> };
}

describe('what operators are told about share files from before a reshare', () => {
  it.each([
    [
      'en',
      /still open the backups/,
      /wait until .*guardians.*then destroy/is,
      /destroy .* all copies, including automatic/i,
    ],
    [
      'es',
      /siguen abriendo las copias/,
      /espere .*guardianes.*después destruya/is,
      /destruya .* duplicados, también los automáticos/i,
    ],
  ])('says in %s that they still open backups, and to destroy every copy', (language, risk, order, destroy) => {
    const text = readFileSync(new URL(`../../messages/${language}.json`, import.meta.url), 'utf8');
    const { shareFiles, reshare } = JSON.parse(text) as Messages;
    const { staying } = reshare.oldFiles;
    for (const message of [shareFiles.outdated, reshare.oldFiles.risk]) expect(message).toMatch(risk);
    for (const message of [shareFiles.outdated, staying]) expect(message).toMatch(order);
    expect(shareFiles.outdated).toMatch(destroy);
  });
});
