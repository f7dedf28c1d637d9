// Information leaks: what an attacker can learn from responses.
import { expect, it } from '@jest/globals';
import { checkUp, claimStatus } from '@wardkeep/client/internal';
import { decodeBase64url, generateSigningKeyPair, systemRng } from '@wardkeep/crypto/internal';
import { LIMITS, lookupId, normalizeIdentity, type IdentityInput, type LookupId } from '@wardkeep/protocol/internal';
import { connect } from 'node:net';
import { approve, claimAs, enrolPerson, joinedDevice, newIdentity, untilApproved } from '../support/claims/index.js';
import { sendRaw } from '../support/enrolling/index.js';
import { callConsole, collectCards } from '../harness/index.js';
import { kill, runGuardian, startGuardian } from '../support/interrupted/guardian-command.js';
import { CORRUPT, HONEST, type FederationUnderAttack } from './federation-under-attack.js';
import { copyOf, sealAs, stageOn } from './planted-backup.js';

/** @param siege - the federation, once it is there */
export function probingAttacks(siege: () => FederationUnderAttack): void {
  const lookupOf = (identity: IdentityInput): Promise<LookupId> => {
    const { canonical } = normalizeIdentity(identity, Date.now());
    return lookupId(canonical, decodeBase64url(siege().config.federationId));
  };

  it('does not reveal an enrolled identity through the per-identity backup limit', async () => {
    const { federation } = siege();
    const { identity } = await enrolPerson(federation);
    const key = generateSigningKeyPair(systemRng);
    const planted = await sealAs(await joinedDevice(federation), { key, lookupId: await lookupOf(identity) });
    const codes = [await stageOn(siege(), CORRUPT, planted)];
    await siege().during(async () => {
      while (codes.length <= LIMITS.backupsPerIdentity) {
        codes.push(await stageOn(siege(), CORRUPT, await copyOf(siege(), planted, key)));
      }
    });
    expect(codes).toEqual([...Array<string>(LIMITS.backupsPerIdentity).fill('ok'), 'BACKUPS_TOO_MANY']);
  });

  it('hides a claim from the owner of a planted backup until a guardian approves it', async () => {
    const { federation } = siege();
    const { identity } = await enrolPerson(federation);
    const planter = await enrolPerson(federation, { identity, memorable: 'planted' });
    const claim = await claimAs(federation, identity);
    await untilApproved(federation, claim, HONEST, 0);
    await siege().during(async () => {
      expect((await checkUp(planter.device)).claims).toEqual([]);
      await approve(federation, 1, claim.claimId, identity);
      await untilApproved(federation, claim, HONEST, 1);
      expect((await checkUp(planter.device)).claims).toMatchObject([{ claimId: claim.claimId }]);
    });
  });

  it('does not reveal whether a backup exists to a claimant without a quorum', async () => {
    const { federation } = siege();
    const { identity } = await enrolPerson(federation);
    const tellingOf = async (claimed: IdentityInput): Promise<unknown[]> => {
      const claim = await claimAs(federation, claimed);
      const told: unknown[] = [];
      for (const approvals of [0, 1]) {
        if (approvals > 0) await approve(federation, 1, claim.claimId, claimed);
        await untilApproved(federation, claim, HONEST, approvals);
        const { status, approvals: by, backups, delayEndsAt } = await claimStatus(claim.device);
        told.push({ status, by, backups, delayEndsAt });
      }
      return told;
    };
    await siege().during(async () => {
      const told = await tellingOf(identity);
      expect(told).toEqual([
        { status: 'open', by: [], backups: [], delayEndsAt: null },
        { status: 'open', by: [1], backups: [], delayEndsAt: null },
      ]);
      expect(await tellingOf(newIdentity())).toEqual(told);
    });
  });

  it('locks existing and unknown usernames alike', async () => {
    const node = siege().federation.at(2);
    const password = 'correct horse battery staple';
    await node.post('/admin/v1/operators', { name: 'olga', role: 'admin', password });
    const guess = async (name: string): Promise<unknown[]> => {
      const codes: unknown[] = [];
      for (let many = 0; many < 7; many += 1) {
        const content = JSON.stringify({ name, password: 'wrong horse battery' });
        codes.push((await sendRaw(`${node.adminUrl}/admin/v1/login`, { content })).code);
      }
      return codes;
    };
    await siege().during(async () => {
      const known = await guess('olga');
      expect(known).toEqual([...Array<string>(5).fill('LOGIN_REFUSED'), 'LOGIN_LOCKED', 'LOGIN_LOCKED']);
      expect(await guess('nobody')).toEqual(known);
    });
  });

  it('throws HOST_REFUSED for a foreign Host header on the admin listener', async () => {
    const { port } = new URL(siege().federation.at(1).adminUrl);
    const answer = await new Promise<string>((resolve, reject) => {
      let text = '';
      const socket = connect(Number(port), '127.0.0.1', () => {
        socket.write('GET /admin/v1/federation HTTP/1.1\r\nhost: rebound.example\r\nconnection: close\r\n\r\n');
      });
      socket.on('data', (bytes) => (text += bytes.toString('utf8')));
      socket.on('end', () => resolve(text));
      socket.on('error', reject);
    });
    expect(answer).toMatch(/^HTTP\/1\.1 421 /);
    expect(answer).toContain('HOST_REFUSED');
  });

  it('throws ADDRESS_REFUSED when a card points a public node at a loopback address', async () => {
    const { federation } = siege();
    const folder = federation.world.path('abroad');
    const address = ['--url', 'https://guardian.example', '--behind-proxy'];
    await runGuardian(['init', '--dir', folder, '--name', 'Abroad', ...address]);
    const abroad = await startGuardian(folder);
    try {
      const call = (method: string, path: string, body?: unknown) =>
        callConsole(`${folder}/node.sock`, method, `/admin/v1/${path}`, body);
      // These answer on loopback, as a database or a console of the machine would.
      const cards = [(await call('GET', 'card')).card as string, ...(await collectCards(federation.nodes.slice(0, 2)))];
      await call('POST', 'federation/propose', { name: 'Trap', cards, policies: {} });
      const { proposals } = await call('GET', 'federation/proposal?preflight=true');
      const details = (proposals[0].preflight.failures as { detail: string }[]).map(({ detail }) => detail);
      for (const index of [2, 3]) {
        expect(details).toContain(`guardian 1 cannot reach ${String(index)}: ADDRESS_REFUSED`);
      }
    } finally {
      await kill(abroad.child);
    }
  });
}
