import { describe, expect, it } from '@jest/globals';
import { cryptoReady, decodeBase64url, fromUtf8 } from '@wardkeep/crypto/internal';
import { encodeInvite } from '@wardkeep/protocol/internal';
import { EPOCHS } from '@wardkeep/testing';
import { claimStatus } from '../claimant/claim-status.js';
import { clientContext, memoryStore } from '../internal/index.js';
import { join } from '../join.js';
import { openClaim } from '../claimant/open-claim.js';
import { recallGuess } from '../claimant/recall-guess.js';
import { recover } from '../claimant/recover.js';
import { IDENTITY, MEMORABLE, releasingNodes, SECRET, sealFor } from '../claimant/recovery/releasing-nodes.fixture.js';

const HEIR = { surname: 'Löwe', givenNames: 'Bruno', dateOfBirth: '1980-05-01' };

describe.each(EPOCHS)('when heirs recover in %s', (_name, build) => {
  async function claimAsHeir() {
    await cryptoReady();
    const federation = build({ guardians: 5 });
    const nodes = await releasingNodes(federation, await sealFor(federation));
    const { config, guardians } = federation;
    const context = clientContext({ store: memoryStore(), transport: nodes.transport });
    const about = { federationId: decodeBase64url(config.federationId), configHash: decodeBase64url(config.id) };
    const guardianUrls = guardians.slice(0, 3).map(({ url }) => url);
    await join(context, encodeInvite({ ...about, epoch: config.epoch, guardianUrls }));
    const { claimId } = await openClaim(context, { identity: IDENTITY, heir: { identity: HEIR } });
    return { context, claimId, nodes };
  }

  it('uses the recovery path of a backup without an inheritance path, and keeps its owner key', async () => {
    const { context } = await claimAsHeir();
    // The heirs must be asked for the owner's memorable information, not for a secret phrase.
    expect((await claimStatus(context)).backups).toMatchObject([{ unlock: 'memorable' }]);
    const { secrets, ownership } = await recover(context, { memorable: MEMORABLE });
    expect(secrets.map(({ bytes }) => fromUtf8(bytes.reveal()))).toEqual([SECRET]);
    expect(ownership).toEqual({ status: 'unchanged' });
  });

  it('recalls wrong and right guesses from the stored state, without spending one', async () => {
    const { context, claimId, nodes } = await claimAsHeir();
    const recall = async (memorable: string) =>
      (await recallGuess(context, { claimId, memorable })).map(({ status }) => status);
    expect(await recall(MEMORABLE)).toEqual([]);
    await expect(recover(context, { memorable: 'the red boat' })).rejects.toMatchObject({ code: 'WRONG_MEMORABLE' });
    expect(await recall(' The RED boat.')).toEqual(['wrong']);
    expect(await recall(MEMORABLE)).toEqual([]);
    await recover(context, { memorable: MEMORABLE });
    expect(await recall(MEMORABLE)).toEqual(['right']);
    expect(await recall('the green boat')).toEqual(['other']);
    expect(Math.max(...[...nodes.guardians.values()].map(({ counter }) => counter.last))).toBe(2);
  });
});
