// @tier full
/** Enrols and recovers a real Vultisig vault share on the command line. */
import { afterAll, beforeAll, expect, it } from '@jest/globals';
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describeWithVultisigFiles, vultisigFile } from '../../vectors/vultisig-files.js';
import { replicatedInvite, untilKnown } from '../support/claims/index.js';
import { RunningFederation } from '../harness/index.js';
import { mustSucceed, wardkeep, wardkeepText } from '../support/wardkeep.js';

describeWithVultisigFiles('when an owner keeps a vault share with guardians', () => {
  const NAME = 'Test private key vault-6f1d-part1of2.vult';
  let federation: RunningFederation;
  let invite = '';
  const file = (name: string): string => federation.world.path('anna', name);
  const state = (name: string): string[] => ['--state', file(name)];
  const write = (name: string, content: string | Buffer): string => {
    writeFileSync(file(name), content);
    return file(name);
  };
  const enrol = (share: string, ...more: string[]): string[] => {
    const files = ['--identity-file', file('me'), '--memorable-file', file('boat'), '--secret-file', file(share)];
    return ['enrol', ...state('phone'), ...files, ...more];
  };

  beforeAll(async () => {
    federation = await RunningFederation.found({
      inProcess: true,
      guardians: 3,
      policies: { recoveryDelaySeconds: 0 },
    });
    mkdirSync(file(''));
    write('me', JSON.stringify({ surname: 'Eriksson', givenNames: 'Anna', dateOfBirth: '1974-08-12' }));
    write('boat', 'the boat we called Margit');
    for (const share of ['GG20_1of2.vult', 'GG20_2of2.vult']) write(share, vultisigFile(share));
    ({ code: invite } = await replicatedInvite(federation));
    await wardkeep(['join', invite, ...state('phone')]);
  });
  afterAll(() => federation?.close());

  it('names the device that the share belongs to', async () => {
    const { code, stdout } = await wardkeepText(enrol('GG20_1of2.vult'));
    expect(stdout).toContain('the share of Pixel 5a-a9b, which signs together with iPhone-EC4.');
    expect(code).toBe(0);
  });

  it('exits 1 with VAULT_SHARES_TOGETHER and advice for another share of the same vault', async () => {
    const refused = await wardkeep(enrol('GG20_2of2.vult'));
    expect(refused).toMatchObject({ code: 1, json: { code: 'VAULT_SHARES_TOGETHER' } });
    expect(refused.json.message).toContain('Pixel 5a-a9b');
    expect((await wardkeepText(enrol('GG20_2of2.vult'))).stderr).toContain('--vault-shares-together');
  });

  it('recovers the share byte for byte, under its Vultisig file name', async () => {
    const at = ['--identity-file', file('me'), ...state('laptop')];
    const { json } = await wardkeep(['claim', 'open', invite, ...at]);
    await untilKnown(federation, json.claimId, [1, 2]);
    for (const index of [1, 2]) {
      const met = ['--method', 'in-person', '--document', 'passport', '--identity-file', file('me')];
      await mustSucceed('case', 'approve', json.words.join(' '), '--dir', federation.at(index).folder, ...met);
    }
    await wardkeep(['claim', 'status', '--wait', ...state('laptop')]);
    mkdirSync(file('back'));
    const memorable = ['--memorable-file', file('boat')];
    const done = await wardkeep(['claim', 'recover', ...state('laptop'), ...memorable, '--out', file('back')]);
    expect(done).toMatchObject({ code: 0, json: { ownership: 'rotated', secrets: [{ kind: 'vault-share' }] } });
    expect(readdirSync(file('back'))).toEqual([NAME]);
    expect(readFileSync(join(file('back'), NAME)).equals(vultisigFile('GG20_1of2.vult'))).toBe(true);
  });
});
