import { beforeAll, describe, expect, it } from '@jest/globals';
import { concatBytes, encryptAge, fromUtf8, type Chunks } from '@wardkeep/crypto/internal';
import { normalizeMemorable, QUORUM_PHRASE, type ShareFileHeader } from '@wardkeep/protocol/internal';
import { buildFederation, nextGeneration, reshare } from '@wardkeep/testing';
import {
  IDENTITY,
  MEMORABLE,
  SECRET,
  sealFor,
  sealWithMismatchedManifest,
} from '../claimant/recovery/releasing-nodes.fixture.js';
import { BARE, NUMBERED, sealWill } from '../executor/earlier-will.fixture.js';
import type { ShareToRead } from './read-share.js';
import { recoverFromShares } from './recover-from-shares.js';
import { heldBy, shareFileOf, table } from './share-files.fixture.js';

const federation = buildFederation({ guardians: 3 });
const share = (file: Chunks, at: number, passphrase: string | null = null): ShareToRead => {
  return { name: `${String(at + 1)}.wkshare`, file, passphrase };
};
const recover = (shares: readonly ShareToRead[], memorable: string | null = MEMORABLE) =>
  recoverFromShares({ shares, identity: IDENTITY, memorable }, federation.now);

describe('share files that cannot be combined', () => {
  const recoverAt = (...places: readonly Partial<ShareFileHeader['place']>[]) =>
    recover(places.map((place, at) => share(shareFileOf(federation, 1, { place }), at)));

  it('are rejected with SHARES_TOO_FEW if there are none', async () => {
    await expect(recoverAt()).rejects.toMatchObject({ code: 'SHARES_TOO_FEW' });
  });

  it.each([
    ['SHARES_OF_FEDERATIONS', { federationId: 'A'.repeat(43) as never }],
    ['SHARES_OF_EPOCHS', { index: 2, epoch: 2 }],
    ['SHARES_ALIKE', {}],
    ['SHARES_TOO_FEW', { index: 2, recoverThreshold: 3 }],
    ['SHARE_UNFIT', null],
  ])('are rejected with %s', async (code, second) => {
    await expect(recoverAt({ recoverThreshold: 3 }, second)).rejects.toMatchObject({ code });
  });

  it('are rejected with the name of the odd file, also if it comes first', async () => {
    const places = [{ epoch: 2 }, { index: 2 }, { index: 3 }].map((place) => ({ ...place, recoverThreshold: 3 }));
    await expect(recoverAt(...places)).rejects.toThrow(/^1\.wkshare: /);
  });
});

describe('a share file that cannot be read', () => {
  const gather = async (chunks: Chunks): Promise<Uint8Array> => {
    const all: Uint8Array[] = [];
    for await (const chunk of chunks) all.push(chunk);
    return concatBytes(...all);
  };
  async function* piece(bytes: Uint8Array) {
    yield Promise.resolve(bytes);
  }
  const altered = (bytes: Uint8Array): Chunks => piece(bytes.with(bytes.length - 100, 65));

  it.each([
    ['SHARE_FILE_ALTERED', async () => altered(await gather(shareFileOf(federation, 2)))],
    ['SHARE_FILE_TRUNCATED', async () => piece((await gather(shareFileOf(federation, 2))).subarray(0, -200))],
    ['SHARE_FILE_UNKNOWN', async () => piece(new Uint8Array(99))],
    ['PASSPHRASE_WRONG', async () => Promise.resolve(encryptAge(shareFileOf(federation, 2), 'right', 1))],
  ])('fails with %s, naming the file', async (code, make) => {
    const shares = [share(shareFileOf(federation, 1), 0), share(await make(), 1, 'wrong')];
    const named = { code, file: '2.wkshare', message: expect.stringMatching(/^2\.wkshare: ./) };
    await expect(recover(shares)).rejects.toMatchObject(named);
  });

  it.each(['[', 'null', '{}', '[1]'])('fails with SHARE_FILE_ALTERED if a certificate is %s', async (certificate) => {
    const columns = 'epoch:integer status:text text:text certificate:text';
    const tables = [table('federation_configs', columns, [[2, 'sealed', '', certificate]])];
    const shares = [share(shareFileOf(federation, 1), 0), share(shareFileOf(federation, 2, { tables }), 1)];
    await expect(recover(shares)).rejects.toMatchObject({ code: 'SHARE_FILE_ALTERED', file: '2.wkshare' });
  });
});

