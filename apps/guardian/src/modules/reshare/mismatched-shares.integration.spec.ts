// @tier full
import { afterAll, beforeAll, describe, expect, it, jest } from '@jest/globals';
import { encodeBase64url, generateSealingKeyPair, systemRng } from '@wardkeep/crypto/internal';
import type { SealedConfig } from '@wardkeep/protocol/internal';
import { Database } from '../../platform/database/index.js';
import { Keystore } from '../../platform/keystore/keystore.js';
import { countWhere } from '../../testing/tables.js';
import { BackupPartRepository } from '../backups/storage/backup-part.repository.js';
import { FederationService } from '../membership/federation.service.js';
import { ReadinessGuardService } from '../peers/readiness-guard.service.js';
import { CoordinatorService } from './consensus/coordinator.service.js';
import { PartsProgressService } from './consensus/parts-progress.service.js';
import { DealerService } from './dealing/dealer.service.js';
import { RecipientService } from './dealing/recipient.service.js';
import { ReshareRecordService } from './state/reshare-record.service.js';
import { ReshareSignerService } from './state/reshare-signer.service.js';
import { EpochErasureService } from './transition/epoch-erasure.service.js';
import {
  eventually,
  type FederationNode,
  isActing,
  type NodeFederation,
  startTestFederation,
} from '../../testing/test-federation.js';
import { enrolOn } from './enrolled.fixture.js';
import { refresh, ShiftedClock, newestReshareOn } from './refresh.fixture.js';

jest.setTimeout(300_000);

const ELEVEN_MINUTES = 11 * 60_000;
/** A day for the reshare itself, and a week. */
const EIGHT_DAYS = 8 * 86_400_000;

