// @tier full
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { caseOn, untilKnown } from '../support/claims/index.js';
import { RunningFederation, waitFor } from '../harness/index.js';
import { mustSucceed, wardkeep, wardkeepText } from '../support/wardkeep.js';

const MAIDEN = { surname: 'Lind', givenNames: 'Anna', dateOfBirth: '1944-08-12' };
const FILES = {
  maiden: MAIDEN,
  married: { ...MAIDEN, surname: 'Eriksson' },
  misspelt: { ...MAIDEN, surname: 'Lnid' },
  misdated: { ...MAIDEN, dateOfBirth: '1944-12-08' },
  lars: { surname: 'Eriksson', givenNames: 'Lars', dateOfBirth: '1946-02-03' },
  memorable: 'the boat we called Margit',
};
const MET = ['--method', 'in-person', '--document', 'passport'];
const PROOF = ['--name-proof', 'marriage-certificate'];

let federation: RunningFederation;
const file = (name: string): string => federation.world.path('family', name);
const state = (name: string): string[] => ['--state', file(name)];
const dir = (index: number): string[] => ['--dir', federation.at(index).folder];

function enrolAs(name: string): string[] {
  writeFileSync(file('secret'), `kept as ${name}`);
  const secret = ['--secret-file', file('secret'), '--memorable-file', file('memorable')];
  return ['enrol', '--identity-file', file(name), ...secret, ...state('phone')];
}

async function open(device: string, name: string, ...more: string[]): Promise<string> {
  const who = ['--identity-file', file(name), ...more, ...state(device)];
  const { claimId } = await mustSucceed('claim', 'open', federation.plainInvite(), ...who);
  await untilKnown(federation, claimId, [1, 2, 3]);
  return claimId;
}

async function untilFound(claimId: string, count: number): Promise<void> {
  for (const index of [1, 2, 3])
    await waitFor(
      'the backups to be found',
      async () => (await caseOn(federation, index, claimId)).backups.length === count,
    );
}

beforeAll(async () => {
  federation = await RunningFederation.found({
    inProcess: true,
    guardians: 3,
    policies: { trial: true, recoveryDelaySeconds: 0 },
  });
  mkdirSync(federation.world.path('family'));
  for (const [name, content] of Object.entries(FILES)) writeFileSync(file(name), JSON.stringify(content));
  await mustSucceed('join', federation.plainInvite(), ...state('phone'));
  await mustSucceed(...enrolAs('maiden'));
  await mustSucceed(...enrolAs('married'), '--accept-loss');
});
afterAll(() => federation?.close());

it.each(['misspelt', 'misdated'])(
  'saves no further backup under a %s name, and keeps names out of a log',
  async (name) => {
    const refused = await wardkeepText(enrolAs(name));
    expect(refused).toMatchObject({
      code: 1,
      stderr: expect.stringMatching(/One claim will not find both[^]*nothing was changed/),
    });
    expect(refused.stderr).not.toMatch(/Lind|Eriksson/i);
    expect((await mustSucceed('check-up', ...state('phone'))).backups).toHaveLength(2);
  },
);

describe('when an owner has a backup under each of her names', () => {
  it('tells guardians and the heir of a name that the votes omit, and searches it once it is confirmed', async () => {
    const claimId = await open(
      'laptop',
      'married',
      '--inheritance',
      '--other-name-file',
      file('maiden'),
      '--heir-file',
      file('lars'),
    );
    const death = [
      '--deceased-file',
      file('married'),
      '--date-of-death',
      '2026-01-05',
      '--death-check',
      'copy',
      '--independent',
    ];
    for (const index of [1, 2]) {
      const voted = await wardkeepText([
        'case',
        'approve',
        claimId,
        '--identity-file',
        file('lars'),
        ...MET,
        ...death,
        ...dir(index),
      ]);
      expect(voted).toMatchObject({
        code: 0,
        stderr: expect.stringContaining('2 names for the deceased, and you gave 1'),
      });
    }
    await untilFound(claimId, 1);
    const status = async () => (await wardkeepText(['claim', 'status', ...state('laptop')])).stdout;
    expect(await status()).toContain('Not searched yet: Anna Lind. Show 2 guardians');
    const confirm = (index: number) =>
      wardkeepText(['case', 'confirm-name', claimId, '--deceased-file', file('maiden'), ...PROOF, ...dir(index)]);
    expect((await confirm(1)).stdout).toMatch(/Not searched: .*LIND.*confirmed by 1 of 2/);
    await confirm(2);
    await untilFound(claimId, 2);
    expect(await status()).not.toContain('Not searched');
    const later = ['case', 'confirm-death', claimId, '--death-check', 'original', ...dir(1)];
    expect((await wardkeep(later)).json.code).toBe('USAGE');
    expect((await wardkeepText([...later, '--independent'])).stdout).toContain('checked by original after the vote');
  });

  it('restores both on one device, with a claim for each name and one meeting with each guardian', async () => {
    const claims = { maiden: await open('new phone', 'maiden'), married: await open('new phone', 'married') };
    const approve = (claimId: string, ...more: string[]) =>
      wardkeep(['case', 'approve', claimId, '--identity-file', file('married'), ...MET, ...more]);
    expect((await approve(claims.maiden, ...dir(1))).json.code).toBe('IDENTITY_MISMATCH');
    expect((await approve(claims.maiden, ...PROOF, ...dir(1))).json.code).toBe('USAGE');
    for (const index of [1, 2])
      for (const claimId of Object.values(claims))
        expect((await approve(claimId, '--former-name-file', file('maiden'), ...PROOF, ...dir(index))).code).toBe(0);
    for (const [name, claimId] of Object.entries(claims)) {
      const own = [`--claim=${claimId}`, ...state('new phone')];
      await mustSucceed('claim', 'status', '--wait', ...own);
      await mustSucceed(
        'claim',
        'recover',
        '--memorable-file',
        file('memorable'),
        '--out',
        file(`got ${name}`),
        ...own,
      );
      expect(readFileSync(file(`got ${name}`), 'utf8')).toBe(`kept as ${name}`);
    }
  });

  it('has rejected the claim of her death, and approves that date again only for a namesake', async () => {
    expect((await wardkeepText(['claim', 'status', ...state('laptop')])).stdout).toContain('met this person alive');
    const claimId = await open('tablet', 'married', '--inheritance', '--heir-file', file('lars'));
    const death = [
      '--deceased-file',
      file('married'),
      '--date-of-death',
      '2026-01-05',
      '--death-check',
      'original',
      '--independent',
    ];
    const approve = () =>
      wardkeep(['case', 'approve', claimId, '--identity-file', file('lars'), ...MET, ...death, ...dir(1)]);
    expect((await approve()).json.code).toBe('DEATH_BEFORE_MEETING');
    const { contradictions, earlierClaims } = await caseOn(federation, 1, claimId);
    expect(earlierClaims).toContainEqual(expect.objectContaining({ kind: 'inheritance', status: 'rejected' }));
    const recorded = await wardkeepText([
      'case',
      'other-person',
      claimId,
      contradictions[0].claimId,
      '--finding',
      'namesake',
      ...dir(1),
    ]);
    expect(recorded.stdout).toContain('is about another person (namesake)');
    expect((await approve()).code).toBe(0);
  });
});
