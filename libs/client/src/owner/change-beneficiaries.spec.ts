import { expect, it } from '@jest/globals';
import { SecretBytes, utf8 } from '@wardkeep/crypto/internal';
import { DEFAULT_INHERITANCE } from '@wardkeep/protocol/internal';
import { buildFederation, inMemoryNodes } from '@wardkeep/testing';
import { deviceOf } from '../epoch-transition.fixture.js';
import { memoryStore } from '../internal/index.js';
import { changeBeneficiaries } from './change-beneficiaries.js';
import { enrolledOwner } from './enrolled-owner.fixture.js';
import { readPolicy } from './read-policy.js';
import { rotate } from './rotate.js';

const person = (givenNames: string) => ({ surname: 'Müller', givenNames, dateOfBirth: '1980-02-03' });

it('replaces one beneficiary, keeps everything else, and signs nothing for a mistaken change', async () => {
  const federation = buildFederation({ guardians: 3 });
  const nodes = inMemoryNodes(federation);
  const { enrolled, backupId } = await enrolledOwner(federation, nodes);
  const device = deviceOf(memoryStore(enrolled), nodes.transport);
  const change = (add: string[], remove: string[]) =>
    changeBeneficiaries(device, {
      backupId,
      add: add.map((name) => ({ identity: person(name) })),
      remove: remove.map(person),
    });
  await expect(change(['Ben'], [])).rejects.toThrow('left to nobody');
  await rotate(device, {
    backupId,
    identity: person('Anna'),
    memorable: 'third oven',
    mail: 'anna@example.org',
    secrets: [{ label: 'wallet', kind: 'note', bytes: SecretBytes.from(utf8('legal winner')) }],
    inheritance: { phrase: 'under the old oak', policy: { ...DEFAULT_INHERITANCE, waitingSeconds: 9_000_000 } },
  });
  expect(await change(['Ben', 'Eva'], [])).toMatchObject({ suggestsNewPhrase: false });
  const before = await readPolicy(device, backupId);
  await expect(change([], ['Ida'])).rejects.toThrow('not a beneficiary');
  await expect(change(['EVA'], [])).rejects.toThrow('already a beneficiary');
  await expect(change([], ['Ben', 'Eva'])).rejects.toThrow('last beneficiary');
  const { addedFrom, suggestsNewPhrase } = await change(['Ida'], ['BEN']);
  const { number, issuedAt, paths, plan } = await readPolicy(device, backupId);
  expect(suggestsNewPhrase).toBe(true);
  expect((addedFrom! - issuedAt) / 86_400_000).toBeCloseTo(30);
  expect(number).toBe(before.number + 1);
  expect(plan).toMatchObject({
    owner: { mail: 'anna@example.org' },
    executors: [before.plan!.executors[1], { identity: person('Ida') }],
  });
  const executors = plan!.executors.map(({ digest }) => ({ digest }));
  expect(paths).toEqual({ ...before.paths, inheritance: { ...before.paths.inheritance, executors } });
});