describe('when a person has several backups', () => {
  let versions: Awaited<ReturnType<typeof heldBy>>[];
  const fileOf = (index: number, held: typeof versions, damaged = '') =>
    share(shareFileOf(federation, index, { versions: held, damaged }), index - 1);
  /** Of guardians 1 and 2; the second may have damaged parts of a version. */
  const files = (held = versions, damaged?: string) => [fileOf(1, held), fileOf(2, held, damaged)];

  beforeAll(async () => {
    const wallet = await sealFor(federation);
    const sealed = [wallet, await sealFor(federation, MEMORABLE, undefined, wallet), await sealFor(federation)];
    sealed.push(await sealFor(federation, 'something else entirely'));
    versions = await Promise.all(sealed.map((each, day) => heldBy(federation, each, day)));
  });

  it('returns the newest version of each that the guess opens, and counts the others', async () => {
    const { backups, unopened, incomplete, faults } = await recover(files());
    expect(backups.map(({ backupVersion, newer }) => [backupVersion, newer])).toEqual([
      [2, null],
      [1, null],
    ]);
    for (const { secrets, federation: name } of backups)
      expect([fromUtf8(secrets[0]!.bytes.reveal()), name]).toEqual([SECRET, 'Valley mint']);
    expect([unopened, incomplete, faults]).toEqual([1, [], []]);
  });

  it('reports each file, and is stopped neither by a failing disk nor by a spare damaged file', async () => {
    const error = new Error('input/output error');
    const failing = share({ [Symbol.asyncIterator]: () => ({ next: () => Promise.reject(error) }) }, 3);
    const found = await recover([failing, fileOf(3, versions, versions[2]!.manifest.id), ...files()]);
    expect(found.backups.map(({ damagedIn }) => damagedIn)).toEqual([undefined, ['3.wkshare']]);
    const read = { error: null, createdAt: federation.now, epoch: 1, needed: 2, matchesSheet: false };
    expect(found.files).toMatchObject([{ name: '4.wkshare', error }, read, read, read]);
  });

  it('returns the others if one is damaged, and names the file', async () => {
    const { backups, unopened, faults } = await recover(files(versions, versions[2]!.manifest.id));
    expect(backups.map(({ backupVersion }) => backupVersion)).toEqual([2]);
    expect(faults).toMatchObject([{ code: 'SHARE_UNFIT', message: expect.stringContaining('2.wkshare') }]);
    expect(unopened).toBe(1);
  });

  it('names the file whose payload or manifest differs from what was signed', async () => {
    const [, , only] = versions;
    const { manifest, payload } = only!;
    const other = { ...manifest, text: manifest.text.replace('"backupVersion":1', '"backupVersion":2') };
    const recoverWith = (change: object) =>
      recover([{ ...only!, ...change }, only!].map((held, at) => fileOf(at + 1, [held])));
    const named = { message: expect.stringContaining('1.wkshare') };
    const damaged = { ...only!, payload: payload.subarray(1) };
    await expect(recover(files([damaged]))).rejects.toMatchObject({ code: 'SHARE_UNFIT', ...named });
    // One intact payload is enough, and the parts of the other file still count.
    expect((await recoverWith(damaged)).backups).toHaveLength(1);
    expect((await recoverWith({ manifest: other })).backups).toHaveLength(1);
    await expect(recover(files([{ ...only!, manifest: other }]))).rejects.toMatchObject({
      code: 'SIGNATURE_INVALID',
      ...named,
    });
  });

  it('names the file whose shares do not match what the owner signed', async () => {
    const forged = shareFileOf(federation, 2, { versions: versions.slice(2, 3), partsOf: 3 });
    const named = { code: 'SHARE_UNFIT', message: expect.stringContaining('2.wkshare') };
    await expect(recover([fileOf(1, versions), share(forged, 1)])).rejects.toMatchObject(named);
  });

  it('throws BACKUP_DAMAGED if the signed manifest core does not match its HMAC', async () => {
    const { altered, held } = await sealWithMismatchedManifest(federation);
    const { payload } = altered;
    const unvouched = [{ ...held, payload, committedAt: federation.now }];
    await expect(recover(files(unvouched))).rejects.toMatchObject({ code: 'BACKUP_DAMAGED' });
  });

  it('throws WRONG_MEMORABLE, MEMORABLE_MISSING or SHARE_UNFIT if no backup opens', async () => {
    await expect(recover(files(), 'no words of theirs')).rejects.toMatchObject({ code: 'WRONG_MEMORABLE' });
    await expect(recover(files(), null)).rejects.toMatchObject({ code: 'MEMORABLE_MISSING' });
    const [, , only] = versions;
    await expect(recover(files([only!], only!.manifest.id))).rejects.toMatchObject({ code: 'SHARE_UNFIT' });
  });
});

