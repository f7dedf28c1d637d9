import { describe, expect, it } from '@jest/globals';
import { supportsFeature } from './features.js';

describe('supportsFeature', () => {
  it.each(['0.6.0', '0.6.3', '0.10.0', '1.0.0', '0.6.0+1a2b3c4d'])('accepts release %s', (version) => {
    expect(supportsFeature(version, 'rehearsal')).toBe(true);
  });

  it.each(['0.5.9', '0.1.0', '', '7', 'latest', null])('rejects the earlier or unknown release %s', (version) => {
    expect(supportsFeature(version, 'rehearsal')).toBe(false);
  });
});
