import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from '@jest/globals';
import { ROOT } from '#scripts/processes.mjs';

describe("the service workers of the guardian's page", () => {
  it.each([
    ['worker.js', '3ea61b975478bab195ebc7712a2e96ff5982836699464f8dd955f170b074de55'],
    ['worker-2.js', 'a0a18b6c46c77dcf6bafad2dd65fe480f1cd7540b84a02f70eb61264b8d82c3a'],
  ])('%s never changes, because every offline copy would report an attack', (file, digest) => {
    const bytes = readFileSync(join(ROOT, 'apps/portal/guardian-page/public', file));
    expect(createHash('sha256').update(bytes).digest('hex')).toBe(digest);
  });
});