describe('when share files do not hold the same versions', () => {
  const OLD = 'the words before they changed';
  const DAY = 86_400_000;
  /** Versions 1, 2 and 3 of a backup; the memorable information changed with the second. */
  let versions: Awaited<ReturnType<typeof heldBy>>[];
  let other: Awaited<ReturnType<typeof heldBy>>;
  const fileOf = (index: number, ...held: typeof versions) =>
    share(shareFileOf(federation, index, { versions: held }), index - 1);
  const opened = async (shares: readonly ShareToRead[], memorable?: string) => {
    const { backups, incomplete } = await recover(shares, memorable);
    return { versions: backups.map(({ backupVersion }) => backupVersion), incomplete };
  };
  const lacking = { createdAt: federation.now, lacking: 1, opened: null };

  beforeAll(async () => {
    const first = await sealFor(federation, OLD);
    const second = await sealFor(federation, MEMORABLE, undefined, first);
    const third = await sealFor(federation, MEMORABLE, undefined, second);
    versions = await Promise.all([first, second, third].map((each, day) => heldBy(federation, each, day)));
    other = await heldBy(federation, await sealFor(federation), 0);
  });

  it('picks the newest by version number, even if a guardian committed an older one later', async () => {
    const [, second, third] = versions;
    const late = { ...second!, committedAt: second!.committedAt + 9 * DAY };
    expect(await opened([fileOf(1, second!, third!), fileOf(2, late, third!)])).toEqual({
      versions: [3],
      incomplete: [],
    });
  });

  it('reports a newer version or another backup with too few shares, and the files that hold it', async () => {
    const [, second, third] = versions;
    expect(await opened([fileOf(1, second!), fileOf(2, second!, third!, other)])).toEqual({
      versions: [2],
      incomplete: [
        { ...lacking, backupVersion: 3, files: ['2.wkshare'], opened: 2 },
        { ...lacking, backupVersion: 1, files: ['2.wkshare'] },
      ],
    });
  });

  it('does not report older versions with too few shares', async () => {
    const [first, second] = versions;
    expect(await opened([fileOf(1, first!, second!), fileOf(2, second!)])).toEqual({ versions: [2], incomplete: [] });
  });

  it('reports a newer version that needs different memorable information', async () => {
    const both = versions.slice(0, 2);
    const { backups } = await recover([fileOf(1, ...both), fileOf(2, ...both)], OLD);
    expect(backups).toMatchObject([{ backupVersion: 1, newer: { backupVersion: 2, createdAt: federation.now } }]);
  });

  it('falls back to the previous version if the newest is damaged, and reports SHARE_UNFIT', async () => {
    const held = versions.slice(1);
    const damaged = share(shareFileOf(federation, 2, { versions: held, damaged: held[1]!.manifest.id }), 1);
    const { backups, faults } = await recover([fileOf(1, ...held), damaged]);
    expect(backups).toMatchObject([{ backupVersion: 2 }]);
    expect(faults).toMatchObject([{ code: 'SHARE_UNFIT' }]);
  });

  it('throws BACKUP_INCOMPLETE where no version is in enough files, and says which file has which', async () => {
    const [first, second] = versions;
    await expect(recover([fileOf(1, first!), fileOf(2, second!)])).rejects.toMatchObject({
      code: 'BACKUP_INCOMPLETE',
      incomplete: [
        { ...lacking, backupVersion: 2, files: ['2.wkshare'] },
        { ...lacking, backupVersion: 1, files: ['1.wkshare'] },
      ],
    });
  });

  it('throws WRONG_MEMORABLE, and lists the incomplete versions that could not be tried', async () => {
    const [first, second] = versions;
    await expect(recover([fileOf(1, first!), fileOf(2, first!, second!)])).rejects.toMatchObject({
      code: 'WRONG_MEMORABLE',
      incomplete: [{ ...lacking, backupVersion: 2, files: ['2.wkshare'] }],
    });
  });

  it('throws BACKUP_NOT_FOUND if no file has a backup for this identity', async () => {
    await expect(recover([fileOf(1), fileOf(2)])).rejects.toMatchObject({ code: 'BACKUP_NOT_FOUND' });
  });
});

