import { describe, expect, it } from '@jest/globals';
import { SecretBytes, utf8 } from '@wardkeep/crypto/internal';
import { secretsOf } from './draft.js';

describe('when a secret is named by its owner', () => {
  const bytes = SecretBytes.from(utf8('secret'));

  it('keeps the extension of a file', () => {
    const secrets = secretsOf({ kind: 'file', label: 'My passwords', fileName: 'passwords.kdbx', bytes });
    expect(secrets).toMatchObject([{ label: 'My passwords.kdbx', fileName: 'passwords.kdbx' }]);
  });

  it('leaves the name of a note as it is', () => {
    expect(secretsOf({ kind: 'note', label: 'My passwords', bytes })).toMatchObject([{ label: 'My passwords' }]);
  });

  it.each(['file', 'note', 'seed'] as const)('gives a Fedimint wallet entered as a %s its own kind', (kind) => {
    const wallet = SecretBytes.from(new TextEncoder().encode('Fedimint wallet backup, version 2\n'));
    const secrets = secretsOf({ kind, label: 'Harbour', fileName: 'wallet.txt', bytes: wallet });
    expect(secrets).toMatchObject([{ kind: 'fedimint-wallet', label: 'Harbour', bytes: wallet }]);
  });
});
