import { beforeAll, beforeEach, describe, expect, it } from '@jest/globals';
import { SecretBytes, utf8 } from '@wardkeep/crypto/internal';
import { EMPTY_PLAN, parseEnvelopeOf, type BackupId } from '@wardkeep/protocol/internal';
import { buildFederation, inMemoryNodes, withBody, type Fault, type InMemoryNodes } from '@wardkeep/testing';
import { deviceOverview } from '../device/views.js';
import { changeOwnerContact } from './change-owner-contact.js';
import { confirmMail } from './confirm-mail.js';
import { sendMailCode } from './send-mail-code.js';
import { memoryStore, type ClientContext } from '../core/index.js';
import { enrolledOwner } from './enrolled-owner.fixture.js';
import { deviceOf } from '../federation/epoch-transition.fixture.js';
import { changePolicy } from './change-policy.js';
import { readPolicy } from './read-policy.js';
import { commitRenewal } from './changes/commit-renewal.js';

describe('when an owner has given a mail address', () => {
  const federation = buildFederation({ guardians: 3 });
  let nodes: InMemoryNodes;
  let enrolled: string;
  let backupId: BackupId;
  let device: ClientContext;
  let mailed: string[];
  /** Each guardian's result for a request to mail a code. */
  let results: readonly string[];
  beforeAll(async () => {
    nodes = inMemoryNodes(federation);
    ({ enrolled, backupId } = await enrolledOwner(federation, nodes));
  });
  beforeEach(() => {
    mailed = [];
    results = ['off', 'sent', 'sent'];
    device = deviceOf(memoryStore(enrolled), nodes.transport, mailing);
  });

  const mailing: Fault = async (request, next) => {
    const answer = await next(request);
    if (request.path !== '/v1/owner/check-up') return answer;
    const { body } = parseEnvelopeOf((request.body as { request: string }).request, 'check-up-request');
    const result = results[body.guardianIndex - 1];
    if (body.mailCode === undefined) return answer;
    if (result === 'down') throw new Error('nobody answers');
    if (result === 'sent') mailed.push(body.mailCode.code);
    return withBody(answer, { ...(answer.body as object), mailCode: result });
  };
  const setMail = (mail: string | null) => {
    const plan = { ...EMPTY_PLAN, owner: { ...EMPTY_PLAN.owner, mail } };
    return changePolicy(device, { backupId, paths: { recovery: {} }, plan });
  };
  const mailStatus = async () => (await deviceOverview(device)).backups[0]?.mail;

  it('is confirmed by the code that a guardian has mailed, and not before', async () => {
    await setMail('anna@example.org');
    expect(await mailStatus()).toEqual({ address: 'anna@example.org', isConfirmed: false });
    expect(await sendMailCode(device, backupId)).toMatchObject({ address: 'anna@example.org', guardian: 2 });
    expect(mailed).toEqual([expect.stringMatching(/^\d{6}$/)]);
    const [code = ''] = mailed;
    const other = code === '000000' ? '000001' : '000000';
    expect([await confirmMail(device, other), (await mailStatus())?.isConfirmed]).toEqual([null, false]);
    const persian = code.slice(3).replace(/\d/g, (digit) => Number(digit).toLocaleString('fa'));
    expect(await confirmMail(device, ` ${code.slice(0, 3)} ${persian}`)).toBe('anna@example.org');
    expect((await mailStatus())?.isConfirmed).toBe(true);
    expect(await confirmMail(device, code)).toBeNull();
  });

  it('needs confirming again after a change of address, but not after a new code request', async () => {
    await setMail('anna@example.org');
    await sendMailCode(device, backupId);
    await confirmMail(device, mailed[0]!);
    await sendMailCode(device, backupId);
    expect((await mailStatus())?.isConfirmed).toBe(true);
    await setMail('other@example.org');
    expect(await mailStatus()).toEqual({ address: 'other@example.org', isConfirmed: false });
  });

  it('awaits the code until it is typed, and keeps it valid if she asks again, also in vain', async () => {
    await setMail('anna@example.org');
    await sendMailCode(device, backupId);
    await sendMailCode(device, backupId);
    results = ['off', 'too-many', 'too-many'];
    await sendMailCode(device, backupId);
    expect([mailed[1], await mailStatus()]).toMatchObject([mailed[0], { awaitsCode: true }]);
    await confirmMail(device, mailed[0]!);
    expect(await mailStatus()).toEqual({ address: 'anna@example.org', isConfirmed: true });
  });

  it.each([
    ['refused', undefined],
    ['down', true],
  ] as const)('awaits a code only if a guardian may have sent it: %s', async (result, awaitsCode) => {
    results = ['off', result, 'off'];
    await setMail('anna@example.org');
    await sendMailCode(device, backupId);
    expect((await mailStatus())?.awaitsCode).toBe(awaitsCode);
  });

  it("reports each guardian's result if none can mail a code", async () => {
    results = ['off', 'down', 'too-many'];
    await setMail('anna@example.org');
    const { guardian, results: found } = await sendMailCode(device, backupId);
    expect([guardian, [...found]]).toEqual([
      null,
      [
        [1, 'off'],
        [2, null],
        [3, 'too-many'],
      ],
    ]);
  });

  it('finds it in the contact text of an earlier release, and changes it without touching anything else', async () => {
    const owner = { contact: '+41 44, anna@example.org', mail: null, language: 'es' };
    const before = {
      paths: { recovery: { delaySeconds: 600 } },
      plan: { ...EMPTY_PLAN, owner, facts: 'born in Uster' },
    };
    await changePolicy(device, { backupId, ...before });
    expect(await mailStatus()).toEqual({ address: 'anna@example.org', isConfirmed: false, isFromContact: true });
    await expect(changeOwnerContact(device, { backupId, mail: 'anna@' })).rejects.toThrowCode('POLICY_INVALID');
    await changeOwnerContact(device, { backupId, mail: 'new@example.org' });
    const { paths, plan } = await readPolicy(device, backupId);
    expect({ paths, plan }).toEqual({
      ...before,
      plan: { ...before.plan, owner: { ...owner, mail: 'new@example.org' } },
    });
  });

  it('keeps it through a renewal with a new telephone number', async () => {
    await setMail('anna@example.org');
    const secrets = [{ label: 'wallet', kind: 'bip39', bytes: SecretBytes.from(utf8('legal winner')) }];
    const identity = { surname: 'Müller', givenNames: 'Anna', dateOfBirth: '1980-02-03' };
    await commitRenewal(device, { backupId, identity, memorable: 'third oven', secrets, contact: '+41 44' });
    const { plan } = await readPolicy(device, backupId);
    expect(plan?.owner).toEqual({ contact: '+41 44', mail: 'anna@example.org', language: 'en' });
  });

  it('throws INPUT_INVALID where there is no address', async () => {
    await setMail(null);
    expect(await mailStatus()).toBeNull();
    await expect(sendMailCode(device, backupId)).rejects.toThrowCode('INPUT_INVALID', 'InputError');
  });
});
