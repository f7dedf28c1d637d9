// @tier ci
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { blind, decodeBase64url, encodeBase64url, systemRng, utf8, verifyEd25519 } from '@wardkeep/crypto/internal';
import {
  alphaDigestOf,
  buildAttemptRequest,
  buildClaim,
  buildEvidenceList,
  claimRules,
  parseEnvelope,
  reportSigningText,
  sealEvidence,
} from '@wardkeep/protocol/internal';
import { Database } from '../../platform/database/index.js';
import { OPERATOR } from '../../testing/claimants.fixture.js';
import { heldPayload } from '../../testing/held-payload.js';
import { eventually, type FederationNode } from '../../testing/test-federation.js';
import { PendingRecordService } from '../backups/storage/pending-record.service.js';
import { EvidenceUploadService } from '../claims/evidence/evidence-upload.service.js';
import { EvidenceService } from '../claims/evidence/evidence.service.js';
import { ClaimIntakeService } from '../claims/intake/claim-intake.service.js';
import { ClaimExpiryWorker } from '../claims/retention/claim-expiry.worker.js';
import { ClaimStatusService } from '../claims/status/claim-status.service.js';
import { OverrideRevocationService } from '../claims/voting/override-revocation.service.js';
import { FederationService } from '../membership/federation.service.js';
import { PeerClient } from '../peers/peer.client.js';
import { EvaluationService } from '../release/attempts/evaluation.service.js';
import { GuessCounterRepository } from '../release/attempts/guess-counter.repository.js';
import { TicketService } from '../release/attempts/ticket.service.js';
import { PartsProgressService } from '../reshare/consensus/parts-progress.service.js';
import { onceDealt } from '../reshare/dealing-hook.fixture.js';
import { DAY, indexOf, Lifetime } from '../reshare/lifetime.fixture.js';
import { type Claim, Owner, willFor } from '../reshare/owners.fixture.js';
import { ReshareSignerService } from '../reshare/state/reshare-signer.service.js';
import { StatementRegistryService } from '../statements/statement-registry.service.js';
import { StatementRepository } from '../statements/statement.repository.js';
import { SharedStatementService } from '../replication/shared-statement.service.js';
import { RecordReportService } from './record-report.service.js';
import { RecordWorker } from './record.worker.js';
import { SourceClient } from './source.client.js';

const OVERRIDE_DAYS = claimRules('inheritance').overrideSeconds / 86_400;
const CERTIFICATE = utf8('%PDF-1.7 death certificate');
const all = <T>(value: T): T[] => [value, value, value];
const standingOn = (node: FederationNode, claimId: string) =>
  node.get(ClaimStatusService).get(node.get(Database), claimId);

/** Keeps a guardian's tickets out of ordinary replication. */
function holdBackTickets(node: FederationNode): void {
  const shared = node.get(SharedStatementService);
  const [page, listEntries] = [shared.page.bind(shared), shared.listEntries.bind(shared)];
  shared.page = async (...args) =>
    (await page(...args)).filter(({ wire }) => parseEnvelope(wire.text).body.type !== 'ticket');
  shared.listEntries = async (...args) => {
    const entries = await listEntries(...args);
    if (entries.length === 0) return entries;
    const tickets = await node
      .get(StatementRepository)
      .list(node.get(Database), { id: entries.map(({ id }) => id) }, 'ticket');
    return entries.filter(({ id }) => tickets.every((ticket) => ticket.id !== id));
  };
}

