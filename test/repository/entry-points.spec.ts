import { describe, expect, it } from '@jest/globals';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import * as publicProtocol from '@wardkeep/protocol';
import * as protocol from '@wardkeep/protocol/internal';
import { ROOT } from '#scripts/processes.mjs';
import { listFiles } from '#scripts/stamp.mjs';

const filesMatching = (paths: string[], pattern: RegExp): string[] =>
  paths.filter((path) => pattern.test(readFileSync(join(ROOT, path), 'utf8')));

describe("Wardkeep's own programs and libraries", () => {
  const sources = listFiles(ROOT, ['libs', 'apps'], /(?<!\.spec)\.tsx?$/);

  it('import the internal entry points, never the public ones', () => {
    expect(sources.length).toBeGreaterThan(1000);
    expect(filesMatching(sources, /(from |import\()'@wardkeep\/(crypto|protocol|client)'/)).toEqual([]);
  });

  it('import deprecated code only in a public entry point', () => {
    const current = sources.filter((path) => !/\/(deprecated\b|index\.ts$)/.test(path));
    expect(filesMatching(current, /from '[^']*\/deprecated\b/)).toEqual([]);
  });

  it('run the functions that the audit guide links to, while wallets get the compatibility wrappers', () => {
    for (const name of ['verifyVote', 'decideTicket'] as const) {
      expect(protocol[name].toString()).toContain(`function ${name}(`);
      expect(publicProtocol[name]).not.toBe(protocol[name]);
    }
  });
});
