// @tier ci
import { writeFileSync } from 'node:fs';
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { veto, withdrawClaim } from '@wardkeep/client/internal';
import { RunningFederation } from '../harness/index.js';
import { caseOn, claimAs, enrolPerson, reject, untilReplicated } from '../support/claims/index.js';
import { wardkeep, wardkeepAnswering, wardkeepText } from '../support/wardkeep.js';

const WARNING = /WARNING: another claim.*now withdrawn.*rejected by.*stopped with an owner key/s;

describe('when an impostor withdraws a vetoed claim and claims again', () => {
  let federation: RunningFederation;
  let claimId: string;
  const identityFile = () => federation.world.path('identity');
  const met = () => ['--identity-file', identityFile(), '--method', 'known-personally'];
  const on = (index: number, ...args: string[]) => ['case', ...args, '--dir', federation.at(index).folder, claimId];
  const decisionOf = async (index: number) => (await caseOn(federation, index, claimId)).ownDecision;

  beforeAll(async () => {
    federation = await RunningFederation.found({ inProcess: true, guardians: 3 });
    const { device, identity, backupId } = await enrolPerson(federation);
    writeFileSync(identityFile(), JSON.stringify(identity));
    const first = await claimAs(federation, identity, { approvedBy: [1] });
    await reject(federation, 1, first.claimId);
    await untilReplicated(federation);
    await veto(device, { claimId: first.claimId, backupId });
    await withdrawClaim(first.device, first.claimId);
    ({ claimId } = await claimAs(federation, identity));
    await untilReplicated(federation);
  });
  afterAll(() => federation?.close());

  it('case show says what happened to the first claim', async () => {
    expect((await wardkeepText(on(1, 'show'))).stdout).toMatch(WARNING);
  });

  it.each<[string, () => string[]]>([
    ['admit', () => []],
    ['approve', met],
    ['match-will', met],
    ['match', () => ['--seen', 'death']],
    ['unlock', () => ['--limit', '20']],
    ['confirm-name', () => ['--name-proof', 'marriage-certificate']],
    ['confirm-death', () => ['--death-check', 'original', '--independent']],
  ])('case %s warns a person, and signs nothing if she declines', async (command, options) => {
    const { stderr, stdout } = await wardkeepAnswering([...on(1, command, ...options()), '--json'], ['no']);
    expect(stderr).toMatch(WARNING);
    expect(JSON.parse(stdout).code).toBe('NOT_CONFIRMED');
    expect((await caseOn(federation, 1, claimId)).timeline).toMatchObject([{ type: 'claim' }]);
  });

  it('case approve signs for a person who confirms, and warns a script without stopping it', async () => {
    await wardkeepAnswering(on(1, 'approve', ...met()), ['yes']);
    expect((await wardkeep(on(2, 'approve', ...met()))).stderr).toMatch(WARNING);
    expect([await decisionOf(1), await decisionOf(2)]).toEqual(['approve', 'approve']);
  });

  it('case override and case reject warn too, and a rejection needs no confirmation', async () => {
    expect((await wardkeep(on(1, 'override', ...met(), '--since', '2020-01-01', '--preview'))).stderr).toMatch(WARNING);
    expect((await wardkeepAnswering(on(3, 'reject'), [])).stderr).toMatch(WARNING);
    expect(await decisionOf(3)).toBe('reject');
  });
});
