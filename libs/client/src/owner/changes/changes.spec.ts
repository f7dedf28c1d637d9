// @tier ci
import { beforeEach, describe, expect, it } from '@jest/globals';
import { cryptoReady, SecretBytes, utf8 } from '@wardkeep/crypto/internal';
import { DEFAULT_INHERITANCE, EMPTY_PLAN, type BackupId } from '@wardkeep/protocol/internal';
import { buildFederation, inMemoryNodes, problem, type InMemoryNodes } from '@wardkeep/testing';
import { deviceOf, inviteTo } from '../../federation/epoch-transition.fixture.js';
import { changeState, memoryStore, readState, type ClientContext } from '../../core/index.js';
import { join } from '../../federation/join.js';
import { enrol } from '../enrol.js';
import { nameExecutors } from '../name-executors.js';
import { readPolicy } from '../read-policy.js';
import { commitRenewal } from './commit-renewal.js';
import { changePolicyChecked, previewPolicyChange } from './checked-policy.js';
import { previewRenewal, renew } from './renew.js';
import type { ChangePreview } from './difference.js';

const identity = { surname: 'Müller', givenNames: 'Anna', dateOfBirth: '1980-02-03' };
const secret = (label: string, text: string) => ({ label, kind: 'file', bytes: SecretBytes.from(utf8(text)) });
const seed = () => secret('seed', `${'abandon '.repeat(11)}about\n`);
const pin = () => secret('pin', '1234');
const phrase = 'seven otters cross the bridge';
const version = () => ({ identity, memorable: 'third oven', secrets: [seed(), pin()], inheritance: { phrase } });
const lines = ({ differences }: ChangePreview) =>
  differences.map((each) => `${each.change} ${each.name ?? each.subject} ${each.reason ?? ''}`.trim());

describe('when an owner changes a backup', () => {
  let device: ClientContext;
  let backupId: BackupId;
  let nodes: InMemoryNodes;

  beforeEach(async () => {
    await cryptoReady();
    const federation = buildFederation({ guardians: 3 });
    nodes = inMemoryNodes(federation);
    device = deviceOf(memoryStore(), nodes.transport);
    await join(device, inviteTo(federation));
    ({ backupId } = await enrol(device, version()));
  });

  it('names another seed, identity and phrase, and says what it cannot compare', async () => {
    const same = { ...version(), backupId };
    expect(lines(await previewRenewal(device, same))).toEqual([
      'unknown pin unavailable',
      'unknown memorable unavailable',
    ]);
    const other = {
      ...same,
      identity: { ...identity, surname: 'Miller' },
      secrets: [secret('seed', `${'zoo '.repeat(11)}wrong`)],
      inheritance: { phrase: `${phrase}s` },
    };
    expect(lines(await previewRenewal(device, other))).toEqual([
      'replaced seed',
      'dropped pin',
      'replaced identity',
      'unknown memorable unavailable',
      'replaced phrase',
    ]);
    await changeState(device, (state) => ({ ...state, backups: state.backups.map(({ contents, ...rest }) => rest) }));
    expect(lines(await previewRenewal(device, same))).toContain('unknown contents not-recorded');
  });

  it('drops a secret only with consent, and then forgets its name', async () => {
    const request = { ...version(), backupId, secrets: [pin()] };
    await expect(renew(device, request)).rejects.toThrowCode('CHANGE_NOT_CONFIRMED', 'InputError');
    const { consent } = await previewRenewal(device, request);
    await renew(device, { ...request, consent });
    expect((await readState(device)).backups).toMatchObject([
      { backupVersion: 2, label: 'pin', contents: { secrets: [{ label: 'pin' }] } },
    ]);
  });

  it('says that guardians refuse the rehearsal, and renews with consent', async () => {
    for (const script of nodes.transport.nodes.values())
      script.queryRehearsal = () => problem(409, 'REHEARSAL_CONFLICT');
    const preview = await previewRenewal(device, { ...version(), backupId });
    expect(lines(preview)).toEqual(['unknown pin unavailable', 'unknown memorable unavailable']);
    const agreed = { ...version(), backupId, consent: preview.consent };
    expect(await renew(device, agreed)).toMatchObject({ backupVersion: 2 });
  });

  it('stores no check value of a guessable secret in a will, and recognises its retyped seed', async () => {
    const words = `${'abandon '.repeat(11)}about`;
    const guessable = [
      pin(),
      secret('seed and pin', `${words} 1234`),
      secret('mistyped', 'abandon '.repeat(12)),
      { ...secret('passphrase', words), kind: 'bip39-passphrase' },
    ];
    const will = { ...version(), memorable: null };
    const { backupId } = await enrol(device, { ...will, secrets: [seed(), ...guessable] });
    const stored = (await readState(device)).backups.find((each) => each.backupId === backupId);
    expect(stored?.contents?.secrets?.slice(1)).toEqual(guessable.map(({ label, kind }) => ({ label, kind })));
    const secrets = [secret('renamed', words.toUpperCase()), ...guessable];
    expect(lines(await previewRenewal(device, { ...will, backupId, secrets }))).toEqual(
      guessable.map(({ label }) => `unknown ${label} heirs-only`),
    );
  });

  it('outdates a consent and the stored contents when another device renews', async () => {
    const request = { ...version(), backupId };
    const { consent } = await previewRenewal(device, request);
    const tablet = deviceOf(memoryStore((await device.store.load())!), nodes.transport);
    await commitRenewal(tablet, { ...request, secrets: [secret('note', 'under the oak')] });
    await expect(renew(device, { ...request, consent })).rejects.toThrowCode('CHANGE_NOT_CONFIRMED');
    expect(lines(await previewRenewal(device, request))).toContain('unknown contents not-recorded');
  });

  it('keeps the conditions for heirs that a renewal omits', async () => {
    const paths = { recovery: {}, inheritance: { ...DEFAULT_INHERITANCE, silenceSeconds: 90 * 86_400 } };
    await changePolicyChecked(device, { backupId, paths, plan: EMPTY_PLAN });
    const request = { ...version(), backupId };
    await renew(device, { ...request, consent: (await previewRenewal(device, request)).consent });
    expect((await readPolicy(device, backupId)).paths).toEqual(paths);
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
