// @tier ci
/** Counts what a node serves to one address. Its allowances refill by a clock that only the test moves. */
import { performance } from 'node:perf_hooks';
import { afterEach, beforeEach, expect, it, jest } from '@jest/globals';
import { type SigningKey, systemRng } from '@wardkeep/crypto/internal';
import {
  admissionDigestOf,
  admissionKeyOf,
  PAUSE_PAGE_PATH,
  PAUSE_SCHEME,
  PAUSE_STATUS_PATH,
  PUBLIC_API,
  publicKeyText,
  type SenderKey,
  signSenderProof,
} from '@wardkeep/protocol/internal';
import type { Request } from 'express';
import { RateLimitService, RequestRateService } from '../../platform/http/index.js';
import { tagRequest } from '../../platform/http/request-context.js';
import { ProblemError } from '../../platform/problem/index.js';
import { foundingEpoch, keyOf, OPERATOR } from '../../testing/claimants.fixture.js';
import { buildRecoveryNode, type RecoveryNode } from '../../testing/claims-node.fixture.js';
import { describeOnBothEngines } from '../../testing/databases.js';
import { call } from '../../testing/test-node.js';
import { OwnerRepository } from '../backups/storage/owner.repository.js';
import { IntakeLimitService } from '../claims/intake/intake-limit.service.js';
import { PauseLinkService } from '../claims/pause/pause-link.service.js';
import { type InviteRow, InvitesRepository } from '../federation/invites/invites.repository.js';
import { SendersModule } from './senders.module.js';

const HALL = '192.0.2.1';
const MINUTE = 60_000;
const { carry, checkUp, commit, federation, openClaim, stage } = PUBLIC_API;
type Route = (typeof PUBLIC_API)[keyof typeof PUBLIC_API];