describe('when one of five guardians has different shares from the rest after a reshare', () => {
  const clock = new ShiftedClock();
  let federation: NodeFederation;
  let others: readonly FederationNode[];
  let late: FederationNode;
  let manifestId: string;
  beforeAll(async () => {
    federation = await startTestFederation(5, () => ({ clock }), { openEnrolment: true });
    others = federation.nodes.slice(0, 4);
    late = federation.nodes[4]!;
    manifestId = (await enrolOn(federation.nodes)).manifest.id;
  });
  afterAll(() => federation?.stop());

  /** Gives the operators' consent, as soon as the reshare asks for it. */
  const giveConsent = async (reshareId: string): Promise<void> => {
    const consent = { body: { reshareId } };
    // The consent of q operators is enough.
    for (const node of others.slice(0, 3))
      await eventually(
        async () => (await node.call('console', 'POST', '/admin/v1/reshares/consent', consent)).status < 300,
      );
  };
  const epochOf = async (node: FederationNode): Promise<number> =>
    (await node.get(FederationService).current()).current.epoch;
  const partsOf = async (node: FederationNode): Promise<number> =>
    (await node.get(BackupPartRepository).list(node.get(Database), manifestId, await epochOf(node))).length;
  const untilDone = (epoch: number) =>
    eventually(async () => (await epochOf(late)) === epoch && (await newestReshareOn(late))?.erased.length === 5);

  /** Waits until the first batch is selected with the last guardian marked as away. */
  async function untilAway(reshareId: string): Promise<void> {
    await eventually(async () => {
      const [batch] = (await others[0]!.get(ReshareRecordService).find(reshareId))!.batches.values();
      return batch?.dealt.select()?.away.join() === '5';
    });
  }

  /** Checks that neither the operator nor the node itself can erase the old epoch. */
  async function expectOldEpochKept(node: FederationNode, reshareId: string): Promise<void> {
    const consent = await node.call('console', 'POST', '/admin/v1/reshares/consent', { body: { reshareId } });
    expect(consent.body.code).toBe('RESHARE_ASKS_NOTHING');
    const record = (await node.get(ReshareRecordService).find(reshareId))!;
    expect(await node.get(EpochErasureService).erase(record, record.agreed!)).toBe(false);
    expect(node.get(Keystore).opensEpoch(record.membership.current.epoch)).toBe(true);
  }

  it('recomputes its shares if it had prepared others than the committed ones', async () => {
    const signer = late.get(ReshareSignerService);
    const originalSign = signer.sign.bind(signer);
    signer.sign = (type, fields, ...rest) =>
      originalSign(type, type === 'reshare-prepared' ? { ...fields, root: 'A'.repeat(43) } : fields, ...rest);
    await giveConsent(await refresh(federation.nodes));
    await untilDone(2);
    signer.sign = originalSign;
    expect([await isActing(late), await partsOf(late)]).toEqual([true, 1]);
  });

  it('throws NOT_ACTING after bad sub-shares were dealt in its absence, until the next reshare', async () => {
    const wrong = encodeBase64url(generateSealingKeyPair(systemRng).publicKey);
    const dealers = others.map((node) => node.get(DealerService));
    const deals = dealers.map((dealer) => dealer.deal.bind(dealer));
    for (const [at, dealer] of dealers.entries())
      dealer.deal = (record, agreed, index) => deals[at]!(record, sealedTo(agreed, wrong), index);
    late.get(RecipientService).work = () => Promise.resolve();
    const reshareId = await refresh(federation.nodes);
    await untilAway(reshareId);
    await late.stop();
    clock.shift += ELEVEN_MINUTES;
    await eventually(async () => (await newestReshareOn(others[0]!))!.question !== null);
    expect(await newestReshareOn(others[0]!)).toMatchObject({ question: { missing: [5], leftBehind: 0 }, stopped: [] });
    const record = async () => (await others[0]!.get(ReshareRecordService).find(reshareId))!;
    // Only the missing consent now prevents the call to freeze.
    await eventually(async () => others[0]!.get(PartsProgressService).isComplete(await record()));
    await others[0]!.get(CoordinatorService).lead(await record(), (await record()).agreed!);
    expect((await record()).call).toBeNull();
    await giveConsent(reshareId);
    for (const node of others) await eventually(async () => (await epochOf(node)) === 3);
    await late.start();
    await eventually(async () => (await epochOf(late)) === 3 && late.get(ReadinessGuardService).isInformed);
    const hasAsked = async () => (await countWhere(late.get(Database), 'reshare_contents', {})) > 1;
    await eventually(hasAsked);
    await expect(late.get(ReadinessGuardService).ensure()).rejects.toMatchObject({ code: 'NOT_ACTING' });
    expect([await isActing(late), await partsOf(late)]).toEqual([false, 0]);
    await expectOldEpochKept(others[0]!, reshareId);
    for (const [at, dealer] of dealers.entries()) dealer.deal = deals[at]!;
    await refresh(federation.nodes);
    await untilDone(4);
    expect([await isActing(late), await partsOf(late)]).toEqual([true, 1]);
  });

  it('needs no operator consent if the guardian catches up in time', async () => {
    const recipient = late.get(RecipientService);
    const work = recipient.work.bind(recipient);
    recipient.work = () => Promise.resolve();
    const reshareId = await refresh(federation.nodes);
    await untilAway(reshareId);
    clock.shift += ELEVEN_MINUTES;
    await eventually(async () => (await newestReshareOn(others[0]!))!.question !== null);
    recipient.work = work;
    await untilDone(5);
    expect([await isActing(late), await partsOf(late)]).toEqual([true, 1]);
  });

  it('erases an aborted reshare’s keys a week after its deadline, and can reshare again', async () => {
    const reshareId = await refresh(federation.nodes);
    for (const node of others) await node.admin('POST', '/reshares/call-off', { reshareId });
    for (const node of federation.nodes)
      await eventually(
        async () => (await newestReshareOn(node))!.stage === 'aborted' && node.get(Keystore).opensEpoch(6),
      );
    clock.shift += EIGHT_DAYS;
    for (const node of federation.nodes) await eventually(() => !node.get(Keystore).opensEpoch(6));
    await refresh(federation.nodes);
    await untilDone(7);
    expect([await isActing(late), await partsOf(late)]).toEqual([true, 1]);
  });
});

/** The config with a wrong reshare key for the last guardian, which then cannot open its sub-shares. */
function sealedTo(agreed: SealedConfig, reshareKey: string): SealedConfig {
  const guardians = agreed.guardians.map((guardian) =>
    guardian.index === 5
      ? { ...guardian, card: { ...guardian.card, body: { ...guardian.card.body, reshareKey } } }
      : guardian,
  );
  return { ...agreed, guardians } as SealedConfig;
}
