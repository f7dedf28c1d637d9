// @tier ci
import { afterEach, beforeEach, describe, expect, it } from '@jest/globals';
import { blind, encodeBase64url, systemRng, utf8, type Blinded } from '@wardkeep/crypto/internal';
import type { BuiltClaim, SealedBackup } from '@wardkeep/protocol/internal';
import { codeOf, DELAY, EPOCHS, keyOf, textOf } from '../../../testing/claimants.fixture.js';
import { startClaimed, type RecoveryNode } from '../../../testing/claims-node.fixture.js';
import { describeOnBothEngines, epochsOn } from '../../../testing/databases.js';
import { insertRow, listRows } from '../../../testing/tables.js';
import { guessesOf, otherAlpha } from './guesses.fixture.js';

const LIMIT = 10;
const NONCE = encodeBase64url(new Uint8Array(32));

describeOnBothEngines('when a backup has several versions', (databases) => {
  describe.each(epochsOn(databases, EPOCHS))('in %s', (_, build) => {
    let node: RecoveryNode;
    let built: BuiltClaim;
    let sealed: SealedBackup;
    let newer: SealedBackup;
    let guess: Blinded;
    beforeEach(async () => {
      ({ node, sealed, built } = await startClaimed(await databases.open(), build));
      guess = blind(utf8('x'), systemRng);
    });
    afterEach(() => node.stop());

    const { attempt, ask, evaluate, ticketsOf } = guessesOf(() => ({ node, sealed, built, guess }));
    const attemptOn = (version: SealedBackup, number: number, alpha = otherAlpha()) =>
      attempt(number, alpha, { manifestId: version.manifest.id });
    const replace = async () => {
      newer = await node.enrol('ada', undefined, { backupVersion: 2, number: 2 });
    };
    const restoreByOverride = () => {
      const { backupId } = sealed.manifest.body.header;
      const row = { backup_id: backupId, owner_key: textOf(keyOf('ada')), effective_at: node.clock.now() };
      return node.db.write((tx) => insertRow(tx, 'owner_key_overrides', row));
    };
    const counted = async () => {
      const rows = await listRows(node.db, 'attempts', {}, { shape: { last: 'integer' } });
      return rows.reduce((sum, { last }) => sum + last, 0);
    };

    it('enforces one guess limit on 50 parallel requests over two versions and two claims', async () => {
      await replace();
      await node.approve(built.claim.id);
      const first = built;
      const second = await node.openClaim();
      await node.approve(second.claim.id);
      await restoreByOverride();
      const requests = Array.from({ length: 50 }, (_each, at) => {
        const { claim } = at % 3 === 0 ? first : second;
        const fields = { ...attemptOn(at % 2 === 0 ? sealed : newer, 1 + Math.floor(at / 8)), claimId: claim.id };
        return node.signAsClaimant(at % 3 === 0 ? first : second, 'attempt-request', fields);
      });
      const codes = await Promise.all(requests.map((text) => codeOf(() => node.tickets.issue(text))));
      expect(new Set(codes)).toEqual(new Set(['ok', 'ATTEMPT_TAKEN', 'PATH_LOCKED']));
      expect(codes.filter((code) => code === 'ok').length).toBeLessThanOrEqual(LIMIT);
      expect(await counted()).toBe(LIMIT);
      for (const version of [sealed, newer]) {
        for (const number of [LIMIT - 3, LIMIT, LIMIT + 1]) {
          expect(await codeOf(() => ask(attemptOn(version, number)))).toMatch(/^(PATH_LOCKED|ATTEMPT_TAKEN)$/);
        }
      }
      expect(await counted()).toBe(LIMIT);
    });

    it('evaluates no guess that the other version has used up, even with a quorum of tickets', async () => {
      await replace();
      await node.approve(built.claim.id);
      await restoreByOverride();
      await ask(attemptOn(sealed, 6));
      const beyond = attemptOn(newer, 5, guess.alpha);
      expect(await codeOf(() => evaluate(beyond, ticketsOf(beyond)))).toBe('PATH_LOCKED');
      const last = attemptOn(newer, 4, guess.alpha);
      expect(await codeOf(() => evaluate(last, ticketsOf(last)))).toBe('ok');
      expect(await codeOf(() => ask(attemptOn(sealed, 7)))).toBe('PATH_LOCKED');
      expect(await counted()).toBe(LIMIT);
    });

    it('evaluates nothing when the other version uses the guesses up meanwhile', async () => {
      await replace();
      await node.approve(built.claim.id);
      await restoreByOverride();
      const last = attemptOn(newer, LIMIT, guess.alpha);
      node.meanwhile(() => ask(attemptOn(sealed, 1)));
      expect(await codeOf(() => evaluate(last, ticketsOf(last)))).toBe('PATH_LOCKED');
      expect(await node.count('statements', "type = 'evaluation'")).toBe(0);
    });

    it('shows claimants and operators the guesses left on each version', async () => {
      await replace();
      await node.approve(built.claim.id);
      await restoreByOverride();
      await ask(attemptOn(sealed, 6));
      const query = node.signAsClaimant(built, 'claim-query', { claimId: built.claim.id, nonce: NONCE });
      const shown = (await node.queries.query(query)).backups;
      expect(shown.map(({ lastAttempt, limit }) => [lastAttempt, limit]).sort()).toEqual(
        [
          [0, 4],
          [6, LIMIT],
        ].sort(),
      );
      const { backups } = await node.cases.get(built.claim.id);
      expect(backups.map(({ guesses }) => guesses)).toEqual(Array(2).fill({ spent: 6, limit: LIMIT, left: 4 }));
    });

    it('marks a version as superseded for operators, until an override restores it', async () => {
      const marked = async () => {
        const { backups } = await node.cases.get(built.claim.id);
        return new Map(backups.map(({ backupVersion, isSuperseded }) => [backupVersion, isSuperseded]));
      };
      expect(await marked()).toEqual(new Map([[1, false]]));
      await replace();
      expect(await marked()).toEqual(
        new Map([
          [1, true],
          [2, false],
        ]),
      );
      await restoreByOverride();
      expect([...(await marked()).values()]).toEqual([false, false]);
    });

    it('resets the count for a new version, and adds the old one’s guesses once it is restored', async () => {
      await node.approve(built.claim.id);
      await ask(attemptOn(sealed, LIMIT));
      await replace();
      expect(await codeOf(() => ask(attemptOn(newer, 1)))).toBe('DELAY_NOT_OVER');
      node.clock.time += DELAY;
      expect(await codeOf(() => ask(attemptOn(newer, 1)))).toBe('ok');
      await restoreByOverride();
      expect(await codeOf(() => ask(attemptOn(newer, 2)))).toBe('PATH_LOCKED');
    });

    it('does not count correct guesses on the other version', async () => {
      await replace();
      await node.approve(built.claim.id);
      await restoreByOverride();
      await ask(attemptOn(sealed, 1));
      await node.db.write((tx) =>
        insertRow(tx, 'attempt_successes', { manifest_id: sealed.manifest.id, path: 'recovery', attempt: 1 }),
      );
      expect(await codeOf(() => ask(attemptOn(newer, LIMIT + 1)))).toBe('PATH_LOCKED');
      expect(await codeOf(() => ask(attemptOn(newer, LIMIT)))).toBe('ok');
    });
  });
});
