import { describe, expect, it } from '@jest/globals';
import type { DeviceOverview } from '@wardkeep/client/browser';
import { flowToInstallFor } from './install-flow.js';

const EMPTY: DeviceOverview = {
  federations: [],
  backups: [],
  enrolments: [],
  claims: [],
  joins: [],
  exposures: [],
  pendingActs: [],
  vetoes: [],
};

describe('the prompt to install the app first', () => {
  it.each([
    ['/protect', 'protect'],
    ['/inheritance', 'inheritance'],
    ['/recover', 'recover'],
    ['/sheets', 'recover'],
    ['/heirs', 'heirs'],
    ['/heirs/join/abc', 'heirs'],
    ['/move', 'move'],
    ['/move/scan', 'move'],
    ['/open', null],
    ['/backups', null],
    ['/heirs/joined/abc', null],
  ])('for %s is %s', (path, flow) => {
    expect(flowToInstallFor(path, EMPTY)).toBe(flow);
  });

  it.each(['backups', 'enrolments', 'claims', 'joins'])('is not shown in a browser that has %s', (kind) => {
    expect(flowToInstallFor('/protect', { ...EMPTY, [kind]: [{}] })).toBeNull();
  });
});
