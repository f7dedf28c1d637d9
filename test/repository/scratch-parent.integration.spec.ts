import { expect, it } from '@jest/globals';
import { readdirSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { scratchParent } from '#scripts/test/scratch-parent.mjs';
import { SmallDisk } from '../faults/small-disk.js';
import { describeWithSmallDisk } from '../support/prerequisites.js';

describeWithSmallDisk('the folder for test files', () => {
  it.each(['exec', 'noexec'] as const)('is in memory only if programs run there: %s', (programs) => {
    const disk = SmallDisk.mount(1, programs);
    try {
      expect(scratchParent(disk.folder, 0)).toBe(programs === 'exec' ? disk.folder : tmpdir());
      expect(readdirSync(disk.folder)).toEqual([]);
    } finally {
      disk.unmount();
    }
  });
});
