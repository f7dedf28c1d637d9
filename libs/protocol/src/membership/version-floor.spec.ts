import { expect, it } from '@jest/globals';
import { isBelowFloor, VERSION_FLOOR } from './version-floor.js';

it.each([VERSION_FLOOR, `${VERSION_FLOOR}+${'A'.repeat(32)}`, '0.24.10', '0.25.0', '0.100.0', '1.0.0', null])(
  '%s is not below the floor',
  (version) => {
    expect(isBelowFloor(version)).toBe(false);
  },
);

it.each(['0.23.0', '0.19.1', '0.19.1+9', '0.18.9', '0.2.30', '1', '', 'Call me'])(
  '%j is below the floor',
  (version) => {
    expect(isBelowFloor(version)).toBe(true);
  },
);
