// @tier ci
import { beforeAll, beforeEach, describe, expect, it } from '@jest/globals';
import { parseEnvelopeOf, verifyWithdrawal } from '@wardkeep/protocol/internal';
import { drop, EPOCHS, type Fault } from '@wardkeep/testing';
import { readState, type DeviceStore } from '../core/index.js';
import { deviceOf } from '../federation/epoch-transition.fixture.js';
import { storeBackup, openedClaim, type StoredBackup } from './opened-claim.fixture.js';
import { recover } from './recover.js';
import { MEMORABLE, type ReleasingNodes } from './recovery/releasing-nodes.fixture.js';
import { withdrawClaim } from './withdraw-claim.js';

describe.each(EPOCHS)('when a claimant withdraws a claim in %s', (_name, build) => {
  let kept: StoredBackup;
  let nodes: ReleasingNodes;
  let store: DeviceStore;
  let claimId: string;
  beforeAll(async () => {
    kept = await storeBackup(build);
  });
  beforeEach(async () => {
    ({ nodes, store, claimId } = await openedClaim(kept));
  });
  const device = (...faults: readonly Fault[]) => deviceOf(store, nodes.transport, ...faults);
  const down = (count: number): Fault => {
    const urls = kept.federation.guardians.slice(0, count).map(({ url }) => url);
    return drop(({ url }) => urls.some((each) => url.startsWith(each)));
  };
  const carried = () => [...nodes.guardians.values()].flatMap((guardian) => guardian.carried);
  const known = async () => (await readState({ store })).claims.map((claim) => claim.claimId);

  it('sends all guardians a withdrawal signed by the session key, and forgets the claim', async () => {
    const [stored] = (await readState({ store })).claims;
    const sessionKey = parseEnvelopeOf(stored!.claim, 'claim').body.signer.key;
    expect(await withdrawClaim(device())).toMatchObject({ claimId });
    const texts = carried();
    expect([texts.length, new Set(texts).size]).toEqual([5, 1]);
    const { federationId } = kept.federation.config;
    const statement = parseEnvelopeOf(texts[0]!, 'withdraw');
    expect(() => verifyWithdrawal(statement, { federationId, claimId, sessionKey })).not.toThrow();
    expect(await known()).toEqual([]);
  });

  it('keeps the claim until q guardians accept, and resends the same statement', async () => {
    await expect(withdrawClaim(device(down(3)), claimId)).rejects.toThrowCode('TOO_FEW_GUARDIANS');
    expect(await known()).toEqual([claimId]);
    await withdrawClaim(device(down(2)), claimId);
    expect(new Set(carried()).size).toBe(1);
    expect(await known()).toEqual([]);
  });

  it('refuses while the claim holds the only copy of a new owner key that guardians may know', async () => {
    const unheard = drop(({ url }) => url.endsWith('/v1/statements'));
    const { ownership } = await recover(device(unheard), { claimId, memorable: MEMORABLE, afterwards: 'install' });
    expect(ownership.status).toBe('unchanged');
    await expect(withdrawClaim(device(), claimId)).rejects.toThrowCode('INPUT_INVALID', 'InputError');
    expect(carried()).toEqual([]);
    await recover(device(), { claimId, memorable: MEMORABLE, afterwards: 'install' });
    await withdrawClaim(device(), claimId);
    expect(await known()).toEqual([]);
  });

  it('throws NOT_CLAIMED for one that this device has not opened', async () => {
    await expect(withdrawClaim(device(), 'A'.repeat(43))).rejects.toThrowCode('NOT_CLAIMED', 'InputError');
  });
});
