import { describe, expect, it } from '@jest/globals';
import { cryptoReady, decodeBase64url, fromUtf8 } from '@wardkeep/crypto/internal';
import { encodeInvite } from '@wardkeep/protocol/internal';
import { EPOCHS } from '@wardkeep/testing';
import { claimStatus } from '../claimant/claim-status.js';
import { clientContext, memoryStore } from '../core/index.js';
import { join } from '../federation/join.js';
import { openClaim } from '../claimant/open-claim.js';
import { recallGuess } from '../claimant/recall-guess.js';
import { recover } from '../claimant/recover.js';
import { IDENTITY, MEMORABLE, releasingNodes, SECRET, sealFor } from '../claimant/recovery/releasing-nodes.fixture.js';
import { BARE, NUMBERED, sealWill } from './earlier-will.fixture.js';

const HEIR = { surname: 'Löwe', givenNames: 'Bruno', dateOfBirth: '1980-05-01' };

describe.each(EPOCHS)('when heirs recover in %s', (_name, build) => {
  async function claimAsHeir(phrase?: string) {
    await cryptoReady();
    const federation = build({ guardians: 5 });
    const nodes = await releasingNodes(
      federation,
      await (phrase === undefined ? sealFor(federation) : sealWill(federation, phrase)),
    );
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

  it.each([
    ['bare', 1, BARE],
    ['numbered', 2, NUMBERED],
  ])(
    'opens a will with a %s phrase from the numbered text in %i guesses, and again in none',
    async (_, guesses, phrase) => {
      const { context, claimId, nodes } = await claimAsHeir(phrase);
      await recover(context, { memorable: NUMBERED });
      expect(await recallGuess(context, { claimId, memorable: NUMBERED })).toMatchObject([{ status: 'right' }]);
      const { secrets } = await recover(context, { memorable: NUMBERED });
      expect(secrets.map(({ bytes }) => fromUtf8(bytes.reveal()))).toEqual([SECRET]);
      expect(Math.max(...[...nodes.guardians.values()].map(({ counter }) => counter.last))).toBe(guesses);
    },
  );

  it('spends the last guess on the numbered form only when asked again', async () => {
    const { context, claimId, nodes } = await claimAsHeir(NUMBERED);
    for (const guardian of nodes.guardians.values()) guardian.counter = { ...guardian.counter, limit: 2 };
    await expect(recover(context, { memorable: NUMBERED })).rejects.toMatchObject({ guessesLeft: 1 });
    expect(await recallGuess(context, { claimId, memorable: NUMBERED })).toEqual([]);
    expect((await recover(context, { memorable: NUMBERED })).secrets).toHaveLength(1);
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
