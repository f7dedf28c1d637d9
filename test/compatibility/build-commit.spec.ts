import { describe, expect, it } from '@jest/globals';
import { canReuse } from './build-commit.js';

describe('the installed packages', () => {
  const wanted = {
    'apps/cli': { version: '0.1.0' },
    'node_modules/zod': { version: '4.0.0' },
    'apps/cli/node_modules/commander': { version: '14.0.0' },
    'node_modules/prisma': { version: '7.0.0', dev: true },
    'node_modules/jest': { version: '30.0.0', dev: true },
  };

  it.each([
    ['apps/cli', true],
    ['node_modules/jest', true],
    ['node_modules/zod', false],
    ['apps/cli/node_modules/commander', false],
    ['node_modules/prisma', false],
  ])('serve an old commit when %s has changed or gone: %s', (path, expected) => {
    expect(canReuse(wanted, { ...wanted, [path]: { version: '99.0.0' } })).toBe(expected);
    expect(canReuse(wanted, { ...wanted, [path]: undefined })).toBe(expected);
  });
});
