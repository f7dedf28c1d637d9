import { beforeAll, describe, expect, it } from '@jest/globals';
import { type EstateItem, type EstateRecord, type EstateRelease, verificationWords } from '@wardkeep/protocol/internal';
import { EPOCHS, problem } from '@wardkeep/testing';
import { openedClaim, storeBackup, type StoredBackup } from '../claimant/opened-claim.fixture.js';
import { memoryStore } from '../core/index.js';
import { deviceOf, inviteTo } from '../federation/epoch-transition.fixture.js';
import { join } from '../federation/join.js';
import { answeringWith, EMPTY_ESTATE } from './estate-record.fixture.js';
import { estateRecord } from './estate-record.js';
import { joinClaim } from './join-claim.js';

const BRUNO = { givenNames: 'Bruno', surname: 'Keller', dateOfBirth: '1980-05-01' };
const RELEASE = {
  id: 'A'.repeat(43),
  claim: 'other',
  to: BRUNO,
  at: 50,
  by: [],
  isComplete: true,
  isEarlierVersion: false,
} as unknown as EstateRelease;

const withItem = (changes: Partial<EstateItem> = {}): EstateRecord => ({
  ...EMPTY_ESTATE,
  items: [
    {
      backupId: 'A'.repeat(22),
      committedAt: 1,
      state: 'ready',
      opensAt: null,
      releases: [],
      mayLackReleases: false,
      ...changes,
    },
  ],
});
const times = <T>(count: number, value: T): T[] => Array.from({ length: count }, () => value);

describe.each(EPOCHS)('when an heir asks for the record of the estate in %s', (_name, build) => {
  let kept: StoredBackup;
  let opened: Awaited<ReturnType<typeof openedClaim>>;
  let t: number;
  let q: number;
  const store = memoryStore();
  const device = () => deviceOf(store, opened.nodes.transport);
  beforeAll(async () => {
    kept = await storeBackup(build);
    opened = await openedClaim(kept);
    ({ recoverThreshold: t, approvalThreshold: q } = kept.federation.config.size);
    await join(device(), inviteTo(kept.federation));
    await joinClaim(device(), { claim: opened.claimId, identity: BRUNO });
  });

  /** The first guardians give these answers. The others run a release that lacks the route. */
  function ask(...answers: (EstateRecord | (() => unknown))[]): Promise<EstateRecord> {
    const scripts = opened.nodes.transport.nodes;
    kept.federation.guardians.forEach(({ url }, at) => {
      const answer = answers[at] ?? (() => problem(404, 'NOT_FOUND'));
      const handler = typeof answer === 'function' ? answer : answeringWith(answer, kept.federation.config.epoch);
      scripts.set(url, { ...scripts.get(url), estateRecord: handler });
    });
    return estateRecord(device());
  }

  it('gives what t guardians agree on, and names them', async () => {
    const record = { ...withItem({ state: 'stopped', releases: [RELEASE] }), claimant: BRUNO };
    const { name: federation, guardians } = kept.federation.config;
    const reportedBy = guardians.slice(0, t).map(({ name }) => name);
    const words = verificationWords(opened.claimId as never);
    expect(await ask(...times(t, record))).toEqual({ ...record, federation, reportedBy, words });
  });

  it('fails with the guardians’ reason, without t records, and on a device without an inheritance claim', async () => {
    const refusals = times(kept.federation.guardians.length, () => problem(403, 'NOT_APPROVED'));
    await expect(ask(...refusals)).rejects.toThrowCode('NOT_APPROVED');
    const malformed = { ...EMPTY_ESTATE, votes: null } as never;
    const silent = times(kept.federation.guardians.length, () => ({ epoch: 1, sealed: 'AAAA' }));
    await expect(ask(...times(t - 1, EMPTY_ESTATE), malformed, ...silent)).rejects.toThrowCode('TOO_FEW_GUARDIANS');
    await expect(estateRecord(deviceOf(opened.store, opened.nodes.transport))).rejects.toThrowCode('NOT_CLAIMED');
  });

  it('ignores what one guardian invents while t deny it', async () => {
    const liar = { ...withItem({ releases: [RELEASE], mayLackReleases: true }), diedOn: '1999-01-01' };
    const record = await ask(liar, ...times(t, withItem()));
    expect(record).toMatchObject({ diedOn: '2030-11-02', items: [{ releases: [], mayLackReleases: false }] });
    expect(await ask(liar, ...times(t, EMPTY_ESTATE))).toMatchObject({ items: [], mayLackEntries: false });
  });

  it('calls unknown what t guardians neither give nor deny', async () => {
    const differing = { ...withItem({ state: 'stopped', releases: [RELEASE] }), status: 'stopped' } as const;
    expect(await ask(differing, ...times(t - 1, withItem()))).toMatchObject({
      status: 'unknown',
      items: [{ state: 'unknown', releases: [], mayLackReleases: true }],
    });
    expect(await ask(EMPTY_ESTATE, ...times(t - 1, withItem()))).toMatchObject({ items: [], mayLackEntries: true });
    const restored = await ask(withItem({ mayLackReleases: true }), ...times(t - 1, withItem()));
    expect(restored.items).toMatchObject([{ mayLackReleases: true }]);
  });

  it('calls an item ready only if q guardians do, and otherwise gives the date by which q will', async () => {
    const waiting = (opensAt: number) => withItem({ state: 'waiting', opensAt });
    expect((await ask(...times(q, withItem()))).items).toMatchObject([{ state: 'ready' }]);
    const { items } = await ask(...times(q - 1, withItem()), waiting(900), waiting(700));
    expect(items).toMatchObject([{ state: 'waiting', opensAt: 700 }]);
  });

  it('lists a release as complete when each of t guardians knows only its own part so far', async () => {
    const by = kept.federation.config.guardians.slice(0, t).map(({ index, name }) => ({ guardian: index, name }));
    const records = by.map((own) => withItem({ releases: [{ ...RELEASE, by: [own], isComplete: false }] }));
    expect((await ask(...records)).items[0]?.releases).toEqual([{ ...RELEASE, by }]);
  });
});
