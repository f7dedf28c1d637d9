import { beforeEach, describe, expect, it } from '@jest/globals';
import { cryptoReady, SecretBytes, utf8 } from '@wardkeep/crypto/internal';
import { DEFAULT_INHERITANCE, EMPTY_PLAN, type BackupId } from '@wardkeep/protocol/internal';
import { buildFederation, inMemoryNodes } from '@wardkeep/testing';
import { deviceOf, inviteTo } from '../../epoch-transition.fixture.js';
import { changeState, memoryStore, readState, type ClientContext } from '../../internal/index.js';
import { join } from '../../join.js';
import { enrol } from '../enrol.js';
import { nameExecutors } from '../name-executors.js';
import { changePolicyChecked, previewPolicyChange } from './checked-policy.js';
import { previewRotation, rotateChecked } from './checked-rotation.js';
import type { ChangePreview } from './difference.js';

const identity = { surname: 'Müller', givenNames: 'Anna', dateOfBirth: '1980-02-03' };
const secret = (label: string, text: string) => ({ label, kind: 'file', bytes: SecretBytes.from(utf8(text)) });
const seed = () => secret('seed', `${'abandon '.repeat(11)}about\n`);
const pin = () => secret('pin', '1234');
const phrase = 'seven otters cross the bridge';
const version = () => ({ identity, memorable: 'third oven', secrets: [seed(), pin()], inheritance: { phrase } });
const lines = ({ differences }: ChangePreview) =>
  differences.map((each) => `${each.change} ${each.name ?? each.subject}`);

describe('when an owner changes a backup', () => {
  let device: ClientContext;
  let backupId: BackupId;

  beforeEach(async () => {
    await cryptoReady();
    const federation = buildFederation({ guardians: 3 });
    device = deviceOf(memoryStore(), inMemoryNodes(federation).transport);
    await join(device, inviteTo(federation));
    ({ backupId } = await enrol(device, version()));
  });

  it('names another seed, identity and phrase, and says what it cannot compare', async () => {
    const same = { ...version(), backupId };
    expect(lines(await previewRotation(device, same))).toEqual(['unknown pin', 'unknown memorable']);
    const other = {
      ...same,
      identity: { ...identity, surname: 'Miller' },
      secrets: [secret('seed', `${'zoo '.repeat(11)}wrong`)],
      inheritance: { phrase: `${phrase}s` },
    };
    expect(lines(await previewRotation(device, other))).toEqual([
      'replaced seed',
      'dropped pin',
      'replaced identity',
      'replaced phrase',
      'unknown memorable',
    ]);
    await changeState(device, (state) => ({ ...state, backups: state.backups.map(({ contents, ...rest }) => rest) }));
    expect(lines(await previewRotation(device, same))).toContain('unknown contents');
  });

  it('drops a secret only with consent, then forgets its name, and stores no check of a PIN', async () => {
    const request = { ...version(), backupId, secrets: [pin()] };
    await expect(rotateChecked(device, request)).rejects.toThrowCode('CHANGE_NOT_CONFIRMED', 'InputError');
    const { consent } = await previewRotation(device, request);
    await rotateChecked(device, { ...request, consent });
    expect((await readState(device)).backups).toMatchObject([
      { backupVersion: 2, label: 'pin', contents: { secrets: [{ label: 'pin', check: null }] } },
    ]);
  });

  it('tightens without consent, and loosens only as previewed', async () => {
    const { named, told } = await nameExecutors(device, [{ identity: { ...identity, givenNames: 'Eva' } }]);
    const strict = { ...DEFAULT_INHERITANCE, executors: named, standIn: false, silenceSeconds: 90 * 86_400 };
    await changePolicyChecked(device, {
      backupId,
      paths: { recovery: {}, inheritance: strict },
      plan: { ...EMPTY_PLAN, executors: told },
    });
    const reset = { backupId, paths: { recovery: {}, inheritance: DEFAULT_INHERITANCE }, plan: EMPTY_PLAN };
    const preview = await previewPolicyChange(device, reset);
    expect(lines(preview)).toEqual([
      'loosened silence',
      'loosened standIn',
      'loosened anyClaimant',
      'dropped Eva Müller (1980-02-03)',
    ]);
    const agreed = { ...reset, consent: preview.consent };
    for (const change of [reset, { ...agreed, plan: { ...EMPTY_PLAN, facts: 'born in Bern' } }])
      await expect(changePolicyChecked(device, change)).rejects.toThrowCode('CHANGE_NOT_CONFIRMED', 'InputError');
    await changePolicyChecked(device, agreed);
    expect(lines(await previewPolicyChange(device, reset))).toEqual([]);
  });
});
