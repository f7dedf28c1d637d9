// @tier ci
import { afterEach, beforeAll, beforeEach, describe, expect, it } from '@jest/globals';
import {
  cryptoReady,
  decodeBase64url,
  encodeBase64url,
  fromUtf8,
  generateSigningKeyPair,
  systemRng,
} from '@wardkeep/crypto/internal';
import {
  alphaDigestOf,
  type AttemptFields,
  encodeInvite,
  parseEnvelopeOf,
  type SealedBackup,
} from '@wardkeep/protocol/internal';
import { EPOCHS, problem, type TestFederation } from '@wardkeep/testing';
import argon2 from 'argon2';
import { claimStatus } from './claim-status.js';
import { clientContext, memoryStore, readState, type ClientContext, type DeviceStore } from '../core/index.js';
import { join } from '../federation/join.js';
import { openClaim } from './open-claim.js';
import { recover } from './recover.js';
import {
  IDENTITY,
  MEMORABLE,
  releasingNodes,
  SECRET,
  sealFor,
  sealWithMismatchedManifest,
  ticketOf,
  type ReleasingNodes,
} from './recovery/releasing-nodes.fixture.js';

describe.each(EPOCHS)('when a claimant recovers in %s', (_name, build) => {
  let federation: TestFederation;
  let backup: SealedBackup;
  let planted: SealedBackup;
  beforeAll(async () => {
    await cryptoReady();
    federation = build({ guardians: 5 });
    [backup, planted] = await Promise.all([sealFor(federation), sealFor(federation, 'planted')]);
  });
  /** Index of the guardian at a place in the config: in epoch 2 the second has left. */
  const at = (place: number): number => federation.guardians[place - 1]!.index;
  const invite = (): string =>
    encodeInvite({
      federationId: decodeBase64url(federation.config.federationId),
      epoch: federation.config.epoch,
      configHash: decodeBase64url(federation.config.id),
      guardianUrls: federation.guardians.slice(0, 3).map(({ url }) => url),
    });
  let nodes: ReleasingNodes;
  let store: DeviceStore;
  let context: ClientContext;
  beforeEach(async () => {
    nodes = await releasingNodes(federation, backup);
    store = memoryStore();
    context = device();
    await join(context, invite());
    await openClaim(context, { identity: IDENTITY });
  });
  const device = (): ClientContext =>
    clientContext({ store, transport: nodes.transport, patience: { hedgeAfterMs: 1000, retries: 0, timeoutMs: 5000 } });
  const runRecover = (memorable = MEMORABLE, options: object = {}) =>
    recover(device(), { memorable, afterwards: 'nothing', ...options });
  const evaluations = () => [...nodes.guardians.values()].reduce((sum, played) => sum + played.evaluations, 0);
  const lastAttempts = () => [...nodes.guardians.values()].map((played) => played.counter.last);
  const requestsTo = (path: string) => nodes.transport.requests.filter((request) => request.path === path).length;
  const foreignAttempt = (attempt: number): AttemptFields => ({
    configId: federation.config.id,
    manifestId: backup.manifest.id,
    path: 'recovery',
    attempt,
    claimId: backup.manifest.id,
    alphaDigest: alphaDigestOf(systemRng.bytes(32)),
  });
  const spend = (place: number, attempt: number) =>
    ticketOf(federation, at(place), nodes.guardians.get(at(place))!, foreignAttempt(attempt));

  it('recovers the secret from t guardians, with only t requests in each step', async () => {
    const { secrets, culprits, ownership } = await runRecover();
    expect(fromUtf8(secrets[0]!.bytes.reveal())).toBe(SECRET);
    expect(culprits).toEqual([]);
    expect(ownership).toEqual({ status: 'unchanged' });
    expect([evaluations(), requestsTo('/v1/attempts/ticket'), requestsTo('/v1/releases')]).toEqual([3, 3, 3]);
  });

  describe('after a status check', () => {
    const { hash } = argon2;
    let events: string[];
    beforeEach(async () => {
      await claimStatus(context);
      events = [];
      argon2.hash = ((...args: Parameters<typeof hash>) => {
        events.push('argon2id');
        return hash(...args);
      }) as typeof hash;
    });
    afterEach(() => void (argon2.hash = hash));
    const onProgress: ClientContext['onProgress'] = ({ step, state }) => {
      if (step === 'query-claim' && state === 'done') events.push('queried');
    };
    const recoverWatched = async (memorable: string): Promise<string> => {
      const { secrets } = await recover({ ...device(), onProgress }, { memorable, afterwards: 'nothing' });
      return fromUtf8(secrets[0]!.bytes.reveal());
    };

    it('runs its one Argon2id call during the query', async () => {
      expect(await recoverWatched(MEMORABLE)).toBe(SECRET);
      expect(events).toEqual(['argon2id', 'queried']);
    });

    it('stretches again, and spends one guess, if guardians now list another backup', async () => {
      const opened = nodes.transport.requests.filter(({ path }) => path === '/v1/claims');
      nodes = await releasingNodes(federation, planted);
      for (const request of opened) await nodes.transport.send({ ...request, signal: undefined });
      expect(await recoverWatched('planted')).toBe(SECRET);
      expect(events).toEqual(['argon2id', 'queried', 'argon2id']);
      expect(Math.max(...lastAttempts())).toBe(1);
    });

    it('spends no guess if guardians no longer list the backup', async () => {
      for (const { index } of federation.guardians)
        nodes.corrupt(index, 'queryClaim', (honest) => ({ ...(honest() as object), backups: [] }));
      await expect(recoverWatched(MEMORABLE)).rejects.toMatchObject({ code: 'BACKUP_NOT_FOUND' });
      expect(requestsTo('/v1/attempts/ticket')).toBe(0);
    });
  });

  it('throws MEMORABLE_MISSING, and spends no guess, when nothing was typed for a backup that needs it', async () => {
    await expect(recover(device(), { afterwards: 'nothing' })).rejects.toMatchObject({ code: 'MEMORABLE_MISSING' });
    expect([evaluations(), requestsTo('/v1/attempts/ticket')]).toEqual([0, 0]);
  });

  it('throws WRONG_MEMORABLE with the guesses left, and spends no attempt on a repeated guess', async () => {
    await expect(runRecover('the red boat')).rejects.toMatchObject({ code: 'WRONG_MEMORABLE', guessesLeft: 9 });
    await expect(runRecover('The  RED boat')).rejects.toMatchObject({ code: 'WRONG_MEMORABLE', guessesLeft: 9 });
    expect(lastAttempts()).toEqual([1, 1, 1, 0, 0]);
    await expect(runRecover('the green boat')).rejects.toMatchObject({ guessesLeft: 8 });
    expect((await runRecover()).secrets).toHaveLength(1);
    expect(requestsTo('/v1/releases')).toBe(3);
  });

  it('blames guardians for invalid evaluations or releases, and succeeds without them', async () => {
    nodes.corrupt(at(2), 'evaluate', async (honest) => {
      const { evaluation } = (await honest()) as { evaluation: string };
      return { evaluation: evaluation.replace(/(?<="beta":")./, (first) => (first === 'A' ? 'B' : 'A')) };
    });
    nodes.corrupt(at(3), 'release', async (honest) => {
      const answer = (await honest()) as { sealed: string };
      return { ...answer, sealed: `${answer.sealed.slice(0, -8)}AAAAAAAA` };
    });
    const { culprits, secrets } = await runRecover();
    expect(culprits.map(({ index }) => index)).toEqual([at(2), at(3)]);
    expect(culprits[1]).toEqual({ index: at(3), reason: 'RELEASE_INVALID' });
    expect(fromUtf8(secrets[0]!.bytes.reveal())).toBe(SECRET);
  });

  it('uses the shares of a guardian whose payload is damaged when only t guardians release', async () => {
    nodes.corrupt(at(1), 'release', async (honest) => ({
      ...((await honest()) as object),
      payload: new Uint8Array(3),
    }));
    for (const place of [4, 5])
      nodes.corrupt(at(place), 'release', async (honest) => ({ ...((await honest()) as object), release: '{}' }));
    const { secrets, culprits } = await runRecover();
    expect(fromUtf8(secrets[0]!.bytes.reveal())).toBe(SECRET);
    expect(culprits).toContainEqual({ index: at(1), reason: 'PAYLOAD_DIGEST_MISMATCH' });
  });

  it('asks another guardian for the payload when the first withholds or alters it', async () => {
    nodes.corrupt(at(1), 'release', async (honest, body: { withPayload: boolean }) => {
      const answer = (await honest()) as object;
      return body.withPayload ? { ...answer, payload: new Uint8Array(3) } : answer;
    });
    nodes.corrupt(at(4), 'release', async (honest) => ({ ...((await honest()) as object), payload: undefined }));
    const { culprits } = await runRecover();
    expect(culprits).toEqual(
      expect.arrayContaining([
        { index: at(1), reason: 'PAYLOAD_DIGEST_MISMATCH' },
        { index: at(4), reason: 'PAYLOAD_DIGEST_MISMATCH' },
      ]),
    );
  });

  it('retries the same α with the next attempt number when the ticket quorum splits', async () => {
    for (const place of [1, 2, 3]) {
      nodes.corrupt(at(place), 'ticket', (honest) => {
        spend(place, 1);
        return honest();
      });
    }
    await runRecover();
    const requests = nodes.transport.requests.filter(({ path }) => path === '/v1/attempts/ticket');
    const fields = requests.map(
      ({ body }) => parseEnvelopeOf((body as { request: string }).request, 'attempt-request').body,
    );
    expect(new Set(fields.map(({ alphaDigest }) => alphaDigest)).size).toBe(1);
    expect(new Set(fields.map(({ attempt }) => attempt))).toEqual(new Set([1, 2]));
  });

  it("ignores a guardian's report of a higher attempt number without a valid ticket", async () => {
    nodes.corrupt(at(1), 'ticket', () => problem(409, 'ATTEMPT_TAKEN', { last: 9 }));
    nodes.corrupt(at(2), 'ticket', () => problem(409, 'ATTEMPT_TAKEN', { ticket: 'x' }));
    await runRecover();
    expect(lastAttempts().slice(2)).toEqual([1, 1, 1]);
  });

  it('does not let fewer than t guardians inflate the attempt number or hide the backup', async () => {
    for (const place of [1, 2]) {
      nodes.corrupt(at(place), 'queryClaim', async (honest) => {
        const answer = (await honest()) as { backups: object[] };
        return { ...answer, backups: answer.backups.map((each) => ({ ...each, lastAttempt: 9 })) };
      });
    }
    nodes.corrupt(at(3), 'queryClaim', async (honest) => ({ ...((await honest()) as object), backups: [] }));
    await runRecover();
    expect(Math.max(...lastAttempts())).toBe(1);
  });

  it('throws PATH_LOCKED when guardians say that no guess is left', async () => {
    for (const place of [1, 2, 3, 4, 5]) spend(place, 10);
    await expect(runRecover()).rejects.toMatchObject({ code: 'PATH_LOCKED', limit: 10 });
  });

  it('resumes with the same α and attempt number after a failed evaluation or release', async () => {
    for (const route of ['evaluate', 'release'] as const) {
      const lost = federation.guardians.map(({ url }) => nodes.transport.nodes.get(url)!);
      for (const place of [1, 2, 3, 4, 5]) nodes.corrupt(at(place), route, () => problem(503, 'OVERLOADED'));
      await expect(runRecover()).rejects.toThrowCode('OVERLOADED', 'TooFewGuardiansError');
      lost.forEach((script, at) => nodes.transport.nodes.set(federation.guardians[at]!.url, script));
    }
    await runRecover();
    expect(Math.max(...lastAttempts())).toBe(1);
    const [claim] = (await readState(context)).claims;
    expect(claim?.attempts).toMatchObject([{ attempt: 1, status: 'right' }]);
  });

  it('ignores a backup that fewer than t guardians list, even if it is requested', async () => {
    for (const place of [1, 2]) {
      nodes.corrupt(at(place), 'queryClaim', async (honest) => {
        const answer = (await honest()) as { backups: object[] };
        const made = {
          manifest: planted.manifest.text,
          epochPart: planted.epochPart.text,
          policy: planted.policy.text,
        };
        const newer = { ...answer.backups[0], ...made, committedAt: federation.now + 1e6 };
        return { ...answer, backups: [newer, ...answer.backups] };
      });
    }
    expect((await runRecover()).manifestId).toBe(backup.manifest.id);
    await expect(runRecover(MEMORABLE, { backup: planted.manifest.id })).rejects.toMatchObject({
      code: 'BACKUP_NOT_FOUND',
    });
  });

  it('throws BACKUP_AMBIGUOUS, and spends no guess, if only the owner can choose the version', async () => {
    const key = generateSigningKeyPair(systemRng);
    const first = await sealFor(federation, MEMORABLE, key);
    nodes = await releasingNodes(federation, first);
    const list = (newer: SealedBackup) => {
      for (const place of [1, 2, 3, 4, 5]) {
        nodes.corrupt(at(place), 'queryClaim', async (honest) => {
          const answer = (await honest()) as { backups: object[] };
          const { manifest, epochPart, policy } = newer;
          const made = { manifest: manifest.text, epochPart: epochPart.text, policy: policy.text };
          const [own] = answer.backups.slice(-1);
          return { ...answer, backups: [{ ...own, ...made, committedAt: federation.now + 1 }, own] };
        });
      }
    };
    store = memoryStore();
    await join(device(), invite());
    await openClaim(device(), { identity: IDENTITY });
    list(await sealFor(federation, 'of a thief', key, first));
    const versions = [
      { backupVersion: 2, committedAt: federation.now + 1, device: 1 },
      { manifestId: first.manifest.id, backupVersion: 1, committedAt: federation.now, device: 1 },
    ];
    await expect(runRecover()).rejects.toMatchObject({ code: 'BACKUP_AMBIGUOUS', versions });
    expect((await claimStatus(device())).backups.map(({ isMeant }) => isMeant)).toEqual([false, false]);
    expect(requestsTo('/v1/attempts/ticket')).toBe(0);
    expect((await runRecover(MEMORABLE, { backup: first.manifest.id })).backupVersion).toBe(1);

    // Another key made the newer version. It may be a thief's, or hers from before the theft.
    list(await sealFor(federation, 'of a thief', generateSigningKeyPair(systemRng), first));
    await expect(runRecover()).rejects.toMatchObject({ code: 'BACKUP_AMBIGUOUS' });
    expect((await claimStatus(device())).backups.map(({ isMeant, device: by }) => [isMeant, by])).toEqual([
      [false, 2],
      [false, 1],
    ]);
  });

  it.each([
    ['NOT_APPROVED', 'NOT_APPROVED'],
    ['DELAY_NOT_OVER', 'NOT_APPROVED'],
    ['CLAIM_VETOED', 'CLAIM_CLOSED'],
    ['CLAIM_EXPIRED', 'CLAIM_CLOSED'],
    ['CLAIM_REJECTED', 'CLAIM_CLOSED'],
    ['CLAIM_WITHDRAWN', 'CLAIM_CLOSED'],
    ['PARTS_NOT_HELD', 'PARTS_NOT_HELD'],
    ['BACKUP_NOT_FOUND', 'BACKUP_DAMAGED'],
  ])("maps the guardians' refusal %s to the client's error code", async (code, own) => {
    for (const place of [1, 2, 3]) nodes.corrupt(at(place), 'ticket', () => problem(403, code, { releasableAt: 1 }));
    await expect(runRecover()).rejects.toMatchObject({ code: own });
  });

  it('throws BACKUP_DAMAGED if the signed manifest core does not match its HMAC', async () => {
    const { altered, held } = await sealWithMismatchedManifest(federation);
    nodes = await releasingNodes(federation, altered, held);
    store = memoryStore();
    await join(device(), invite());
    await openClaim(device(), { identity: IDENTITY });
    await expect(runRecover()).rejects.toMatchObject({ code: 'BACKUP_DAMAGED' });
    expect(requestsTo('/v1/releases')).toBe(0);
  });

  it('delivers the secrets before the take-over, and reports a failed take-over without throwing', async () => {
    for (const place of [1, 2, 3]) nodes.corrupt(at(place), 'carry', () => problem(409, 'EQUIVOCATION'));
    const seen: number[] = [];
    const { ownership } = await runRecover(MEMORABLE, {
      afterwards: 'install',
      onSecrets: (secrets: unknown[]) => seen.push(secrets.length, requestsTo('/v1/statements')),
    });
    expect(seen).toEqual([1, 0]);
    expect(ownership).toMatchObject({ status: 'unchanged', error: { code: 'EQUIVOCATION' } });
  });

  it('installs the same owner key when the recovery is repeated', async () => {
    const first = await runRecover(MEMORABLE, { afterwards: 'install' });
    const second = await runRecover(MEMORABLE, { afterwards: 'install' });
    expect(second.ownership.installed?.ownerKey).toBe(first.ownership.installed?.ownerKey);
    const { owners, backups } = await readState(context);
    expect(owners.map(({ key }) => key)).toEqual([first.ownership.installed?.ownerKey]);
    expect(backups).toMatchObject([{ ownerKey: owners[0]?.key, backupVersion: 1 }]);
    expect(encodeBase64url(owners[0]!.seed.reveal())).toHaveLength(43);
  });
});
