import { describe, expect, it } from '@jest/globals';
import { outdatedKeysLines } from './outdated-keys.view.js';

describe('outdatedKeysLines', () => {
  const peers = [
    { index: 2, name: 'Bruno', problem: null },
    { index: 3, name: 'Chen', problem: 'SEALED' },
  ];

  it('is empty when all keys are current', () => {
    expect(outdatedKeysLines({ self: 1, peers })).toEqual([]);
  });

  it("names this node's epoch and both remedies", () => {
    const text = outdatedKeysLines({ self: 1, outdatedKeysEpoch: 4, peers }).join(' ');
    expect(text).toMatch(/from epoch 4.*Restore a share file.*--reason loss --leaving 1 /);
  });

  it('names an outdated peer and both remedies', () => {
    const outdated = { index: 5, name: 'Dara', problem: 'KEYS_OUTDATED' };
    const text = outdatedKeysLines({ self: 1, peers: [...peers, outdated] }).join(' ');
    expect(text).toMatch(/^Guardian 5 \(Dara\).*restore a share file.*--reason loss --leaving 5 /);
  });
});
