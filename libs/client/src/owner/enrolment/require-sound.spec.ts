// @tier ci
import { beforeAll, describe, expect, it } from '@jest/globals';
import { cryptoReady, SecretBytes, utf8 } from '@wardkeep/crypto/internal';
import type { BackupId } from '@wardkeep/protocol/internal';
import { buildFederation, inMemoryNodes } from '@wardkeep/testing';
import { memoryStore, readState, type ClientContext } from '../../core/index.js';
import { deviceOf, inviteTo } from '../../federation/epoch-transition.fixture.js';
import { join } from '../../federation/join.js';
import { previewRenewal } from '../changes/renew.js';
import { enrol, enrolVersion } from '../enrol.js';
import { startNameChange } from '../life-events/name-change.js';
import { nameExecutors } from '../name-executors.js';
import { requireSoundChanges } from './require-sound.js';
import { FIRST_NUMBERS } from './seal-version.js';

const identity = { surname: 'García', givenNames: 'Martín', dateOfBirth: '1971-03-09' };
const piped = { ...identity, surname: 'Garc?a' };
const seed = (last: string) => ({
  label: 'Seed',
  kind: 'bip39',
  bytes: SecretBytes.from(utf8('zoo '.repeat(11) + last)),
});
const sound = () => ({ identity, memorable: 'third oven', secrets: [seed('wrong')] });
const broken = () => ({ ...sound(), secrets: [seed('zoo')] });

describe('when new contents are broken', () => {
  let device: ClientContext;
  let backupId: BackupId;

  beforeAll(async () => {
    await cryptoReady();
    const federation = buildFederation({ guardians: 3 });
    device = deviceOf(memoryStore(), inMemoryNodes(federation).transport);
    await join(device, inviteTo(federation));
    ({ backupId } = await enrol(device, sound()));
  });

  it('refuses a seed whose checksum fails, and stores nothing', async () => {
    await expect(enrol(device, broken())).rejects.toThrowCode('SECRET_BROKEN', 'InputError');
    await expect(previewRenewal(device, { ...broken(), backupId })).rejects.toThrowCode('SECRET_BROKEN', 'InputError');
    expect(await readState(device)).toMatchObject({ backups: [{ backupId }], enrolments: [] });
  });

  it.each(['Garc?a', 'Garc\uFFFDa', 'Garc\u00C3\u00ADa'])(
    'refuses the name %s for an owner or an heir',
    async (surname) => {
      const damaged = { ...identity, surname };
      const refusal = { code: 'IDENTITY_MALFORMED' };
      await expect(enrol(device, { ...sound(), identity: damaged })).rejects.toThrow(`“${surname.slice(4, -1)}”`);
      await expect(previewRenewal(device, { ...sound(), identity: damaged, backupId })).rejects.toMatchObject(refusal);
      await expect(startNameChange(device, { identity: damaged })).rejects.toMatchObject(refusal);
      await expect(nameExecutors(device, [{ identity: damaged }])).rejects.toMatchObject(refusal);
    },
  );

  it('renews a backup that already has a broken seed and a damaged name', async () => {
    const stored = await enrolVersion(device, { ...broken(), identity: piped }, FIRST_NUMBERS);
    const { differences } = await previewRenewal(device, { ...broken(), identity: piped, backupId: stored.backupId });
    expect(differences.filter(({ change }) => change !== 'unknown')).toEqual([]);
  });

  it('tells a stored broken seed from another one after a right rehearsal', async () => {
    const described = (keyedCheck: string) => [{ label: 'Seed', kind: 'bip39', keyedCheck }];
    await expect(requireSoundChanges([seed('zoo')], described('a'), described('a'))).resolves.toBeUndefined();
    await expect(requireSoundChanges([seed('zoo')], described('b'), described('a'))).rejects.toThrowCode(
      'SECRET_BROKEN',
    );
  });
});