describe('when a restored guardian has voted for the epoch of the files', () => {
  it('recovers the backup', async () => {
    const sealed = await sealFor(federation);
    const held = await heldBy(federation, sealed, 0);
    const moved = await reshare(nextGeneration(federation, 1), [held]);
    const versions = moved.backups.map((backup) => ({ ...held, ...backup }));
    const shares = [2, 3].map((index, at) => share(shareFileOf(moved.federation, index, { versions }), at));
    expect((await recover(shares)).backups).toHaveLength(1);
  });
});

describe('when heirs type the secret phrase with its numbers', () => {
  it.each([
    ['with its numbers, by an earlier release', NUMBERED],
    ['as bare words', BARE],
  ])('opens a will whose phrase was enrolled %s', async (_name, enrolled) => {
    const versions = [await heldBy(federation, await sealWill(federation, enrolled), 0)];
    const shares = [1, 2].map((index, at) => share(shareFileOf(federation, index, { versions }), at));
    const input = { shares, identity: IDENTITY, memorable: NUMBERED };
    const { backups } = await recoverFromShares(input, federation.now);
    expect(backups.map(({ secrets }) => fromUtf8(secrets[0]!.bytes.reveal()))).toEqual([SECRET]);
  });
});

describe('when a backup is also left to heirs', () => {
  const phrase = () => ({ unlock: 'phrase', memorable: normalizeMemorable(BARE) }) as const;
  const noPhrase = () => ({ unlock: 'quorum', memorable: normalizeMemorable(QUORUM_PHRASE) }) as const;
  const filesOf = async (...sealed: Awaited<ReturnType<typeof sealFor>>[]) => {
    const versions = await Promise.all(sealed.map((each, day) => heldBy(federation, each, day)));
    return () => [1, 2].map((index, at) => share(shareFileOf(federation, index, { versions }), at));
  };
  const opened = async (shares: readonly ShareToRead[], typed: string | null) =>
    (await recover(shares, typed)).backups.map((each) => [each.backupVersion, each.isUnauthenticated === true]);

  it('opens it once, with the memorable information or with the phrase, and with nothing else', async () => {
    const files = await filesOf(await sealFor(federation, MEMORABLE, undefined, undefined, phrase()));
    for (const typed of [MEMORABLE, BARE, NUMBERED]) expect(await opened(files(), typed)).toEqual([[1, false]]);
    await expect(recover(files(), 'no words of theirs')).rejects.toMatchObject({ code: 'WRONG_MEMORABLE' });
    await expect(recover(files(), null)).rejects.toMatchObject({ code: 'MEMORABLE_MISSING' });
  });

  it('prefers her words to a path without a phrase, which hides no older version that they open', async () => {
    const first = await sealFor(federation, 'her first words', undefined, undefined, noPhrase());
    const files = await filesOf(first, await sealFor(federation, MEMORABLE, undefined, first, noPhrase()));
    expect(await opened(files(), MEMORABLE)).toEqual([[2, false]]);
    for (const typed of [null, 'no words of theirs']) expect(await opened(files(), typed)).toEqual([[2, true]]);
    expect((await recover(files(), 'her first words')).backups).toMatchObject([
      { backupVersion: 2, isUnauthenticated: true, newer: null },
      { backupVersion: 1, newer: { backupVersion: 2 } },
    ]);
  });
});
