import { describe, expect, it } from '@jest/globals';
import { simulate, TIMEOUT_MS } from './simulate.js';

describe('when owners recover wills, rehearse, and change names and beneficiaries', () => {
  it(
    'passes every scenario',
    () => {
      const { status, output } = simulate('--script', 'owners');
      expect(status === 0 ? output.trimEnd().split('\n').at(-1) : output).toMatch(/^(\d+) of \1 lives passed$/);
    },
    TIMEOUT_MS,
  );
});
