import { describe, expect, it } from '@jest/globals';
import { pinnedClosure } from '#scripts/pinned-closure.mjs';

const lockOf = (wanted: string) => ({
  'node_modules/a': { version: '1.0.0', dependencies: { b: '^2.0.0', c: '^1.0.0' } },
  'node_modules/b': { version: '2.3.0', dependencies: { c: wanted }, optionalDependencies: { d: '4.0.0' } },
  'node_modules/b/node_modules/c': { version: '5.0.1' },
  'node_modules/c': { version: '1.1.0', optionalDependencies: { a: '1.0.0' } },
  'node_modules/d': { version: '4.0.0', dependencies: { e: '*' } },
  'node_modules/e': { version: '6.0.0' },
  'node_modules/unrelated': { version: '9.0.0' },
});

describe("when a package's transitive dependencies are pinned", () => {
  it("lists them in the lock file's versions, with optional ones separate", () => {
    expect(pinnedClosure(lockOf('5.0.1'), ['a'])).toEqual({
      dependencies: { a: '1.0.0', b: '2.3.0', c: '1.1.0' },
      optionalDependencies: { d: '4.0.0', e: '6.0.0' },
    });
  });

  it('throws when a second version of a package is not pinned exactly', () => {
    expect(() => pinnedClosure(lockOf('^5.0.0'), ['a'])).toThrow('c is needed as 1.1.0 and as 5.0.1');
  });

  it('throws when the lock file does not have a package', () => {
    expect(() => pinnedClosure(lockOf('5.0.1'), ['f'])).toThrow('f is not in the lock file');
  });
});
