// @tier ci
import { beforeEach, expect, it } from '@jest/globals';
import { SecretBytes, utf8 } from '@wardkeep/crypto/internal';
import { buildFederation, drop, inMemoryNodes, refusal, type Fault, type InMemoryNodes } from '@wardkeep/testing';
import { memoryStore, readState, type DeviceStore } from '../../core/index.js';
import { deviceOf } from '../../federation/epoch-transition.fixture.js';
import { enrol } from '../enrol.js';
import { enrolledOwner } from '../enrolled-owner.fixture.js';
import { finishEnrolments } from '../finish-enrolments.js';
import { resumeEnrolment } from '../resume-enrolment.js';

const federation = buildFederation({ guardians: 3 });
const urls = federation.guardians.map(({ url }) => url);
const REFUSED = { code: 'OWNER_KEY_OVERRIDDEN' };
const request = {
  identity: { surname: 'Müller', givenNames: 'Anna', dateOfBirth: '1980-02-03' },
  memorable: 'third oven',
  secrets: [{ label: 'note', kind: 'text', bytes: SecretBytes.from(utf8('a new seed')) }],
};

let nodes: InMemoryNodes;
let store: DeviceStore;
let reportedKey: string;
beforeEach(async () => {
  nodes = inMemoryNodes(federation);
  store = memoryStore((await enrolledOwner(federation, nodes)).enrolled);
  reportedKey = (await readState({ store })).owners[0]!.key;
});

const device = (...faults: Fault[]) => deviceOf(store, nodes.transport, ...faults);
const refusing =
  (step: 'stage' | 'commit', by = urls, code = REFUSED.code): Fault =>
  async (sent, next) => {
    const isAsked = by.some((url) => sent.url.startsWith(url)) && sent.url.endsWith(step);
    const isReported = (await readState({ store })).enrolments.some(({ ownerKey }) => ownerKey === reportedKey);
    return isAsked && isReported ? refusal(federation, sent, 403, code) : next(sent);
  };
async function stored() {
  const { owners, backups, enrolments } = await readState({ store });
  return { keys: owners.length, backups: backups.length, pending: enrolments.length };
}

it.each(['stage', 'commit'] as const)('keeps nothing of an enrolment that is refused at its %s', async (step) => {
  await expect(enrol(device(refusing(step)), request)).rejects.toMatchObject(REFUSED);
  expect(await stored()).toEqual({ keys: 1, backups: 1, pending: 0 });
});

it.each(['stage', 'commit'] as const)('makes one new key, if the owner agrees, after a refused %s', async (step) => {
  await enrol(device(refusing(step)), { ...request, mayMakeNewKey: true });
  await enrol(device(refusing(step)), { ...request, mayMakeNewKey: true });
  await enrol(device(refusing(step)), request);
  expect(await stored()).toEqual({ keys: 2, backups: 4, pending: 0 });
});

it('gives up neither the enrolment nor the key for one guardian', async () => {
  const misled = device(refusing('stage', urls.slice(0, 1)));
  await expect(enrol(misled, { ...request, mayMakeNewKey: true })).rejects.toMatchObject({ code: 'TOO_FEW_GUARDIANS' });
  expect(await stored()).toEqual({ keys: 1, backups: 1, pending: 1 });
});

it('waits for one guardian that calls the key replaced, and believes two', async () => {
  const replacedBy = (count: number) => device(refusing('stage', urls.slice(0, count), 'OWNER_KEY_REPLACED'));
  await expect(enrol(replacedBy(1), request)).rejects.toMatchObject({ code: 'TOO_FEW_GUARDIANS', missing: [1] });
  expect(await finishEnrolments(device())).toMatchObject([{ status: 'finished' }]);
  await expect(enrol(replacedBy(2), request)).rejects.toMatchObject({ code: 'OWNER_KEY_REPLACED' });
});

it.each([REFUSED.code, 'OWNER_KEY_REPLACED'])('lets no single %s hide why the others refuse', async (code) => {
  const full = device(refusing('stage', urls.slice(0, 1), code), refusing('stage', urls.slice(1), 'QUOTA_EXCEEDED'));
  await expect(enrol(full, request)).rejects.toMatchObject({ code: 'QUOTA_EXCEEDED' });
});

it('keeps a waiting enrolment until its owner has seen the refusal', async () => {
  await expect(enrol(device(drop(urls[0]!)), request)).rejects.toMatchObject({ code: 'TOO_FEW_GUARDIANS' });
  expect(await finishEnrolments(device(refusing('commit')))).toMatchObject([{ status: 'needs-owner', ...REFUSED }]);
  await expect(resumeEnrolment(device(refusing('commit')))).rejects.toMatchObject(REFUSED);
  expect(await stored()).toEqual({ keys: 1, backups: 1, pending: 0 });
});
