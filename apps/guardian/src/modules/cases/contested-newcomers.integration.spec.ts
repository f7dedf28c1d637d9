// @tier full
import { afterAll, expect, it } from '@jest/globals';
import type { CaseView } from '@wardkeep/operator';
import { signStatement } from '@wardkeep/protocol/internal';
import { eventually } from '../../testing/test-federation.js';
import { Lifetime } from '../reshare/lifetime.fixture.js';
import { type Claim, Owner, willFor } from '../reshare/owners.fixture.js';
import { StatementService } from '../statements/statement.service.js';

const life = new Lifetime();
afterAll(() => life.stop());

const pathOf = ({ built }: Claim): string => `/cases/${built.claim.id}`;

async function withdraw(claim: Claim): Promise<void> {
  const { id: claimId, body } = claim.built.claim;
  const { federationId, epoch, signer } = body;
  const fields = { type: 'withdraw', version: 1, federationId, epoch, signer, claimId, issuedAt: life.clock.now() };
  const { text } = signStatement(fields as never, claim.built.session.signing);
  await life.first.get(StatementService).accept({ text }, 'client');
  for (const node of life.guardians)
    await eventually(async () => (await node.admin('GET', pathOf(claim))).status === 'withdrawn');
}

it('shows newcomers the contested claims that ended before they joined, and a veto even after the erasure', async () => {
  await life.found();
  const owner = await new Owner(life, 'Ada').enrol(willFor('heir', 30));
  const erased = await owner.claim();
  await owner.veto(erased);
  await withdraw(erased);
  await life.pass(100);
  expect((await life.first.admin('GET', pathOf(erased))).identity).toBeNull();
  const paused = await owner.claim('heir');
  await life.first.admin('POST', `${pathOf(paused)}/pause`, {});
  await withdraw(paused);
  const rejected = await owner.claim();
  await life.first.admin('POST', `${pathOf(rejected)}/vote`, { decision: 'reject', documents: [] });
  await withdraw(rejected);
  await life.replace();
  const next = await owner.claim();
  for (const node of life.guardians) {
    const { contestedClaims } = await node.admin<CaseView>('GET', pathOf(next));
    expect(contestedClaims?.map(({ claimId, acts }) => [claimId, acts[0]?.kind])).toEqual([
      [erased.built.claim.id, 'veto'],
      [paused.built.claim.id, 'operator'],
      [rejected.built.claim.id, 'rejection'],
    ]);
  }
});
