import { beforeAll, beforeEach, describe, expect, it } from '@jest/globals';
import { encodeClaimCode, parseEnvelopeOf, verificationWords } from '@wardkeep/protocol/internal';
import { EPOCHS } from '@wardkeep/testing';
import { claimStatus } from '../claimant/claim-status.js';
import { memoryStore, readState, type DeviceStore } from '../core/index.js';
import { dropClaim } from '../claimant/drop-claim.js';
import { joinClaim } from './join-claim.js';
import { joinStatus } from './join-status.js';
import { join } from '../federation/join.js';
import { deviceOf, inviteTo } from '../federation/epoch-transition.fixture.js';
import { storeBackup, openedClaim, type StoredBackup } from '../claimant/opened-claim.fixture.js';
import type { ReleasingNodes } from '../claimant/recovery/releasing-nodes.fixture.js';

const IDENTITY = { surname: 'Keller', givenNames: 'Bruno', dateOfBirth: '1980-05-01' };

describe.each(EPOCHS)('when an heir who joined a claim queries its status in %s', (_name, build) => {
  let kept: StoredBackup;
  let nodes: ReleasingNodes;
  let claimants: DeviceStore;
  let store: DeviceStore;
  let claimId: string;
  let words: readonly string[];
  beforeAll(async () => {
    kept = await storeBackup(build);
  });
  beforeEach(async () => {
    ({ nodes, store: claimants, claimId } = await openedClaim(kept));
    store = memoryStore();
    await join(device(), inviteTo(kept.federation));
    ({ words } = await joinClaim(device(), { claim: encodeClaimCode(claimId), identity: IDENTITY }));
  });
  const device = () => deviceOf(store, nodes.transport);
  const textOfJoin = async (): Promise<string> => (await readState({ store })).joins![0]!.join;
  /** Makes the first `count` guardians report the join. */
  const knownTo = async (count: number, asked: string[] = []): Promise<void> => {
    const joins = [await textOfJoin()];
    for (const { index } of kept.federation.guardians.slice(0, count))
      nodes.corrupt(index, 'queryClaim', async (honest, { query }: { query: string }) => {
        asked.push(parseEnvelopeOf(query, 'claim-query').body.signer.key);
        return { ...((await honest()) as object), heirs: { joins, backups: [] } };
      });
  };

  it('signs the query with the join key, and shows the same verification words on both devices', async () => {
    const asked: string[] = [];
    await knownTo(5, asked);
    const { body, id } = parseEnvelopeOf(await textOfJoin(), 'join');
    const report = await joinStatus(device(), claimId);
    expect(new Set(asked)).toEqual(new Set([body.signer.key]));
    expect(report).toMatchObject({ claimId, words, status: 'approved', heirs: [] });
    expect(words).toEqual(verificationWords(id));
    const { joins } = await claimStatus(deviceOf(claimants, nodes.transport));
    expect(joins).toEqual([{ words, joinedAt: body.issuedAt }]);
    expect(report.joins).toEqual(joins);
  });

  it('omits a join that fewer than t guardians report', async () => {
    await knownTo(kept.federation.config.size.recoverThreshold - 1);
    expect((await joinStatus(device())).joins).toEqual([]);
  });

  it('throws NOT_CLAIMED for a claim that was not joined here, or was forgotten', async () => {
    await expect(joinStatus(deviceOf(claimants, nodes.transport), claimId)).rejects.toThrowCode(
      'NOT_CLAIMED',
      'InputError',
    );
    await dropClaim({ store }, claimId);
    await expect(joinStatus(device(), claimId)).rejects.toThrowCode('NOT_CLAIMED', 'InputError');
    await expect(dropClaim({ store }, claimId)).rejects.toThrowCode('NOT_CLAIMED', 'InputError');
  });
});
