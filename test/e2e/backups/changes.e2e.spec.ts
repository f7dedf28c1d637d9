// @tier full
/** A change never loses anything unasked (docs/adr/versions.md), in the library and on the command line. */
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import {
  checkUp,
  commitRenewal,
  previewRenewal,
  readState,
  recover,
  renew,
  type ChangePreview,
  type ClientContext,
} from '@wardkeep/client/internal';
import { SecretBytes, utf8 } from '@wardkeep/crypto/internal';
import { PUBLIC_API } from '@wardkeep/protocol/internal';
import { writeFileSync } from 'node:fs';
import { claimAs, enrolPerson, failureOf, newIdentity, untilReleasable } from '../support/claims/index.js';
import { RunningFederation } from '../harness/index.js';
import { mustSucceed, wardkeep, wardkeepText } from '../support/wardkeep.js';

const SEED = 'video pause video deny peasant error assume trap tiger vibrant remind tumble\n';
const pin = (text: string) => [{ label: 'pin', kind: 'file', bytes: SecretBytes.from(utf8(text)) }];
const lines = ({ differences }: ChangePreview): string[] =>
  differences.map(({ change, name, subject, reason = '' }) => `${change} ${name ?? subject} ${reason}`.trim());

let federation: RunningFederation;

beforeAll(async () => {
  federation = await RunningFederation.found({ inProcess: true, guardians: 3, policies: { recoveryDelaySeconds: 0 } });
});
afterAll(() => federation?.close());

/** Calls `onResponse` after each request to a route; the response is lost if it throws. */
function watching(device: ClientContext, path: string, onResponse: (body: string) => void): ClientContext {
  const send: ClientContext['transport']['send'] = async (request) => {
    const response = await device.transport.send(request);
    if (request.path === path) onResponse(JSON.stringify({ ...(request.body as object), signResponse: undefined }));
    return response;
  };
  return { ...device, transport: { ...device.transport, send } };
}

async function ownerOfPin() {
  const { device, backupId, identity, memorable } = await enrolPerson(federation);
  const same = { backupId, identity, memorable, secrets: pin('1234') };
  await commitRenewal(device, same);
  const rehearsals = new Set<string>();
  return {
    same,
    rehearsals,
    device: watching(device, PUBLIC_API.ticketRehearsal.path, (body) => rehearsals.add(body)),
  };
}

describe('when an owner renews a backup that holds a PIN', () => {
  it('needs no consent for the same PIN, whose check value differs in every version', async () => {
    const { device, same } = await ownerOfPin();
    const stored = async () => (await readState(device)).backups[0]?.contents?.secrets;
    const before = await stored();
    expect(before).toEqual([{ label: 'pin', kind: 'file', keyedCheck: expect.any(String) }]);
    expect(await renew(device, same)).toMatchObject({ backupVersion: 3 });
    expect(await stored()).not.toEqual(before);
  });

  it('names another PIN, and signs only that request, after one rehearsal in all', async () => {
    const { device, same, rehearsals } = await ownerOfPin();
    const preview = await previewRenewal(device, { ...same, secrets: pin('1243') });
    expect(lines(preview)).toEqual(['replaced pin']);
    const agreed = { ...same, secrets: pin('1243'), consent: preview.consent };
    for (const other of [{ memorable: 'a typo' }, { secrets: pin('0000') }])
      expect(await failureOf(renew(device, { ...agreed, ...other }))).toBe('InputError CHANGE_NOT_CONFIRMED');
    expect(await renew(device, agreed)).toMatchObject({ backupVersion: 3 });
    expect(rehearsals.size).toBe(1);
  });

  it('names mistyped memorable information, and still renews once the rehearsals are used up', async () => {
    const { device, same } = await ownerOfPin();
    for (const memorable of ['a red boat', 'a black boat', 'a white boat']) {
      const typo = await previewRenewal(device, { ...same, memorable });
      expect(lines(typo)).toEqual(['unknown pin other-memorable', 'replaced memorable']);
    }
    const preview = await previewRenewal(device, same);
    expect(lines(preview)).toEqual(['unknown pin used-up', 'unknown memorable used-up']);
    await renew(device, { ...same, consent: preview.consent });
    expect(lines(await previewRenewal(device, same))).toEqual([]);
  });

  it('compares on a new device, even if the responses to its take-over were lost', async () => {
    const { same } = await ownerOfPin();
    const claim = await claimAs(federation, same.identity, { approvedBy: [1, 2] });
    await untilReleasable(claim);
    const cutOff = watching(claim.device, PUBLIC_API.carry.path, (body) => {
      if (body.includes('newOwnerKey')) throw new Error('connection lost');
    });
    expect((await recover(cutOff, { memorable: same.memorable })).ownership.status).toBe('unchanged');
    expect((await checkUp(claim.device)).backups).toMatchObject([{ holds: ['pin'] }]);
    expect(lines(await previewRenewal(claim.device, same))).toEqual([]);
    expect(lines(await previewRenewal(claim.device, { ...same, secrets: pin('1243') }))).toEqual(['replaced pin']);
  });
});