describeOnBothEngines('many people at one address', (databases) => {
  let node: RecoveryNode;
  let now: number;
  beforeEach(async () => {
    node = await buildRecoveryNode(await databases.open(), foundingEpoch, [SendersModule]);
    now = Math.ceil(performance.now());
    jest.spyOn(performance, 'now').mockImplementation(() => now);
  });
  afterEach(async () => {
    jest.restoreAllMocks();
    await node.stop();
  });

  const prove = (sender: SenderKey, { path }: Route, guardianIndex = 1): string => {
    const target = { federationId: node.config.federationId, guardianIndex, path, challenge: node.clock.now() };
    return signSenderProof(sender, target, systemRng);
  };
  /** Whether a request passes the rate limits. */
  async function passes(route: Route, proofs: readonly string[] = [], address = HALL): Promise<boolean> {
    const request = { headers: {}, query: { sender: proofs }, ips: [], socket: { remoteAddress: address } };
    tagRequest(request as unknown as Request, { id: '', listener: 'public' });
    try {
      const bucket = 'rateBucket' in route ? route.rateBucket : 'default';
      await node.get(RequestRateService).takeFromClient(bucket, request as unknown as Request, route);
      return true;
    } catch (error) {
      if (error instanceof ProblemError && error.code === 'RATE_LIMITED') return false;
      throw error;
    }
  }
  async function countUntilRefused(send: () => Promise<boolean>): Promise<number> {
    let count = 0;
    while (await send()) count += 1;
    return count;
  }
  const countFor = (sender: SenderKey, address = HALL) =>
    countUntilRefused(() => passes(carry, [prove(sender, carry)], address));
  /** Strangers use up all that the address has. */
  function flood(): void {
    const rates = node.get(RateLimitService);
    for (const bucket of ['default', 'lookup', 'claim', 'claim-place'])
      while (rates.canTakeAll([{ bucket, payer: HALL }])) rates.take(bucket, HALL);
  }
  async function addInvite(name: string, change: Partial<InviteRow> = {}): Promise<SenderKey> {
    const key = keyOf(name);
    const times = { createdAt: node.clock.now(), expiresAt: node.clock.now() + MINUTE, revokedAt: null };
    const row = { inviteId: name, issuerIndex: 1, uses: 1, used: 0, quotaBytes: 1, label: null, identityDigest: null };
    const invites = node.get(InvitesRepository);
    await node.db.write((tx) => invites.insert(tx, { ...row, ...times, ...change }, publicKeyText(key)));
    return { kind: 'invite', key };
  }
  async function addOwner(key: SigningKey, inviteId: string | null = 'some'): Promise<SenderKey> {
    const row = { owner_key: publicKeyText(key), invite_id: inviteId, quota_bytes: 1, used_bytes: 0, created_at: 1 };
    await node.db.write((tx) => node.get(OwnerRepository).insert(tx, row));
    return { kind: 'owner', key };
  }
  async function listen() {
    const port = (await node.listen()).public;
    return (method: string, path: string, body?: object, headers: object = {}) =>
      call({ port }, method, path, { body, headers: { 'x-forwarded-for': HALL, ...headers } });
  }

  it('serves 300 holders of one invite in the same instant, and their check-ups for ten minutes', async () => {
    const invite = await addInvite('open', { uses: 300 });
    const results = [];
    const owners = [];
    for (let at = 0; at < 300; at++) {
      for (let reads = 0; reads < 8; reads++) results.push(await passes(federation));
      const key = keyOf(`member ${String(at)}`);
      results.push(await passes(stage, [prove({ kind: 'owner', key }, stage), prove(invite, stage)]));
      const owner = await addOwner(key);
      results.push(await passes(commit, [prove(owner, commit)]));
      owners.push(owner);
    }
    for (let minute = 0; minute < 10; minute++, now += MINUTE)
      for (const owner of owners) results.push(await passes(checkUp, [prove(owner, checkUp)]));
    expect(results.filter((isServed) => !isServed)).toEqual([]);
  });

  it('bounds a stranger, whatever keys he makes up', async () => {
    let made = 0;
    const send = () => passes(carry, [prove({ kind: 'owner', key: keyOf(String(made++)) }, carry)]);
    expect(await countUntilRefused(send)).toBe(60);
    now += MINUTE / 4;
    expect(await countUntilRefused(send)).toBe(30);
  });

  it.each([
    ['a slip', {}, 1],
    ['a slip that is used and expired', { used: 1, expiresAt: 1 }, 1],
    ['an invite for 100', { uses: 100 }, 3],
    ['an expired invite for 100', { uses: 100, expiresAt: 1 }, 1],
    ['a revoked invite', { revokedAt: 1 }, 0],
  ])('bounds the holder of %s', async (_, change, shares) => {
    const invite = await addInvite('one', change);
    expect(await countFor(invite)).toBe(60 + 240 * shares);
    now += MINUTE / 4;
    expect(await countFor(invite)).toBe(30 + 3 * shares);
  });

  it('charges a key nothing for replayed, forged or relayed proofs, nor for its use at another address', async () => {
    const owner = await addOwner(keyOf('ada'));
    flood();
    const captured = prove(owner, carry);
    expect(await countUntilRefused(() => passes(carry, [captured]))).toBe(1);
    const forged = prove({ kind: 'owner', key: keyOf('eve') }, carry).replace(
      /\.[^.]+/,
      `.${publicKeyText(owner.key)}`,
    );
    for (const proof of [forged, prove(owner, carry, 2), prove(owner, checkUp)])
      expect(await passes(carry, [proof])).toBe(false);
    expect(await countFor(owner, '198.51.100.1')).toBe(60 + 240);
    expect(await countFor(owner)).toBe(240 - 1);
  });

  it('bounds all keys of open enrolment together, but not an invited owner with them', async () => {
    flood();
    const counts = [];
    for (const name of ['a', 'b', 'c', 'd']) counts.push(await countFor(await addOwner(keyOf(name), null)));
    expect([...counts, await countFor(await addOwner(keyOf('ada')))]).toEqual([240, 240, 120, 0, 240]);
  });

  it('gives a claim an allowance until it expires, which strangers’ claims cannot touch once it is approved', async () => {
    const { claim, session } = await node.openClaim();
    const sender = { kind: 'claim', key: session.signing, claimId: claim.id } as const;
    const isServed = (each: SenderKey = sender) => passes(carry, [prove(each, carry)]);
    flood();
    expect([await isServed(), await isServed({ ...sender, key: keyOf('eve') })]).toEqual([true, false]);
    for (let left = 599; left > 0; left--) node.get(RateLimitService).take('self-made', HALL);
    expect(await isServed()).toBe(false);
    await node.approve(claim.id);
    expect(await isServed()).toBe(true);
    node.clock.time += 400 * 86_400_000;
    expect(await isServed()).toBe(false);
  });

  it('accepts a veto and serves a pause link during a flood from her own address', async () => {
    const { backupId } = (await node.enrol()).manifest.body.header;
    const { claim } = await node.openClaim();
    const send = await listen();
    flood();
    const body = { statements: [node.signAsOwner('ada', 'veto', { claimId: claim.id, backupId })] };
    expect((await send('POST', carry.path, body)).body).toMatchObject({ status: 429, challenge: node.clock.now() });
    const proof = prove({ kind: 'owner', key: keyOf('ada') }, carry);
    expect((await send('POST', `${carry.path}?sender=${proof}`, body)).body.results).toMatchObject([
      { accepted: true },
    ]);

    const token = new URL(node.get(PauseLinkService).urlOf(claim.id, 'ada', 'en')).hash;
    const askWith = async (given: string) =>
      (await send('POST', PAUSE_STATUS_PATH, { token }, { authorization: `${PAUSE_SCHEME} ${btoa(given)}` })).status;
    expect((await send('GET', PAUSE_PAGE_PATH)).status).toBe(200);
    expect([await askWith(token), await askWith(token.replace('.', '.x'))]).toEqual([200, 429]);
  });

  it('opens her claim by a slip or an admission code when strangers have used up the address’s', async () => {
    const send = await listen();
    flood();
    const open = async (sender: SenderKey | null, admissionCode?: string) => {
      node.clock.time += 1;
      const { claim, parcels } = await node.buildClaim();
      const path = `${openClaim.path}?sender=${sender === null ? '' : prove(sender, openClaim)}`;
      return (await send('POST', path, { claim: claim.text, parcels, admissionCode })).status;
    };
    const slip = await addInvite('slip', { used: 1, expiresAt: 1 });
    // Another holder of the token, elsewhere.
    const sender = { kind: 'invite', id: 'slip', isProven: () => true } as const;
    const elsewhere = () => node.get(IntakeLimitService).admit(undefined, '198.51.100.1', sender);
    for (let times = 0; times < 20 + 10; times++) await elsewhere();
    await expect(elsewhere()).rejects.toMatchObject({ code: 'RATE_LIMITED' });
    const statuses = [];
    for (let times = 0; times < 11; times++) statuses.push(await open(slip));
    expect(statuses).toEqual([...Array<number>(10).fill(201), 429]);
    expect([await open(null), await open(await addOwner(keyOf('eve')))]).toEqual([429, 429]);

    const { code } = await node.admission.createCode(OPERATOR);
    const holder = { kind: 'code', key: admissionKeyOf(admissionDigestOf(code)) } as const;
    expect([await open(holder, code), await passes(carry, [prove(holder, carry)])]).toEqual([201, false]);
  });
});
