// @tier ci
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import {
  fetchGuardians,
  join,
  joinedGuardians,
  readState,
  restoreWallet,
  withdrawClaim,
  type WalletRestore,
} from '@wardkeep/client/internal';
import { fingerprintOf, otherSpellings } from '@wardkeep/protocol/internal';
import { drop } from '@wardkeep/testing';
import { RunningFederation } from '../harness/index.js';
import { getInstallBlock } from '../packaging/documented-commands.js';
import { approveOn, newIdentity, SharedTime, untilApproved } from '../support/claims/index.js';
import { app, DAY, fails, faulty, memorable, mnemonic, OFFLINE, walletSteps } from '../support/claims/wallets.js';

let federation: RunningFederation;
let time: SharedTime;
beforeAll(async () => {
  federation = await RunningFederation.found({ inProcess: true, guardians: 3 });
  time = new SharedTime(federation);
});
afterAll(() => federation?.close());

const { newDevice, protect } = walletSteps(() => ({ federation, time }));

describe("the guardians' names", () => {
  it('come from an invite or the meta without joining, and after a backup also offline', async () => {
    const [device, invite] = [newDevice(), federation.plainInvite([2])];
    const shown = await fetchGuardians(device, invite);
    const { federationId, config, membership } = await join(newDevice(), invite);
    expect(shown).toEqual({
      federationId,
      name: membership.name,
      fingerprint: fingerprintOf(config.id),
      guardians: config.guardians.map(({ index, name, contact }) => ({ index, name, contact })),
    });
    expect(await fetchGuardians(device, { 'wardkeep:invite': invite })).toEqual(shown);
    expect((await readState(device)).federations).toEqual([]);
    await fails(joinedGuardians(device), 'NOT_JOINED');
    await protect({}, device);
    expect(await joinedGuardians(faulty(device, OFFLINE))).toEqual(shown);
  });

  it('are refused without an invite, and unless guardians confirm that they are current', async () => {
    await fails(fetchGuardians(newDevice(), {}), 'INPUT_INVALID');
    const unconfirmed = faulty(newDevice(), drop('/v1/federation/currency'));
    await fails(fetchGuardians(unconfirmed, federation.plainInvite()), 'TOO_FEW_GUARDIANS');
  });
});

it("the Fedimint guide's code restores a wallet whose owner now types her name differently", async () => {
  const code = getInstallBlock('docs/guides/fedimint.md', 'otherSpellings(').replace(/^import .*|^export /gm, '');
  const restoreEachSpelling = new Function('restoreWallet', 'otherSpellings', `return (${code})`)(
    restoreWallet,
    otherSpellings,
  );
  const enrolled = { ...newIdentity(), givenNames: 'Md. Jamal' };
  const identity = { ...enrolled, givenNames: 'Md.Jamal' };
  await protect({ identity: enrolled });

  const [device, request] = [newDevice(), { app, invite: federation.plainInvite(), identity, memorable }];
  const steps: WalletRestore[] = await restoreEachSpelling(device, request);
  expect(steps).toMatchObject([{ status: 'waiting' }, { status: 'waiting' }]);
  for (const [at, step] of steps.entries()) {
    await approveOn(federation.nodes.slice(0, 2), step, [identity, enrolled][at]!);
    await untilApproved(federation, step, [1, 2, 3], 2);
  }
  await time.pass(DAY);
  expect(await restoreEachSpelling(device, request)).toMatchObject([
    { claimId: steps[0]!.claimId, status: 'stopped', reason: 'not-found' },
    { claimId: steps[1]!.claimId, status: 'restored', wallets: [{ mnemonic }] },
  ]);
  await withdrawClaim(device, steps[0]!.claimId);
  expect((await readState(device)).claims).toMatchObject([{ claimId: steps[1]!.claimId }]);
});
