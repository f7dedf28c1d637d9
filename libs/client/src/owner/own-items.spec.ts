import { expect, it } from '@jest/globals';
import { SecretBytes, utf8 } from '@wardkeep/crypto/internal';
import { buildFederation, inMemoryNodes } from '@wardkeep/testing';
import { deviceOf } from '../epoch-transition.fixture.js';
import { memoryStore } from '../internal/index.js';
import { enrolledOwner } from './enrolled-owner.fixture.js';
import { compareItemNames, withOwnerDefaults } from './own-items.js';
import { rotate } from './rotate.js';

const requestOf = (givenNames: string) => ({
  identity: { surname: 'Berg', givenNames, dateOfBirth: '1980-02-03' },
  memorable: 'third oven',
  secrets: [{ label: 'wallet', kind: 'note', bytes: SecretBytes.from(utf8('legal winner')) }],
});

it("follows a change of name, and passes the warning address to her next item but not her husband's", async () => {
  const federation = buildFederation({ guardians: 3 });
  const nodes = inMemoryNodes(federation);
  const { enrolled, backupId } = await enrolledOwner(federation, nodes);
  const device = deviceOf(memoryStore(enrolled), nodes.transport);
  expect(await compareItemNames(device, requestOf('Anna'))).toEqual([{ backupId, label: 'wallet', name: 'other' }]);
  const reach = { mail: 'anna@example.org', language: 'es' };
  await rotate(device, { ...requestOf('Anna'), backupId, ...reach });
  expect(await withOwnerDefaults(device, requestOf('ANNA'))).toMatchObject({ ...reach, label: 'wallet 2' });
  expect(await withOwnerDefaults(device, requestOf('Bo'))).not.toHaveProperty('mail');
  const withOwn = { ...requestOf('Anna'), contact: 'work@example.org' };
  expect(await withOwnerDefaults(device, withOwn)).not.toHaveProperty('mail');
});
