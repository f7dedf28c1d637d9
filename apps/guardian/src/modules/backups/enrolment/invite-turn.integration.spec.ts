// @tier ci
import { afterEach, beforeEach, expect, it } from '@jest/globals';
import { inviteKeyOf, publicKeyText, signInviteUse } from '@wardkeep/protocol/internal';
import { describeOnBothEngines } from '../../../testing/databases.js';
import { insertRow } from '../../../testing/tables.js';
import { buildNode, type EnrolmentNode } from './enrolment-node.fixture.js';
import { EPOCHS, keyOf, NOW, sealFor, stageOf } from './enrolment.fixture.js';
import { InviteTurnService } from './invite-turn.service.js';

const TOKEN = new Uint8Array(16).fill(7);
const MINUTE = 60_000;
const tokenKey = () => publicKeyText(inviteKeyOf(TOKEN));

describeOnBothEngines('when devices ask for turns at an invite with two uses', (databases) => {
  let node: EnrolmentNode;
  beforeEach(async () => {
    node = await buildNode(await databases.open(), EPOCHS[0]![1]({ openEnrolment: false }));
    const invite = { invite_id: 'invite', token_key: tokenKey(), issuer_index: 1, uses: 2, quota_bytes: 10_000 };
    await node.db.write((tx) => insertRow(tx, 'invites', { ...invite, created_at: NOW, expires_at: 2 * NOW }));
  });
  afterEach(() => node.stop());

  const codeOf = (error: unknown): string => (error as { code: string }).code;
  const look = () => node.get(InviteTurnService).check({ tokenKey: tokenKey() }).catch(codeOf);
  function ask(name: string, { isLeaving = false, token = TOKEN } = {}): Promise<string> {
    const ownerKey = publicKeyText(keyOf(name));
    const { tokenSignature } = signInviteUse(token, node.federation.membership.federationId, ownerKey);
    const request = { tokenKey: tokenKey(), turn: { ownerKey, tokenSignature, isLeaving } };
    return node.get(InviteTurnService).check(request).catch(codeOf);
  }
  const stage = async (name: string) => node.staging.stage(stageOf(await sealFor(node.federation, name), TOKEN));

  it('gives two turns, which take no use, and passes on one that is given back', async () => {
    const answers = await Promise.all(['ada', 'bo', 'cy'].map((name) => ask(name)));
    expect(answers.toSorted()).toEqual(['open', 'open', 'wait']);
    expect([await look(), await node.count('invites', 'used = 0')]).toEqual(['open', 1]);
    for (const name of ['ada', 'bo', 'cy']) await ask(name, { isLeaving: true });
    expect([await ask('cy'), await ask('cy'), await ask('di'), await ask('ada')]).toEqual([
      'open',
      'open',
      'open',
      'wait',
    ]);
  });

  it('counts a device once when it goes on to stage', async () => {
    await ask('ada');
    await stage('ada');
    expect([await ask('bo'), await ask('cy'), await ask('ada')]).toEqual(['open', 'wait', 'open']);
  });

  it('says INVITE_HELD once the commits of those who staged are overdue', async () => {
    for (const name of ['ada', 'bo']) await stage(name);
    expect(await ask('cy')).toBe('wait');
    node.clock.time += MINUTE;
    expect([await ask('cy'), await look()]).toEqual(['INVITE_HELD', 'INVITE_HELD']);
  });

  /** Peers that have committed nothing until they have been asked this often. */
  function commitAfter(asks: number): void {
    const asked = new Map<number, number>();
    node.peers.answer = async (index, _, content) => {
      asked.set(index, (asked.get(index) ?? 0) + 1);
      const committed = asked.get(index)! > asks ? (content as { manifestIds: string[] }).manifestIds : [];
      return { committed, intact: committed };
    };
  }

  it('keeps the shares of a version whose commit begins while the peers are asked', async () => {
    for (const name of ['ada', 'bo']) await stage(name);
    node.clock.time += 5 * MINUTE;
    commitAfter(1);
    expect([await ask('cy'), await node.count('backups', "status = 'staged'")]).toEqual(['INVITE_HELD', 2]);
  });

  it('gives twenty uses back, so that their holder cannot fill the disk with dropped versions', async () => {
    commitAfter(Infinity);
    for (let at = 0; at < 2 + 20; at++) {
      await stage(`key ${String(at)}`);
      node.clock.time += 5 * MINUTE;
    }
    expect([await ask('cy'), await look()]).toEqual(['INVITE_USED_UP', 'INVITE_USED_UP']);
  });

  it('drops nothing for a caller without the token, or while a guardian is silent', async () => {
    for (const name of ['ada', 'bo']) await stage(name);
    node.clock.time += 5 * MINUTE;
    expect([await ask('cy', { token: new Uint8Array(16) }), await ask('cy')]).toEqual([
      'SIGNATURE_INVALID',
      'INVITE_HELD',
    ]);
    expect(await node.count('backups', "status = 'staged'")).toBe(2);
  });
});
