// Tests of a release's member list and slips, in a federation that is running.
import { expect, it } from '@jest/globals';
import { membersOf } from '../e2e/support/claims/slips.js';
import type { FrozenFederation } from './frozen-federation.js';
import type { FrozenMembers, FrozenOwner } from './release-set.js';

/** @param getFrozen - A federation whose guardians are all running. */
export function testMembers({ enrolled, invited }: FrozenMembers, getFrozen: () => FrozenFederation): void {
  const enrol = ({ identity, memorable, secrets }: FrozenOwner, state: string, ...more: string[]) => {
    const { cli } = getFrozen();
    const who = ['--identity-file', cli.file(identity), '--memorable-file', cli.file(memorable)];
    return cli.attempt('enrol', ...who, ...cli.secretOptions(secrets), '--state', state, ...more);
  };

  it('lists its members, and who is protected', async () => {
    expect(await membersOf(getFrozen().at(1))).toMatchObject([
      { identity: enrolled.identity, phone: enrolled.phone, slip: { status: 'used' }, isProtected: true },
      { identity: invited.identity, phone: null, slip: { status: 'open' }, isProtected: false },
    ]);
  });

  it("keeps a member's key to her name, and admits another with her printed slip", async () => {
    const frozen = getFrozen();
    const asAnother = await enrol(invited, frozen.path('cli/member'), '--accept-loss');
    expect(asAnother).toMatchObject({ code: 'INVITE_OTHER_NAME' });
    const state = frozen.cli.newPath();
    await frozen.cli.run('join', invited.slip, '--state', state);
    expect(await enrol(invited, state)).toMatchObject({ backupVersion: 1 });
    expect((await membersOf(frozen.at(1)))[1]).toMatchObject({ isProtected: true });
  });
}
