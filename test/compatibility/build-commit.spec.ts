import { describe, expect, it } from '@jest/globals';
import { canReuse, type LockedPackages } from './build-commit.js';

const wanted: LockedPackages = {
  'apps/guardian': { dependencies: { '@wardkeep/crypto': '*', express: '*' } },
  'apps/portal': { dependencies: { react: '*' } },
  'libs/crypto': { dependencies: { hashes: '*' } },
  'libs/crypto/node_modules/hashes': { version: '2.0.0' },
  'node_modules/@wardkeep/crypto': { link: true, resolved: 'libs/crypto' },
  'node_modules/express': { version: '5.0.0', dependencies: { router: '*' } },
  'node_modules/router': { version: '2.0.0' },
  'node_modules/prisma': { version: '7.0.0' },
  'node_modules/jest': { version: '30.0.0' },
  'node_modules/react': { version: '19.0.0' },
};

describe('whether a commit can be built with the installed packages', () => {
  it.each([
    ['node_modules/express', false],
    ['node_modules/router', false],
    ['libs/crypto/node_modules/hashes', false],
    ['node_modules/prisma', false],
    ['node_modules/jest', true],
    ['node_modules/react', true],
  ])('when %s differs or is missing: %s', (path, expected) => {
    expect(canReuse(wanted, { ...wanted, [path]: { version: '99.0.0' } })).toBe(expected);
    expect(canReuse(wanted, { ...wanted, [path]: undefined })).toBe(expected);
  });

  it('accepts the same version at another path', () => {
    const hoisted = { 'libs/crypto/node_modules/hashes': undefined, 'node_modules/hashes': { version: '2.0.0' } };
    expect(canReuse(wanted, { ...wanted, ...hoisted })).toBe(true);
  });
});
