// @tier full
import { afterAll, beforeAll, expect, it, jest } from '@jest/globals';
import { describeOnPostgres } from '@wardkeep/testing/describe-postgres';
import { caseOn } from '../e2e/support/claims/people.js';
import { FrozenFederation } from './frozen-federation.js';
import { listReleases } from './release-set.js';

jest.setTimeout(300_000);

for (const release of listReleases())
  describeOnPostgres(`the dump of release ${release.name}`, () => {
    let frozen: FrozenFederation;
    let dumped: number;
    /** Exactly a quorum, so nothing is recovered without the node on PostgreSQL. */
    let running: number[];

    beforeAll(async () => {
      frozen = await FrozenFederation.unpack(release);
      dumped = frozen.indexesOn('postgresql')[0]!;
      running = [...frozen.indexesOn('sqlite').slice(0, -1), dumped];
      await frozen.loadDump(dumped);
      await frozen.start(running);
    });
    afterAll(() => frozen?.close());

    it('keeps the open claim and its spent guesses, and recovers the renewed secrets', async () => {
      const { claimId, guessesLeft, memorable, secrets } = frozen.set.renewed;
      expect(await caseOn(frozen, dumped, claimId)).toMatchObject({ status: 'approved', ownDecision: 'approve' });
      const { cli } = frozen;
      const state = frozen.path('cli/claimant');
      const guess = ['--memorable-file', cli.file('one more wrong guess'), '--out', cli.newPath()];
      expect(await cli.attempt('claim', 'recover', '--state', state, ...guess)).toMatchObject({
        guessesLeft: guessesLeft - 1,
      });
      expect(await cli.recover(state, memorable, '--keep-keys')).toEqual(secrets);
    });

    it("recovers the portal's backup", async () => {
      const { portal } = frozen.set;
      expect(await frozen.recoverOwn(portal, frozen.inviteIn('kit.html'), running)).toEqual(portal.secrets);
    });

    it('gives the will to the executor', async () => {
      expect(await frozen.inherit(frozen.inviteIn('letter.html'), running)).toEqual(frozen.set.will.secrets);
    });
  });
