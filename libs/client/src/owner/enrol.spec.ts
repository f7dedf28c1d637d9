// @tier ci
import { beforeEach, describe, expect, it } from '@jest/globals';
import { decodeBase64url, SecretBytes, utf8 } from '@wardkeep/crypto/internal';
import { encodeInvite, parseEnvelopeOf, type BackupId } from '@wardkeep/protocol/internal';
import {
  drop,
  dropResponse,
  EPOCHS,
  flip,
  inMemoryNodes,
  lie,
  refusal,
  seededRng,
  withFaults,
  type Fault,
  type InMemoryNodes,
} from '@wardkeep/testing';
import { checkUp } from '../check-up/check-up.js';
import {
  clientContext,
  memoryStore,
  readState,
  type ClientContext,
  type DeviceStore,
  type ProgressEvent,
} from '../core/index.js';
import { deleteBackup } from './delete-backup.js';
import { enrol, type EnrolRequest } from './enrol.js';
import { dropEnrolment } from './drop-enrolment.js';
import { resumeEnrolment } from './resume-enrolment.js';
import { joinAndEnrol } from './join-and-enrol.js';
import { join } from '../federation/join.js';
import { commitRenewal } from './changes/commit-renewal.js';

const IDENTITY = { surname: 'Müller', givenNames: 'Anna', dateOfBirth: '1980-02-03' };
const SECRET = { label: 'wallet', kind: 'bip39', bytes: SecretBytes.from(utf8('legal winner thank year')) };
const request = (): EnrolRequest => ({
  identity: IDENTITY,
  memorable: 'third oven',
  secrets: [SECRET],
});
describe.each(EPOCHS)('when a device enrols in %s', (_name, build) => {
  const federation = build({ guardians: 5 });
  /** Index of the guardian at a place in the config: in epoch 2 the second has left. */
  const at = (place: number): number => federation.guardians[place - 1]!.index;
  const urlOf = (place: number): string => federation.guardians[place - 1]!.url;
  const invite = encodeInvite({
    federationId: decodeBase64url(federation.config.federationId),
    epoch: federation.config.epoch,
    configHash: decodeBase64url(federation.config.id),
    guardianUrls: [1, 2, 3].map(urlOf),
    enrolmentToken: new Uint8Array(16).fill(9),
  });

  let nodes: InMemoryNodes;
  let store: DeviceStore;
  beforeEach(async () => {
    nodes = inMemoryNodes(federation);
    store = memoryStore();
    await join(device(), invite);
  });

  const device = (...faults: readonly Fault[]): ClientContext =>
    clientContext({
      store,
      patience: { retries: 0, backoffMs: 1 },
      rng: seededRng(String(Math.random())),
      transport: withFaults(nodes.transport, ...faults),
    });
  const held = (status: 'staged' | 'committed') =>
    [...nodes.guardians.values()].map((guardian) => guardian[status].size);
  const pending = async () => (await readState({ store })).enrolments;
  const asked = (path: string) => nodes.transport.requests.filter((sent) => sent.path === path);

  it('stages and commits with every guardian, and stores the backup and owner key', async () => {
    const result = await enrol(device(), request());
    expect(result).toMatchObject({
      backupVersion: 1,
      holders: [1, 2, 3, 4, 5].map(at),
      missing: [],
      isUnderHeld: false,
    });
    expect(held('committed')).toEqual([1, 1, 1, 1, 1]);
    const state = await readState({ store });
    expect(state.enrolments).toEqual([]);
    expect(state.backups).toMatchObject([{ backupId: result.backupId, label: 'wallet', backupVersion: 1 }]);
    expect(state.owners).toHaveLength(1);
    const hasInvite = asked('/v1/enrolments/stage').map(
      ({ body }) => (body as { invite?: object }).invite !== undefined,
    );
    expect(new Set(hasInvite)).toEqual(new Set([true]));
  });
  it('joins and enrols in one call', async () => {
    store = memoryStore();
    const result = await joinAndEnrol(device(), invite, SECRET, IDENTITY, 'third oven', { label: 'savings' });
    expect(result.holders).toHaveLength(5);
    expect((await readState({ store })).backups).toMatchObject([{ label: 'savings' }]);
  });

  it('joins and enrols from Fedimint metadata, and throws INPUT_INVALID if it has no invite', async () => {
    store = memoryStore();
    const meta = { federation_name: 'Harbour', 'wardkeep:invite': JSON.stringify(invite) };
    expect((await joinAndEnrol(device(), meta, SECRET, IDENTITY, 'third oven')).holders).toHaveLength(5);
    const silent = joinAndEnrol(device(), { federation_name: 'Harbour' }, SECRET, IDENTITY, 'third oven');
    await expect(silent).rejects.toThrowCode('INPUT_INVALID', 'InputError');
  });

  it('neither stores nor stages anything in joinAndEnrol before it has q freshness proofs', async () => {
    store = memoryStore();
    const silent = drop(
      ({ url, path }) => path.endsWith('currency') && [1, 2, 3].some((at) => url.startsWith(urlOf(at))),
    );
    let joining: Promise<unknown> = Promise.resolve();
    const sealed = new Promise<void>((resolve) => {
      const onProgress = ({ step, state }: ProgressEvent): void => {
        if (step === 'seal-parts' && state === 'done') resolve();
      };
      joining = joinAndEnrol({ ...device(silent), onProgress }, invite, SECRET, IDENTITY, 'third oven');
    });
    await expect(joining).rejects.toMatchObject({ code: 'TOO_FEW_GUARDIANS', needed: 3, got: 2 });
    await sealed;
    expect(await readState({ store })).toMatchObject({ federations: [], owners: [], enrolments: [] });
    expect(asked('/v1/enrolments/stage')).toEqual([]);
  });
  it('uses one owner key for several backups', async () => {
    await enrol(device(), request());
    await enrol(device(), request());
    const state = await readState({ store });
    expect(state.backups).toHaveLength(2);
    expect(state.owners).toHaveLength(1);
  });

  it("retries with the other guardians' receipts when one responds with OWNER_NOT_SHOWN", async () => {
    const refusing =
      (isShown: (receipts: readonly string[]) => boolean): Fault =>
      async (sent, next) => {
        const { receipts = [] } = (sent.body ?? {}) as { receipts?: string[] };
        const isMeant = sent.path === '/v1/enrolments/stage' && sent.url.startsWith(urlOf(2));
        return isMeant && !isShown(receipts) ? refusal(federation, sent, 409, 'OWNER_NOT_SHOWN') : next(sent);
      };
    const shown: number[] = [];
    const convinced = refusing((receipts) => {
      shown.push(receipts.length);
      return receipts.length === 4;
    });
    expect(await enrol(device(convinced), request())).toMatchObject({ isUnderHeld: false });
    expect(shown).toEqual([0, 4]);
    expect(asked('/v1/enrolments/stage').filter(({ body }) => 'receipts' in (body as object))).toHaveLength(1);
    const never = refusing(() => false);
    await expect(enrol(device(never), request())).rejects.toMatchObject({ code: 'OWNER_NOT_SHOWN' });
  });

  describe('and guardians are absent', () => {
    it('throws TOO_FEW_GUARDIANS by default, and can be resumed later', async () => {
      const enrolling = enrol(device(drop(urlOf(5))), request());
      await expect(enrolling).rejects.toMatchObject({ code: 'TOO_FEW_GUARDIANS', needed: 5, got: 4 });
      expect(held('committed')).toEqual([0, 0, 0, 0, 0]);
      const result = await resumeEnrolment(device());
      expect(result.holders).toEqual([1, 2, 3, 4, 5].map(at));
      expect(asked('/v1/enrolments/stage').filter(({ url }) => url.startsWith(urlOf(1)))).toHaveLength(1);
    });
    it('commits with the fewest receipts allowed, and leaves the parcels of the others with the holders', async () => {
      const result = await enrol(device(drop(urlOf(5))), { ...request(), minReceipts: 4 });
      expect(result).toMatchObject({ holders: [1, 2, 3, 4].map(at), missing: [5].map(at), isUnderHeld: true });
      expect(held('committed')).toEqual([1, 1, 1, 1, 0]);
      expect(nodes.guardians.get(at(1))?.parcels).toEqual([at(5)]);
    });
    it('throws INPUT_INVALID if minReceipts is out of range or not an integer', async () => {
      for (const minReceipts of [3, 6, 4.5]) {
        await expect(enrol(device(), { ...request(), minReceipts })).rejects.toMatchObject({
          code: 'INPUT_INVALID',
        });
      }
    });
  });

  describe('and a guardian responds wrongly or refuses', () => {
    it.each([
      ['a receipt with a flipped bit', flip(`${urlOf(2)}/v1/enrolments/stage`, 'receipt', -10)],
      [
        'the receipt of another guardian',
        lie(`${urlOf(2)}/v1/enrolments/stage`, () => ({
          receipt: [...nodes.guardians.get(at(1))!.staged.values()][0]?.receipt ?? '{}',
        })),
      ],
    ])('blames it for %s', async (_, fault) => {
      const error = await enrol(device(fault), request()).catch((thrown: unknown) => thrown);
      expect(error).toMatchObject({ code: 'TOO_FEW_GUARDIANS', got: 4 });
      const { outcomes } = error as { outcomes: readonly { kind: string; index: number }[] };
      expect(outcomes.filter(({ kind }) => kind === 'invalid').map(({ index }) => index)).toEqual([at(2)]);
    });
    it('throws the error code that all guardians return', async () => {
      const refuse: Fault = async (sent, next) =>
        sent.path === '/v1/enrolments/stage' ? refusal(federation, sent, 403, 'INVITE_EXPIRED') : next(sent);
      await expect(enrol(device(refuse), request())).rejects.toMatchObject({
        name: 'RefusedError',
        code: 'INVITE_EXPIRED',
      });
    });
  });

  describe('and it is interrupted', () => {
    class Crash extends Error {}
    /** A store that crashes just before or after the n-th write of an enrolment. */
    const crashingStore = (at: number, when: 'before' | 'after'): DeviceStore => {
      const inner = store;
      let writes = 0;
      return {
        load: () => inner.load(),
        async save(text) {
          // The freshness check writes first.
          if (writes === 0 && JSON.parse(text).enrolments.length === 0) return inner.save(text);
          const isCrash = ++writes === at;
          if (isCrash && when === 'before') throw new Crash();
          await inner.save(text);
          if (isCrash) throw new Crash();
        },
      };
    };
    it.each([
      [1, 'after'],
      [2, 'before'],
      [2, 'after'],
      [3, 'before'],
    ] as const)('resumes from write %i (%s it), with one receipt and one commit', async (write, when) => {
      const context = { ...device(), store: crashingStore(write, when) };
      await expect(enrol(context, request())).rejects.toThrow(Crash);
      expect(await pending()).toHaveLength(1);
      const result = await resumeEnrolment(device());
      expect(result.holders).toEqual([1, 2, 3, 4, 5].map(at));
      expect(held('staged')).toEqual([1, 1, 1, 1, 1]);
      expect(held('committed')).toEqual([1, 1, 1, 1, 1]);
      const commits = new Set(asked('/v1/enrolments/commit').map(({ body }) => (body as { commit: string }).commit));
      expect(commits.size).toBe(1);
      expect(await pending()).toEqual([]);
    });
    it('leaves a crashed enrolment to the check-up if the guardians are offline when it is resumed', async () => {
      await expect(enrol({ ...device(), store: crashingStore(1, 'after') }, request())).rejects.toThrow(Crash);
      await expect(resumeEnrolment(device(drop('/v1/')))).rejects.toMatchObject({ code: 'TOO_FEW_GUARDIANS' });
      expect(await pending()).toMatchObject([{ isWaiting: true }]);
    });
    it('resumes when answers were lost after the guardians had acted', async () => {
      const lost = device(dropResponse('/v1/enrolments/stage'));
      await expect(enrol(lost, request())).rejects.toMatchObject({ code: 'TOO_FEW_GUARDIANS', got: 0 });
      expect(held('staged')).toEqual([1, 1, 1, 1, 1]);
      const lostAgain = device(dropResponse('/v1/enrolments/commit'));
      await expect(resumeEnrolment(lostAgain)).rejects.toMatchObject({ code: 'TOO_FEW_GUARDIANS', got: 0 });
      expect((await resumeEnrolment(device())).holders).toHaveLength(5);
      expect(held('staged')).toEqual([1, 1, 1, 1, 1]);
    });
    it.each([
      ['before the commit is signed', () => drop(urlOf(5))],
      ['after the commit is signed', () => drop('/commit')],
    ])('sends the parts again to guardians that lose them %s', async (_, fault) => {
      await expect(enrol(device(fault()), request())).rejects.toMatchObject({ code: 'TOO_FEW_GUARDIANS' });
      for (const place of [1, 2, 3]) nodes.guardians.get(at(place))!.staged.clear();
      expect(await resumeEnrolment(device())).toMatchObject({ missing: [] });
      expect(held('committed')).toEqual([1, 1, 1, 1, 1]);
      const commits = new Set(asked('/v1/enrolments/commit').map(({ body }) => (body as { commit: string }).commit));
      expect(commits.size).toBe(1);
    });
    it.each([
      ['staging', () => drop(urlOf(5))],
      ['commit', () => drop('/commit')],
    ])('commits nothing after an interrupted %s while fewer than q guardians respond', async (_, fault) => {
      await expect(enrol(device(fault()), request())).rejects.toMatchObject({ code: 'TOO_FEW_GUARDIANS' });
      const offline = [1, 2, 3].map((place) => drop(urlOf(place)));
      await expect(resumeEnrolment(device(...offline))).rejects.toMatchObject({ code: 'TOO_FEW_GUARDIANS' });
      expect(held('committed')).toEqual([0, 0, 0, 0, 0]);
    });
    it('reports a guardian as missing if it has lost its parts and does not take them again', async () => {
      await expect(enrol(device(drop('/commit')), request())).rejects.toMatchObject({ code: 'TOO_FEW_GUARDIANS' });
      nodes.guardians.get(at(1))!.staged.clear();
      expect(await resumeEnrolment(device(drop('/stage')))).toMatchObject({ missing: [at(1)], isUnderHeld: true });
      const [backup] = (await readState({ store })).backups;
      expect(backup!.receipts.map(({ index }) => index)).toEqual([2, 3, 4, 5].map(at));
    });
    it('throws NOT_ENROLLED with nothing to resume, and drops an enrolment only before its commit', async () => {
      await expect(resumeEnrolment(device())).rejects.toMatchObject({ code: 'NOT_ENROLLED' });
      await expect(enrol(device(drop('/stage')), request())).rejects.toMatchObject({ code: 'TOO_FEW_GUARDIANS' });
      await dropEnrolment(device());
      expect(await pending()).toEqual([]);
      await expect(enrol(device(drop('/commit')), request())).rejects.toMatchObject({ code: 'TOO_FEW_GUARDIANS' });
      await expect(dropEnrolment(device())).rejects.toMatchObject({ code: 'INPUT_INVALID' });
    });
    it('stores neither the secret, the memorable information nor the name in plain text', async () => {
      await expect(enrol(device(drop('/stage')), request())).rejects.toMatchObject({ code: 'TOO_FEW_GUARDIANS' });
      const text = (await store.load())!;
      for (const secret of [
        'legal winner',
        Buffer.from('legal winner thank year').toString('base64url'),
        'third oven',
        'Anna',
      ]) {
        expect(text).not.toContain(secret);
      }
    });
  });

  describe('and a backup exists', () => {
    let backupId: BackupId;
    beforeEach(async () => {
      ({ backupId } = await enrol(device(), { ...request(), policy: { approvals: 4 } }));
    });
    it('rotates to the next version, with its label and policy', async () => {
      const result = await commitRenewal(device(), { ...request(), backupId });
      expect(result).toMatchObject({ backupId, backupVersion: 2, holders: [1, 2, 3, 4, 5].map(at) });
      const [backup] = (await readState({ store })).backups;
      expect(backup).toMatchObject({ backupVersion: 2, label: 'wallet' });
      const { body } = parseEnvelopeOf(backup!.policy, 'policy');
      expect(body).toMatchObject({ number: 2, paths: { recovery: { approvals: 4 } } });
    });
    it('skips to a higher version if guardians hold one that this device does not know', async () => {
      const before = (await store.load())!;
      await commitRenewal(device(), { ...request(), backupId });
      await store.save(before);
      expect(await commitRenewal(device(), { ...request(), backupId })).toMatchObject({ backupVersion: 3 });
    });
    it('throws NOT_ENROLLED for a backup that it does not know', async () => {
      const unknown = 'AAAAAAAAAAAAAAAAAAAAAA' as BackupId;
      await expect(commitRenewal(device(), { ...request(), backupId: unknown })).rejects.toMatchObject({
        code: 'NOT_ENROLLED',
      });
      await expect(deleteBackup(device(), unknown)).rejects.toMatchObject({ code: 'NOT_ENROLLED' });
    });
    it('reports each guardian as healthy, missing, damaged, staged or unreachable in a check-up', async () => {
      nodes.guardians.get(at(2))!.staged.clear();
      nodes.guardians.get(at(4))!.committed.clear();
      const damaged = lie(`${urlOf(3)}/v1/owner/check-up`, () => {
        const { requests } = nodes.transport;
        return { health: parseHealth(requests.length), statements: [], claims: [], takeOvers: [] };
      });
      const parseHealth = (n: number) => `{"n":${n}}`;
      const result = await checkUp(device(damaged, drop(urlOf(5))));
      expect(Object.fromEntries(result.backups[0]!.guardians)).toEqual({
        [at(1)]: 'healthy',
        [at(2)]: 'missing',
        [at(3)]: 'damaged',
        [at(4)]: 'staged',
        [at(5)]: 'unreachable',
      });
      expect(result.backups[0]).toMatchObject({ healthy: 1, isUnderHeld: true, isRecoverable: false });
    });
    it('reports a backup as lost only if more than n − t guardians sign that they lack it', async () => {
      for (const place of [1, 2, 3]) nodes.guardians.get(at(place))!.staged.clear();
      expect((await checkUp(device())).backups[0]!.isLost).toBe(true);
      for (const fault of [drop(urlOf(3)), lie(`${urlOf(3)}/v1/owner/check-up`, () => ({}))])
        expect((await checkUp(device(fault))).backups[0]!.isLost).toBeUndefined();
    });
    it('sends each guardian a different nonce in a check-up', async () => {
      const result = await checkUp(device());
      expect(result.backups[0]).toMatchObject({ healthy: 5, isUnderHeld: false, isRecoverable: true });
      const bodies = asked('/v1/owner/check-up').map(
        ({ body }) => parseEnvelopeOf((body as { request: string }).request, 'check-up-request').body.nonce,
      );
      expect(new Set(bodies).size).toBe(5);
    });
    it('deletes by a signed statement that takes effect after 7 days', async () => {
      const result = await deleteBackup(device(drop(urlOf(1)), drop(urlOf(2))), backupId);
      expect(result.effectiveAt).toBeGreaterThan(Date.now() + 6 * 86_400_000);
      expect(result.outcomes.map(({ outcome }) => outcome)).toEqual(['unreachable', 'unreachable', 'ok', 'ok', 'ok']);
      expect(parseEnvelopeOf(nodes.guardians.get(at(3))!.carried[0]!, 'deletion').body.backupId).toBe(backupId);
    });
    it('stores the deletion date until a new version replaces the backup', async () => {
      const { effectiveAt } = await deleteBackup(device(), backupId);
      expect((await readState(device())).backups[0]?.endsAt).toBe(effectiveAt);
      await commitRenewal(device(), { ...request(), backupId });
      expect((await readState(device())).backups[0]?.endsAt).toBeUndefined();
    });
  });
});
