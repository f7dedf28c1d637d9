// @tier ci
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { encodeBase64url } from '@wardkeep/crypto/internal';
import { inviteKeyOf, parseInvite } from '@wardkeep/protocol/internal';
import { Database } from '../../../platform/database/index.js';
import { findRow } from '../../../testing/tables.js';
import {
  eventually,
  type FederationNode,
  startFederationWithHome,
  type NodeFederation,
} from '../../../testing/test-federation.js';

let federation: NodeFederation;
let first: FederationNode;
let second: FederationNode;

beforeAll(async () => {
  federation = await startFederationWithHome(3);
  [first, second] = federation.nodes as [FederationNode, FederationNode];
});
afterAll(() => federation.stop());

const statusOn = async (node: FederationNode, inviteId: string): Promise<string | undefined> =>
  (await node.admin('GET', '/invites')).invites.find((each: { inviteId: string }) => each.inviteId === inviteId)
    ?.status;
const revoke = (node: FederationNode, inviteId: string) =>
  node.call('console', 'POST', `/admin/v1/invites/${inviteId}/revoke`);

describe('when an invite is created', () => {
  it('names the federation and all guardians in its code, and keeps only the public key of its token', async () => {
    const made = await first.admin('POST', '/invites', { uses: 3, expiresInSeconds: 3600, quotaBytes: 2 ** 25 });
    const invite = parseInvite(made.code);
    const { config } = await first.admin('GET', '/federation');
    expect(encodeBase64url(invite.federationId)).toBe(config.federationId);
    expect(encodeBase64url(invite.configHash)).toBe(config.configId);
    expect(invite.guardianUrls).toEqual(federation.nodes.map(({ port }) => `http://127.0.0.1:${port}`));
    expect(invite).toMatchObject({ epoch: 1, federationName: 'Test', expiresAt: Math.floor(made.expiresAt / 1000) });
    const row = await findRow(first.get(Database), 'invites', { invite_id: made.inviteId });
    expect(row?.token_key).toBe(encodeBase64url(inviteKeyOf(invite.enrolmentToken!).publicKey));
    expect(JSON.stringify(await first.admin('GET', '/log'))).not.toContain(encodeBase64url(invite.enrolmentToken!));
  });

  it('keeps the label on this node, out of the code and the statement', async () => {
    const label = 'for Anna Petrovna';
    const { inviteId, code } = await first.admin('POST', '/invites', { label });
    const labelOn = async (node: FederationNode) =>
      (await node.admin('GET', '/invites')).invites.find((each: { inviteId: string }) => each.inviteId === inviteId)
        ?.label;
    expect(await labelOn(first)).toBe(label);
    await eventually(async () => (await labelOn(second)) === null);
    expect(JSON.stringify(parseInvite(code))).not.toContain(label);
    expect(JSON.stringify(await first.admin('GET', '/log'))).not.toContain(label);
  });

  it('rejects out-of-range numbers, and an empty, multi-line or overlong label', async () => {
    const labels = ['', 'for\nAnna', 'a'.repeat(81)].map((label) => ({ label }));
    for (const body of [{ uses: 0 }, { expiresInSeconds: 1 }, { quotaBytes: 1 }, ...labels]) {
      const answer = await first.call('console', 'POST', '/admin/v1/invites', { body });
      expect(answer.body.code).toBe('BODY_INVALID');
    }
  });
});

describe('when an invite’s quota is below the payload limit', () => {
  it('throws INVITE_QUOTA_SMALL with the minimum, and accepts that minimum', async () => {
    const { payloadBytes } = (await first.admin('GET', '/federation')).config.policies;
    const make = (quotaBytes: number) => first.call('console', 'POST', '/admin/v1/invites', { body: { quotaBytes } });
    const refused = await make(payloadBytes - 1);
    expect([refused.status, refused.body.code]).toEqual([422, 'INVITE_QUOTA_SMALL']);
    expect(refused.body.detail).toContain(`at least ${String(payloadBytes)} bytes`);
    expect((await make(payloadBytes)).status).toBe(201);
  });
});

describe('when invites are listed', () => {
  it('pages through all invites within the requested limit', async () => {
    for (let made = 0; made < 3; made++) await first.admin('POST', '/invites', {});
    const { invites: all } = await first.admin('GET', '/invites');
    const paged: unknown[] = [];
    for (let after = ''; ;) {
      const { invites: page } = await first.admin('GET', `/invites?limit=2${after}`);
      expect(page.length).toBeLessThanOrEqual(2);
      paged.push(...page);
      const last = page.at(-1);
      if (last === undefined) break;
      after = `&before=${String(last.createdAt)}&beforeId=${last.inviteId}`;
    }
    expect(paged.length).toBeGreaterThanOrEqual(3);
    expect(paged).toEqual(all);
  });

  it('throws PARAMETER_INVALID for an out-of-range limit or an unknown parameter', async () => {
    for (const query of ['limit=501', 'limit=0', 'page=2']) {
      const answer = await first.call('console', 'GET', `/admin/v1/invites?${query}`);
      expect(answer.body.code).toBe('PARAMETER_INVALID');
    }
  });
});

describe('when an invite is revoked', () => {
  it('revokes it on all nodes, also if another guardian issued it', async () => {
    const { inviteId } = await first.admin('POST', '/invites', {});
    await eventually(async () => (await statusOn(second, inviteId)) === 'open');
    expect((await revoke(second, inviteId)).body.status).toBe('revoked');
    for (const node of federation.nodes) await eventually(async () => (await statusOn(node, inviteId)) === 'revoked');
    const again = await revoke(first, inviteId);
    expect([again.status, again.body.code]).toEqual([409, 'INVITE_CLOSED']);
  });

  it('throws INVITE_NOT_FOUND for an unknown invite', async () => {
    expect((await revoke(first, encodeBase64url(new Uint8Array(16)))).body.code).toBe('INVITE_NOT_FOUND');
  });
});