describe('when a script changes a backup', () => {
  function file(option: string, content: string | object, name = option): string[] {
    writeFileSync(federation.world.path(name), typeof content === 'string' ? content : JSON.stringify(content));
    return [`--${option}-file`, federation.world.path(name)];
  }
  const identity = newIdentity();
  const state = () => ['--state', federation.world.path('laptop')];
  const seed = () => file('secret', SEED, 'seed.txt');
  const passphrase = () => file('secret', 'otter-mill-47\n', 'passphrase.txt');
  const owner = (phrase = 'seven otters guard the mill\n') => [
    ...state(),
    ...file('identity', identity),
    ...file('memorable', 'the boat we called Margit'),
    ...file('phrase', phrase),
  ];

  beforeAll(async () => {
    const executors = ['Tobias', 'Mira'].map((givenNames) => ({
      surname: 'Quarles',
      givenNames,
      dateOfBirth: '1980-05-01',
    }));
    const times = { waiting: '60 days', silence: '90 days', notBefore: `${new Date().getFullYear() + 5}-06-01` };
    const heirs = { executors, together: 2, standIn: false, papers: ['appointment'], ...times };
    await mustSucceed('join', federation.plainInvite(), ...state());
    await mustSucceed('enrol', '--path', 'both', ...owner(), ...seed(), ...passphrase(), ...file('policy', { heirs }));
  });

  it('asks for no consent if nothing changes', async () => {
    const renewed = await mustSucceed('renew', ...owner(), ...passphrase(), ...seed());
    expect(renewed).toMatchObject({ backupVersion: 2, differences: [] });
    expect((await wardkeepText(['check-up', ...state()])).stdout).toContain('It holds: passphrase.txt, seed.txt');
  });

  it('refuses a dropped file and a mistyped phrase', async () => {
    const { json } = await wardkeep(['renew', ...owner('seven otters gaurd the mill'), ...seed()]);
    expect([json.code, ...lines(json)]).toEqual(['NOT_CONFIRMED', 'dropped passphrase.txt', 'replaced phrase']);
    expect((await mustSucceed('check-up', ...state())).backups).toMatchObject([{ backupVersion: 2 }]);
  });

  it('refuses a dropped file by default when a script calls renew', async () => {
    const { code, json } = await wardkeep(['renew', ...owner(), ...passphrase()]);
    expect([code, json.code, ...lines(json)]).toEqual([1, 'NOT_CONFIRMED', 'dropped seed.txt']);
    expect((await mustSucceed('check-up', ...state())).backups).toMatchObject([{ backupVersion: 2 }]);
  });

  it('drops a file with renew --accept-loss, and adds one without the flag', async () => {
    expect(lines(await mustSucceed('renew', ...owner(), ...seed(), '--accept-loss'))).toEqual([
      'dropped passphrase.txt',
    ]);
    expect(lines(await mustSucceed('renew', ...owner(), ...seed(), ...passphrase()))).toEqual(['added passphrase.txt']);
  });

  it('refuses new contents with --resume', async () => {
    for (const command of ['enrol', 'renew'])
      expect((await wardkeep([command, '--resume', ...state(), ...seed()])).json).toMatchObject({
        code: 'USAGE',
        message: expect.stringContaining('reads no new secret'),
      });
    const { json, stderr } = await wardkeep(['renew', '--resume', '--min-receipts=3', ...state()]);
    expect([json.code, stderr.includes('reads no new secret')]).toEqual(['NOT_ENROLLED', false]);
  });

  it('drops a file with --accept-loss, and no longer reports the dropped file as held', async () => {
    const { code, json, stderr } = await wardkeep(['renew', ...owner(), ...passphrase(), '--accept-loss']);
    expect([code, ...lines(json)]).toEqual([0, 'dropped seed.txt']);
    expect(stderr).toContain('dropped: secret “seed.txt”');
    const { backups } = await mustSucceed('check-up', ...state());
    expect(backups).toMatchObject([{ label: 'passphrase.txt', holds: ['passphrase.txt'] }]);
  });

  it('names every condition that a short policy file resets', async () => {
    const before = await mustSucceed('policy', 'show', ...state());
    const short = file('policy', { heirs: { waiting: '120 days' } });
    const { json } = await wardkeep(['policy', 'set', ...state(), ...short]);
    expect(lines(json)).toEqual([
      'tightened waiting',
      ...['together', 'notBefore', 'silence', 'standIn', 'anyClaimant', 'appointment'].map(
        (each) => `loosened ${each}`,
      ),
      'dropped Tobias Quarles (1980-05-01)',
      'dropped Mira Quarles (1980-05-01)',
    ]);
    expect(await mustSucceed('policy', 'show', ...state())).toEqual(before);
  });
});
