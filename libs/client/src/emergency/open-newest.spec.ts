import { describe, expect, it } from '@jest/globals';
import { fromUtf8 } from '@wardkeep/crypto/internal';
import type { SealedBackup } from '@wardkeep/protocol/internal';
import { buildFederation } from '@wardkeep/testing';
import { IDENTITY, MEMORABLE, SECRET, sealFor } from '../claimant/recovery/releasing-nodes.fixture.js';
import { recoverFromShares } from './recover-from-shares.js';
import { sealByName } from './sealed-by-name.fixture.js';
import { heldBy, shareFileOf } from './share-files.fixture.js';

const federation = buildFederation({ guardians: 3 });

async function open(sealed: readonly SealedBackup[], words: string | null = null) {
  const versions = await Promise.all(sealed.map((each, day) => heldBy(federation, each, day)));
  const shares = [1, 2].map((index) => {
    return { name: String(index), file: shareFileOf(federation, index, { versions }), passphrase: null };
  });
  let questions = 0;
  const memorable = async () => (questions++, words);
  const { backups } = await recoverFromShares({ shares, identity: IDENTITY, memorable }, federation.now);
  return { texts: backups.map(({ secrets }) => fromUtf8(secrets[0]!.bytes.reveal())), questions, backups };
}

describe('share files with a backup that is locked by a name', () => {
  it('open without a question, and say that anyone could have made it', async () => {
    const opened = await open([await sealByName(federation, 'hers')]);
    expect(opened).toMatchObject({ texts: ['hers'], questions: 0, backups: [{ isUnauthenticated: true }] });
  });

  it("give each different seed once, so that a thief's version hides none", async () => {
    const first = await sealByName(federation, 'hers');
    const second = await sealByName(federation, 'hers', first);
    const opened = await open([first, second, await sealByName(federation, 'his', second)]);
    expect(opened).toMatchObject({
      texts: ['his', 'hers'],
      backups: [{ newer: null }, { backupVersion: 2, newer: null }],
    });
  });

  it('ask once for the words of an earlier version or another backup', async () => {
    const hers = await sealFor(federation);
    const all = [hers, await sealByName(federation, 'his', hers), await sealFor(federation)];
    const { texts, questions } = await open(all, MEMORABLE);
    expect([texts.toSorted(), questions]).toEqual([['his', SECRET, SECRET].toSorted(), 1]);
  });

  it('blame no words for a version that was sealed under another name', async () => {
    const faulty = await sealByName(federation, 'hers', undefined, 'someone else');
    await expect(open([faulty], MEMORABLE)).rejects.toMatchObject({ code: 'BACKUP_DAMAGED' });
  });
});
