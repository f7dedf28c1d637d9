// @tier full
// Heirs' claims after three thefts, all of which guardians certified under rules that let thieves through.
import { afterAll, beforeAll, describe, expect, it, jest } from '@jest/globals';
import type { Answer } from '../e2e/harness/index.js';
import { caseOn } from '../e2e/support/claims/people.js';
import { FrozenFederation } from './frozen-federation.js';
import { readSecrets } from './programs.js';
import { type FrozenDisputes, listReleases, readSet, type Release } from './release-set.js';

jest.setTimeout(300_000);

const ALL = [1, 2, 3];

for (const release of listReleases()) {
  const { disputes } = readSet(release);
  if (disputes !== undefined)
    describe(`the disputed claims of release ${release.name}`, () => defineTests(release, disputes));
}

function defineTests(release: Release, side: FrozenDisputes): void {
  const { report, thief, late, borrowed, own } = side.claims;
  let frozen: FrozenFederation;
  const stateOf = (device: string): string[] => ['--state', frozen.path(side.folder, 'cli', device)];
  const recover = (device: string) =>
    frozen.cli.attempt('claim', 'recover', '--out', frozen.cli.newPath(), ...stateOf(device));

  beforeAll(async () => {
    frozen = await FrozenFederation.unpack(release, { side });
    await frozen.start(ALL);
  });
  afterAll(() => frozen?.close());

  it.each(ALL)('are stopped by guardian %i, except the one with its own override', async (index) => {
    const cases = await Promise.all([thief, late, borrowed, own].map((claimId) => caseOn(frozen, index, claimId)));
    const missing = cases.map(({ backups }) => backups[0].heirs.missing);
    expect(missing).toEqual(['CLAIM_VETOED', 'EXECUTOR_NOT_NAMED', 'CLAIM_VETOED', null]);
  });

  it('give a guardian a task for each case that is stopped', async () => {
    const { cases } = await frozen.at(1).get('/admin/v1/cases?status=todo');
    const questionsOf = async (claimId: string): Promise<string[]> => {
      if (!cases.some((each: Answer) => each.claimId === claimId)) return [];
      return (await caseOn(frozen, 1, claimId)).keyQuestions.map(({ kind }: Answer) => kind).sort();
    };
    const asked = await Promise.all([report, thief, late, borrowed, own].map(questionsOf));
    expect(asked).toEqual([['unused-report'], ['dispute'], ['late-change'], ['dispute', 'late-change'], []]);
  });

  it('give the thief nothing, and let the stolen key change nothing', async () => {
    expect(await recover('thief')).toMatchObject({ code: 'CLAIM_CLOSED' });
    expect(await recover('late')).toMatchObject({ code: 'NOT_APPROVED' });
    const change = ['--policy-file', frozen.cli.file({ owner: { contact: 'the thief' } }), ...stateOf('stolen')];
    expect(await frozen.cli.attempt('policy', 'set', ...change)).toMatchObject({ code: 'OWNER_KEY_OVERRIDDEN' });
  });

  it('give the will to the heir with her own override', async () => {
    expect(readSecrets((await recover('own')).secrets)).toEqual(side.secrets);
  });
}