describe('when the founders are replaced in two reshares', () => {
  const life = new Lifetime();
  const [locked, robbed, certified, lapsed, guessed] = ['Ada', 'Berta', 'Clara', 'Dora', 'Erna'].map(
    (name) => new Owner(life, name),
  ) as [Owner, Owner, Owner, Owner, Owner];
  let claims: Record<'locked' | 'robbed' | 'certified' | 'lapsed', Claim>;
  let evidenceDigest: string;
  /** Approvals that two founders signed with their first keys, and that no guardian accepted. */
  let forged: { claimId: string; votes: string[] };
  /** Each newcomer's guess counter when it signed `prepared`. */
  const countedWhenPrepared: (number | undefined)[] = [];

  async function addEvidence({ built }: Claim): Promise<string> {
    const { item, key, ciphertext } = sealEvidence({ mediaType: 'application/pdf', bytes: CERTIFICATE }, systemRng);
    const { current: config } = await life.first.get(FederationService).current();
    const about = { config, claimId: built.claim.id, sessionKey: built.session.signing, now: life.clock.now() };
    const { evidence, parcels } = await buildEvidenceList({ ...about, documents: [{ item, key }] });
    for (const intake of life.guardians.map((node) => node.get(EvidenceUploadService))) {
      await intake.name({ evidence: evidence.text, parcels: [...parcels] });
      await intake.add(built.claim.id, item.digest, heldPayload(ciphertext));
    }
    return item.digest;
  }

  /** The two guardians who leave ticket and evaluate a wrong guess. */
  async function guess({ built }: Claim, leaving: readonly FederationNode[]): Promise<void> {
    const { current } = await life.first.get(FederationService).current();
    const { alpha } = blind(utf8('wrong'), systemRng);
    const attempt = {
      configId: current.id,
      manifestId: guessed.sealed.manifest.id,
      path: 'recovery',
      attempt: 1,
    } as const;
    const fields = { ...attempt, claimId: built.claim.id, alphaDigest: alphaDigestOf(alpha) };
    const { text: request } = buildAttemptRequest(fields, current, built.session.signing, life.clock.now());
    const tickets = await Promise.all(leaving.map((node) => node.get(TicketService).issue(request)));
    for (const node of leaving)
      await node.get(EvaluationService).evaluate({ request, alpha: encodeBase64url(alpha), tickets });
  }

  async function forgeApprovals(): Promise<typeof forged> {
    const { current: config } = await life.first.get(FederationService).current();
    const identity = { surname: 'Löwe', givenNames: 'Erna', dateOfBirth: '1950-02-28' };
    const { claim, parcels } = await buildClaim(
      { config, identity, contact: '+41 44', now: life.clock.now() },
      systemRng,
    );
    for (const node of life.guardians)
      await node.get(ClaimIntakeService).open({ claim: claim.text, parcels: [...parcels] });
    const fields = {
      claimId: claim.id,
      configId: config.id,
      decision: 'approve',
      method: 'in-person',
      documents: ['passport'],
    };
    const votes = life.guardians.slice(1).map((node) => node.get(FederationService).sign('vote', fields as never));
    return { claimId: claim.id, votes: (await Promise.all(votes)).map(({ text }) => text) };
  }

  beforeAll(async () => {
    await life.found();
    for (const owner of [locked, robbed, lapsed]) await owner.enrol(willFor('heir', 30));
    await certified.enrol(willFor('heir', 300));
    await guessed.enrol();
    const early = await lapsed.claim('heir');
    await locked.change({ ...willFor('heir', 30), notBefore: life.clock.now() + 5 * 365 * DAY });
    const waiting = await certified.claim('heir');
    evidenceDigest = await addEvidence(waiting);
    await life.pass(200);
    for (const node of life.guardians) await node.get(ClaimExpiryWorker).sweep();
    // With this waiting period the claim that has just expired would still be live.
    await lapsed.change(willFor('heir', 240));
    const diedAt = life.clock.now();
    await life.pass(10);
    await robbed.change(willFor('thief', 365), diedAt - DAY);
    claims = {
      locked: await locked.claim('heir', diedAt),
      robbed: await robbed.claim('heir', diedAt),
      certified: waiting,
      lapsed: early,
    };
    for (const claim of [claims.locked, claims.robbed]) await claim.override(diedAt);
    const guessing = await guessed.claim();
    await life.pass(10);
    forged = await forgeApprovals();
    const leaving = life.guardians.slice(1);
    for (const node of life.guardians) holdBackTickets(node);
    await life.replace(leaving, {
      before(newcomers) {
        onceDealt(life.first.get(PartsProgressService), async () => {
          await guess(guessing, leaving);
          return true;
        });
        for (const node of newcomers) {
          const words = node.get(ReshareSignerService);
          const say = words.sign.bind(words);
          words.sign = async (type, ...rest) => {
            const counter = await node
              .get(GuessCounterRepository)
              .find(node.get(Database), guessed.sealed.manifest.id, 'recovery');
            if (type === 'reshare-prepared') countedWhenPrepared.push(counter?.last);
            return say(type, ...rest);
          };
        }
      },
    });
    await life.pass(10);
    await life.replace(life.guardians.slice(0, 2));
    for (const { built } of Object.values(claims))
      for (const node of life.guardians)
        await eventually(async () => (await standingOn(node, built.claim.id)).claim.identity_status !== 'pending');
  }, 300_000);
  afterAll(() => life.stop());

  it('counts a guess made just before the freeze, although replication did not bring its tickets', () => {
    expect(countedWhenPrepared.slice(0, 2)).toEqual([1, 1]);
  });

  it('does not count old approvals that only one guardian reports', async () => {
    const [liar, node] = life.guardians as [FederationNode, FederationNode];
    const source = liar.get(RecordReportService);
    const page = source.page.bind(source);
    const added = forged.votes.map((text) => ({ text, shared: true, receivedAt: 0, planKey: null }));
    source.page = async (...args) => {
      const { reports, isCut } = await page(...args);
      return { reports: reports.map((report) => ({ ...report, entries: [...report.entries, ...added] })), isCut };
    };
    await node
      .get(Database)
      .write((tx) => node.get(PendingRecordService).add(tx, { kind: 'claim', id: forged.claimId }, ''));
    expect(await node.get(RecordWorker).catchUp()).toBe(true);
    source.page = page;
    expect((await standingOn(node, forged.claimId)).facts.votes).toEqual([]);
  });

  it('ignores reports that were changed on the way', async () => {
    const [node, ...others] = life.guardians as [FederationNode, ...FederationNode[]];
    const peers = node.get(PeerClient);
    const post = peers.post.bind(peers);
    peers.post = async (index, path, ...rest) => {
      const answer = (await post(index, path, ...rest)) as { content: object };
      return path.endsWith('/changes') ? { ...answer, content: { entries: [], next: 0, end: true } } : answer;
    };
    const isComplete = await node.get(RecordWorker).catchUp();
    const problem = node.get(SourceClient).findProblem(await indexOf(others[0]!), 'recordChanges');
    peers.post = post;
    expect([isComplete, problem?.code]).toEqual([false, 'SIGNATURE_INVALID']);
  });

  it('signs a report for a request with a member that it does not know', async () => {
    const request = { nonce: 'A'.repeat(43), after: 0, later: true };
    const index = await indexOf(life.guardians[1]!);
    const { content, signature } = await life.first.get(PeerClient).call(index, 'recordChanges', request);
    const { signingKey } = (await life.first.get(FederationService).current()).getMember(index);
    const text = utf8(reportSigningText(request, content));
    expect(verifyEd25519(decodeBase64url(signingKey), text, decodeBase64url(signature))).toBe(true);
  });

  it('has every statement about a claim or a backup in a record, except for receipts', () => {
    const types = life.first.get(StatementRegistryService).typesWhere(({ event, record }) => {
      return (event === 'cases' || event === 'log') && record === undefined;
    });
    expect(types.toSorted()).toEqual(['death-notice', 'receipt']);
  });

  it('lets every guardian read the death certificate', async () => {
    for (const node of life.guardians) {
      const { content } = await node.get(EvidenceService).read(claims.certified.built.claim.id, evidenceDigest);
      expect([...content]).toEqual([...CERTIFICATE]);
    }
  });

  it('counts an override from when the founders made it, and keeps a thief’s backdated policy void', async () => {
    const { overriddenAt } = (await standingOn(life.first, claims.robbed.built.claim.id)).backups[0]!;
    const daysLeft = (overriddenAt! - life.clock.now()) / DAY;
    expect(daysLeft).toBeCloseTo(OVERRIDE_DAYS - 20, 1);
    await life.pass(daysLeft - 0.1);
    expect(await claims.robbed.release()).toEqual(all('CLAIM_VETOED'));
    await life.pass(0.2);
    for (const node of life.guardians) await node.get(ClaimExpiryWorker).sweep();
    await life.pass(70);
    expect(await claims.robbed.release()).toEqual(all('ok'));
  });

  it('keeps the owner’s own policy after an override', async () => {
    expect(await claims.locked.release()).toEqual(all('DELAY_NOT_OVER'));
  });

  it('lets the newcomers revoke the founders’ override', async () => {
    const claimId = claims.locked.built.claim.id;
    const countOn = async (node: FederationNode) =>
      (await standingOn(node, claimId)).backups[0]!.overrides.filter((each) => each.claimId === claimId).length;
    expect(await Promise.all(life.guardians.map(countOn))).toEqual(all(1));
    for (const node of life.guardians.slice(1)) await node.get(OverrideRevocationService).revoke(claimId, {}, OPERATOR);
    for (const node of life.guardians) await eventually(async () => (await countOn(node)) === 0);
  });

  it('does not revive a claim that had expired', async () => {
    expect(await claims.lapsed.release()).toEqual(all('CLAIM_EXPIRED'));
  });

  it('releases to a claim that was certified two epochs ago', async () => {
    expect(await claims.certified.release()).toEqual(all('ok'));
  });
});
