import { describe, expect, it } from '@jest/globals';
import type { VaultShareInspection } from '@wardkeep/client/internal';
import { vaultShareLines } from './vault-share.view.js';

const vault = {
  id: '02',
  name: 'Savings',
  device: 'Phone',
  signers: ['Phone', 'Laptop', 'Tablet'],
  round: 'r',
  fileName: 'f',
};
const inspection: VaultShareInspection = {
  isEncrypted: false,
  vault,
  fileName: 'Savings-7669-part1of3.vult',
  doubt: null,
  otherDevice: null,
  isOtherRound: false,
};

describe('when a vault share was enrolled', () => {
  it('names the vault, the device and its co-signers', () => {
    expect(vaultShareLines(inspection)).toEqual([
      'Vultisig vault “Savings”: the share of Phone, which signs together with Laptop, Tablet. It will be recovered as “Savings-7669-part1of3.vult”.',
    ]);
  });

  it('warns about its password, and about a stored share of another round', () => {
    const [, password, round] = vaultShareLines({ ...inspection, isEncrypted: true, isOtherRound: true });
    expect(password).toContain('keep the password too');
    expect(round).toContain('the same round');
  });

  it('suggests --vault-password-file if it cannot decrypt the share', () => {
    expect(vaultShareLines({ ...inspection, isEncrypted: true, vault: null })).toEqual([
      expect.stringContaining('--vault-password-file'),
    ]);
  });
});
