// The devices of a release's fixtures that hold what a recovery or a dropped renewal leaves behind.
import { strictEqual } from 'node:assert';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { PortalUser } from './freeze-portal.js';
import { claimApproved, enrolOwner, ownerNamed, type Stage, stateOf } from './freeze-stage.js';
import { WALLETS } from './freeze-wallets.js';
import type { DeviceName, FrozenDevice, FrozenOwner } from './release-set.js';

const STATEMENTS = '/v1/statements';

/** Leaves each device in the CLI's and in the portal's storage. */
export async function interruptDevices(stage: Stage, invite: string): Promise<Record<DeviceName, FrozenDevice>> {
  const { cli, browser, devices, save } = stage;
  const frozen = {
    recovered: await loseDevice(stage, invite, 'recovered', 'Almeida'),
    'taken-over': await loseDevice(stage, invite, 'taken-over', 'Brandt'),
    'taking-over': await loseDevice(stage, invite, 'taking-over', 'Castell'),
    'dropped-renewal': await dropRenewal(stage, invite),
  };
  await cli.recover(join(devices, 'recovered'), frozen.recovered.memorable);

  const install = { memorable: frozen['taken-over'].memorable, afterwards: 'install' };
  const taken = await cli.callLibrary(join(devices, 'taken-over'), 'recover', install);
  strictEqual(taken.ownership?.status, 'installed', JSON.stringify(taken));

  const { memorable } = frozen['taking-over'];
  const fault = { path: STATEMENTS, lost: 'response' } as const;
  const taking = await cli.callLibrary(join(devices, 'taking-over'), 'recover', { memorable }, fault);
  strictEqual(taking.ownership?.status, 'unchanged', JSON.stringify(taking));

  for (const name of Object.keys(frozen)) {
    const user = await PortalUser.open(browser, stage.home);
    await user.goOffline();
    await user.importState(readFileSync(join(devices, name, 'state.json')));
    save(`browser/${name}.json`, await user.close());
  }
  return frozen;
}

/** Enrols on a device that is not kept. The new device has an approved claim, and has guessed wrong once. */
async function loseDevice(
  stage: Stage,
  invite: string,
  name: DeviceName,
  surname: string,
): Promise<FrozenDevice & FrozenOwner> {
  const { cli } = stage;
  const owner = { ...ownerNamed(surname), contact: `ask for ${surname} at the harbour` };
  await enrolOwner(cli, invite, owner, ['--state', cli.newPath()], '--contact', owner.contact);
  const state = stateOf(stage, name);
  await claimApproved(stage, invite, owner, state);
  const guess = ['--memorable-file', cli.file('a wrong guess'), '--out', cli.newPath()];
  strictEqual((await cli.attempt('claim', 'recover', ...guess, ...state)).guessesLeft, 9);
  return owner;
}

/** The device drops a renewal with policy 3, and fails to sign the standing policy 2 again. */
async function dropRenewal(stage: Stage, invite: string): Promise<FrozenDevice> {
  const { cli, devices } = stage;
  const state = join(devices, 'dropped-renewal');
  const { identity, memorable } = ownerNamed('Dunmore');
  const { wallet } = WALLETS.restoring;
  const first = { wallet: { ...wallet, invites: [] }, invite, identity, memorable };
  const contact = 'ask for Dunmore at the mill';
  const { backupId } = await cli.callLibrary(state, 'protectWallet', first);
  const plan = cli.file({ owner: { contact } });
  await cli.run('policy', 'set', '--policy-file', plan, '--state', state);
  const update = await cli.callLibrary(
    state,
    'protectWallet',
    { wallet, memorable },
    { path: '/v1/enrolments/stage', lost: 'response' },
  );
  strictEqual(update.code, 'TOO_FEW_GUARDIANS', JSON.stringify(update));
  strictEqual(
    await cli.callLibrary(state, 'dropEnrolment', backupId, { path: '/v1/owner/check-up', lost: 'request' }),
    null,
  );
  return { contact };
}
