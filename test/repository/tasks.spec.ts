import { describe, expect, it } from '@jest/globals';
import { readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { ROOT } from '#scripts/processes.mjs';
import { listFiles } from '#scripts/stamp.mjs';

const filesWith = (pattern: RegExp): string[] =>
  listFiles(ROOT, ['apps/guardian/src'], /\.ts$/)
    .filter((path) => !/\/testing\/|\.(spec|fixture)\.ts$/.test(path))
    .filter((path) => pattern.test(readFileSync(join(ROOT, path), 'utf8')))
    .map((path) => basename(path))
    .sort();

describe("the node's task registry", () => {
  it('creates every task, except the two that outlive sealing and unsealing', () => {
    expect(filesWith(/new RepeatingTask\(/)).toEqual(['process-sync.ts', 'snapshot-expiry.ts', 'task-registry.ts']);
  });

  it('has the only shutdown hook', () => {
    expect(filesWith(/onModuleDestroy|ApplicationShutdown/)).toEqual(['task-registry.ts']);
  });
});
