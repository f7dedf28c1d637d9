// @tier full
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import {
  addEvidence,
  claimStatus,
  enrol,
  joinClaim,
  nameExecutors,
  openClaim,
  recover,
  sendEvidence,
  type ClientContext,
} from '@wardkeep/client/internal';
import { SecretBytes, utf8 } from '@wardkeep/crypto/internal';
import { DEFAULT_INHERITANCE, EMPTY_PLAN, type BackupId } from '@wardkeep/protocol/internal';
import '@wardkeep/testing';
import {
  approveHeirs,
  caseOn,
  findCase,
  matchHeirs,
  newIdentity,
  SharedTime,
  textOf,
} from '../support/claims/index.js';
import { RunningFederation, waitFor, type Answer } from '../harness/index.js';
import { KillingTransport, KILL_POINTS } from '../support/survival/index.js';

const ALL = [1, 2, 3];
const QUORUM = [1, 2];
const WILL = 'The house goes to Clara.';
const patience = { timeoutMs: 40_000, retries: 6, backoffMs: 100, hedgeAfterMs: 5000 };
const STAGES = [
  '/v1/attempts/evaluate',
  '/v1/attempts/ticket',
  '/v1/claims',
  '/v1/claims/evidence',
  '/v1/claims/query',
  '/v1/releases',
  '/v1/statements',
];

let federation: RunningFederation;
let time: SharedTime;
beforeAll(async () => {
  federation = await RunningFederation.found({ guardians: ALL.length });
  time = new SharedTime(federation);
});
afterAll(() => federation?.close());

// Kills after a response are covered in `restarts`, and are the same for heirs.
describe.each(KILL_POINTS.slice(1))(
  'when heirs claim a will and every node is killed with each request, %s',
  (moment) => {
    const [ada, bruno, clara] = [newIdentity(), newIdentity(), newIdentity()];
    let transport: KillingTransport;
    let will: BackupId;
    let laptop: ClientContext;
    let claimId: string;

    beforeAll(async () => {
      const phone = await time.device();
      const { named, told } = await nameExecutors(phone, [{ identity: bruno }, { identity: clara }]);
      ({ backupId: will } = await enrol(phone, {
        identity: ada,
        memorable: null,
        secrets: [{ label: 'will', kind: 'file', bytes: SecretBytes.from(utf8(WILL)) }],
        inheritance: { phrase: null, policy: { ...DEFAULT_INHERITANCE, executors: named, together: 2 } },
        plan: { ...EMPTY_PLAN, executors: told },
      }));
      transport = new KillingTransport(federation, moment);
    });

    /** A decision of a guardian whose node dies right after it, and which is then asked for once more. */
    const decideTwice = async (index: number, key: 'votes' | 'matches', decide: () => Promise<void>): Promise<void> => {
      const own = async (): Promise<unknown> => {
        const { votes, heirs } = await caseOn(federation, index, claimId);
        const all = (key === 'votes' ? votes : heirs.matches) as Answer[];
        return all.filter(({ guardian }) => guardian === index).map(({ id }) => id as string);
      };
      await decide();
      const said = await own();
      expect(said).toHaveLength(1);
      await federation.at(index).restart();
      await federation.at(index).untilReady();
      expect(await own()).toEqual(said);
    };
    const untilOnAll = (what: string, isSo: (found: Answer) => boolean): Promise<unknown> =>
      waitFor(what, async () => {
        const cases = await Promise.all(ALL.map((index) => findCase(federation, index, claimId)));
        return cases.every((found) => found !== undefined && isSo(found));
      });

    it('opens the claim, lets a second heir join, and uploads evidence', async () => {
      laptop = await time.device({ transport, patience });
      ({ claimId } = await openClaim(laptop, { identity: ada, heir: { identity: bruno } }));
      await transport.settled();
      await joinClaim(await time.device({ transport, patience }), { claim: claimId, identity: clara });
      await transport.settled();
      await federation.at(2).post(`/admin/v1/cases/${claimId}/admission`);
      await untilOnAll('the admission', ({ isAdmitted }) => isAdmitted === true);
      const bytes = new Uint8Array(200_000).fill(7);
      bytes.set(utf8('%PDF-1.7'));
      await addEvidence(laptop, { evidence: [{ mediaType: 'application/pdf', kind: 'death', bytes }] });
      await transport.settled();
      const { documents } = await sendEvidence(laptop);
      expect(documents.map(({ heldBy }) => heldBy)).toEqual([ALL]);
      await transport.settled();
      await untilOnAll('who has joined', ({ heirs }) => heirs.joins.length === 1);
    });

    it('counts votes and matches made just before a kill exactly once', async () => {
      for (const index of QUORUM) {
        const approve = () => approveHeirs(federation, [index], { claimId, dead: ada, heir: bruno });
        await decideTwice(index, 'votes', approve);
      }
      for (const index of QUORUM) {
        await decideTwice(index, 'matches', () => matchHeirs(federation, [index], claimId, [will]));
      }
      await untilOnAll('everything that was said', ({ approvals, heirs, equivocations }) => {
        expect(equivocations).toEqual([]);
        return approvals === QUORUM.length && heirs.matches.length === QUORUM.length;
      });
    });

    it('keeps the waiting period unchanged across restarts, and releases the will', async () => {
      const standing = async () => (await claimStatus(laptop)).heirs?.find(({ backupId }) => backupId === will);
      const { at } = await waitFor('a date', async () => {
        const found = await standing();
        return found?.missing === 'DELAY_NOT_OVER' && found;
      });
      await transport.settled();
      for (const index of ALL) await federation.at(index).restart();
      for (const index of ALL) await federation.at(index).untilReady();
      expect((await standing())?.at).toBe(at);
      await time.pass((at ?? 0) - time.clock.now() + 1000);
      await waitFor('the day', async () => (await standing())?.missing === null);
      const { secrets, culprits } = await recover(laptop, { backup: will });
      expect([textOf(secrets), culprits]).toEqual([WILL, []]);
      await transport.settled();
      await waitFor('the release', async () => (await claimStatus(laptop)).status === 'released');
    });

    it('killed nodes at every stage, and no node changed a response after its restart', () => {
      expect(transport.stages).toEqual(expect.arrayContaining(STAGES));
      expect(transport.forgotten).toEqual([]);
    });
  },
);
