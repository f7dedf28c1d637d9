import { beforeAll, describe, expect, it } from '@jest/globals';
import { cryptoReady, SecretBytes, utf8 } from '@wardkeep/crypto/internal';
import { encodePaperCode, openOwnPlan, parseEnvelopeOf, parseInvite, planKeyOf } from '@wardkeep/protocol/internal';
import { buildFederation, inMemoryNodes } from '@wardkeep/testing';
import { answerDoubt } from '../claimant/answer-doubt.js';
import { memoryStore, readState } from '../core/index.js';
import { deviceOf, inviteTo } from '../federation/epoch-transition.fixture.js';
import { join } from '../federation/join.js';
import { renew } from './changes/renew.js';
import { enrol } from './enrol.js';
import { joinAndEnrol } from './join-and-enrol.js';
import { getOwnerKey } from './owner-key.js';
import { changeBackup } from './owner-statement.js';

const federation = buildFederation({ guardians: 3 });
const identity = { surname: 'Achieng', givenNames: 'Grace', dateOfBirth: '1980-01-01' };
const secret = { label: 'wallet', kind: 'note', bytes: SecretBytes.from(utf8('legal winner')) };
const request = { identity, lock: 'name', secrets: [secret], contact: '+254712345678' } as const;
const newDevice = () => deviceOf(memoryStore(), inMemoryNodes(federation).transport);

async function joined() {
  const device = newDevice();
  await join(device, inviteTo(federation));
  return device;
}

beforeAll(cryptoReady);

describe('an enrolment by name', () => {
  it.each([
    ['MEMORABLE_MISSING', { lock: undefined }],
    ['INPUT_INVALID', { memorable: 'third oven' }],
    ['INPUT_INVALID', { inheritance: { phrase: 'for my heirs' } }],
    ['INPUT_INVALID', { lock: undefined, memorable: 'third oven', isUnattended: true }],
    ['GROUND_MISSING', { contact: 'ask at the mill, or on 0712 345678' }],
    ['POLICY_INVALID', { policy: { delaySeconds: 6 * 86_400 } }],
  ])('fails with %s and stores nothing, given %j', async (code, change) => {
    const device = await joined();
    await expect(enrol(device, { ...request, ...change })).rejects.toMatchObject({ code });
    expect(await readState(device)).toMatchObject({ owners: [], enrolments: [], backups: [] });
  });

  it('takes a slip as the ground of the member whom it names, and of nobody else', async () => {
    const invite = { ...parseInvite(inviteTo(federation)), enrolmentToken: new Uint8Array(16) };
    const [device, slip] = [newDevice(), encodePaperCode({ kind: 'slip', invite, owner: identity })];
    await joinAndEnrol(device, slip, secret, identity, undefined, { lock: 'name' });
    expect((await readState(device)).backups).toMatchObject([{ ground: 'slip' }]);
    const neighbour = { ...request, identity: { ...identity, givenNames: 'Ruth' }, contact: '' };
    await expect(enrol(device, neighbour)).rejects.toMatchObject({ code: 'GROUND_MISSING' });
  });

  it('does not use the plan key that tests the phrase of other versions', async () => {
    const device = await joined();
    const { backupId } = await enrol(device, request);
    const state = await readState(device);
    const [stored] = state.backups;
    const { suite } = parseEnvelopeOf(stored!.manifest, 'manifest').body.header;
    const planWith = (lock?: 'name') =>
      openOwnPlan(
        parseEnvelopeOf(stored!.policy, 'policy').body,
        planKeyOf(getOwnerKey(state, stored!).key, backupId, suite, lock),
      );
    expect([await planWith(), (await planWith('name'))?.owner.contact]).toEqual([null, request.contact]);
  });

  it('is not renewed once it is doubted, and only such a backup takes an answer', async () => {
    const device = await joined();
    const { backupId } = await enrol(device, request);
    await expect(answerDoubt(device, backupId, 'moved')).rejects.toMatchObject({ code: 'NOT_ENROLLED' });
    await changeBackup(device, (await readState(device)).backups[0]!, { doubt: 'after-loss' });
    await expect(renew(device, { ...request, backupId })).rejects.toMatchObject({ code: 'SEED_DOUBTED' });
  });
});
