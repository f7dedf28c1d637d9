/** Fixture for an owner's statements: a device that has joined and enrolled a backup. */
import { cryptoReady, SecretBytes, utf8 } from '@wardkeep/crypto/internal';
import type { BackupId } from '@wardkeep/protocol/internal';
import type { InMemoryNodes, TestFederation } from '@wardkeep/testing';
import { memoryStore } from '../core/index.js';
import { enrol } from './enrol.js';
import { join } from '../federation/join.js';
import { deviceOf, inviteTo } from '../federation/epoch-transition.fixture.js';

/** Enrols at guardians; what the device remembers then begins each test. */
export async function enrolledOwner(
  federation: TestFederation,
  { transport }: InMemoryNodes,
): Promise<{ readonly enrolled: string; readonly backupId: BackupId }> {
  await cryptoReady();
  const store = memoryStore();
  const device = deviceOf(store, transport);
  await join(device, inviteTo(federation));
  const secrets = [{ label: 'wallet', kind: 'bip39', bytes: SecretBytes.from(utf8('legal winner')) }];
  const identity = { surname: 'Müller', givenNames: 'Anna', dateOfBirth: '1980-02-03' };
  const { backupId } = await enrol(device, { identity, memorable: 'third oven', secrets });
  return { enrolled: (await store.load())!, backupId };
}
