// @tier full
/** Owners make new backups while one guardian of four is down. */
import { createReadStream, writeFileSync } from 'node:fs';
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { recoverFromShares } from '@wardkeep/client/emergency';
import {
  canEnrolWithoutSpare,
  checkUp,
  commitRenewal,
  type ClientContext,
  finishEnrolments,
  protectWallet,
  readState,
  recover,
  resumeEnrolment,
} from '@wardkeep/client/internal';
import { drop } from '@wardkeep/testing';
import { useRealArgon2 } from '../../browser/harness/real-argon2.js';
import { runOpener, textsOf } from '../../opener/run-opener.js';
import { describeWith } from '../../support/prerequisites.js';
import {
  claimAs,
  enrolPerson,
  joinedDevice,
  newIdentity,
  type Person,
  textOf,
  untilReleasable,
} from '../support/claims/index.js';
import { COMMIT, fails, faulty, memorable, noticesOf, ONE, secretOf, STAGE } from '../support/claims/wallets.js';
import { RunningFederation, waitFor } from '../harness/index.js';
import { mustSucceed, wardkeep, wardkeepText } from '../support/wardkeep.js';

useRealArgon2();

const TOO_FEW = 'TOO_FEW_GUARDIANS';
let federation: RunningFederation;
let ada: Person;
let wallet: ClientContext;
let renewing: ClientContext;
let recovering: ClientContext;

const healthOf = async (device: ClientContext) => (await checkUp(device)).backups[0]!;
const state = (): string[] => ['--state', federation.world.path('phone')];
function file(name: string, content: string): string[] {
  writeFileSync(federation.world.path(name), content);
  return [`--${name}-file`, federation.world.path(name)];
}
async function countOnHealth(): Promise<number> {
  const { raised, pending } = await federation.at(2).get('/admin/v1/conditions');
  return [...raised, ...pending].find(({ id }) => id === 'no-spare')?.count ?? 0;
}

beforeAll(async () => {
  federation = await RunningFederation.found({ inProcess: true, guardians: 4 });
});
afterAll(() => federation?.close());

it('uses every guardian that responds, even with consent to fewer', async () => {
  const { device } = await enrolPerson(federation, { withoutSpare: true });
  expect((await readState(device)).backups[0]!.receipts).toHaveLength(4);
});

it('offers to go without a guardian that responds but takes no parts', async () => {
  const isFourth = (url: string): boolean => url.startsWith(federation.at(4).url);
  const device = faulty(
    await joinedDevice(federation),
    drop(({ url, path }) => isFourth(url) && path === STAGE),
  );
  await fails(enrolPerson(federation, { device }), TOO_FEW);
  expect(await canEnrolWithoutSpare(device)).toBe(true);
});

describe('while the guardian is down', () => {
  beforeAll(async () => {
    await federation.stopAll([4]);
    ada = await enrolPerson(federation, { withoutSpare: true });
  });

  it('tells the owner and the guardians that there is no spare', async () => {
    expect(await healthOf(ada.device)).toMatchObject({ healthy: 3, isRecoverable: true, hasNoSpare: true });
    expect(await waitFor('the condition', async () => (await countOnHealth()) || undefined)).toBe(1);
  });

  it('signs no commit without consent or below q, and needs no second consent once it is signed', async () => {
    const device = await joinedDevice(federation);
    await fails(enrolPerson(federation, { device, minReceipts: 'fewest' }), TOO_FEW);
    await fails(resumeEnrolment(device, undefined, { withoutSpare: true, minReceipts: 4 }), TOO_FEW);
    expect(await finishEnrolments(device)).toMatchObject([{ status: 'waiting' }]);
    const twoDown = faulty(device, drop(federation.at(3).url));
    expect([await canEnrolWithoutSpare(device), await canEnrolWithoutSpare(twoDown)]).toEqual([true, false]);
    await fails(resumeEnrolment(twoDown, undefined, { withoutSpare: true }), TOO_FEW);
    expect((await readState(device)).enrolments).toMatchObject([{ commit: null }]);

    const cutOff = faulty(
      device,
      drop(({ path }) => path === COMMIT),
    );
    await fails(resumeEnrolment(cutOff, undefined, { withoutSpare: true }), TOO_FEW);
    expect(await resumeEnrolment(device)).toMatchObject({ holders: [1, 2, 3], missing: [4], hasNoSpare: true });
  });

  it('lets a renewal wait, even with consent', async () => {
    const { device, backupId, identity } = await enrolPerson(federation, { withoutSpare: true });
    const secrets = [secretOf('note', 'note', 'another')];
    await fails(commitRenewal(device, { backupId, identity, memorable, secrets, withoutSpare: true }), TOO_FEW);
    expect(await healthOf(device)).toMatchObject({ backupVersion: 1, hasNoSpare: true });
    renewing = device;
  });

  it('recovers the backup on a new device', async () => {
    const person = await enrolPerson(federation, { withoutSpare: true });
    const claim = await claimAs(federation, person.identity, { approvedBy: [1, 2, 3] });
    await untilReleasable(claim);
    expect(textOf((await recover(claim.device, { memorable })).secrets)).toBe(person.seed);
    recovering = claim.device;
  });

  it('finishes a wallet’s backup after consent, without its words, and gives a notice', async () => {
    wallet = federation.device();
    await fails(
      protectWallet(wallet, { wallet: ONE, invite: federation.plainInvite(), identity: newIdentity(), memorable }),
      TOO_FEW,
    );
    expect(await protectWallet(wallet, { wallet: ONE, withoutSpare: true })).toMatchObject({
      status: 'enrolled',
      hasNoSpare: true,
    });
    expect(await noticesOf(wallet, ONE)).toMatchObject([{ type: 'no-spare' }, { type: 'unhealthy' }]);
  });

  it('prints a command that finishes the right one of two pending items', async () => {
    await mustSucceed('join', federation.plainInvite(), ...state());
    const enrol = [
      'enrol',
      ...state(),
      ...file('identity', JSON.stringify(newIdentity())),
      ...file('secret', 'a note'),
    ];
    for (const wrong of [
      ['--without-spare', '--min-receipts', '4'],
      ['--backup', 'x'],
    ])
      expect((await wardkeep([...enrol, ...wrong])).json).toMatchObject({
        code: 'USAGE',
        message: expect.stringContaining(wrong[0]!),
      });
    await wardkeep([...enrol, ...file('memorable', memorable)]);
    const { stderr } = await wardkeepText([
      ...enrol,
      '--label',
      'will',
      '--path',
      'inheritance',
      ...file('phrase', 'a red kite over the seven hills of Rome'),
    ]);
    const advised = /wardkeep (enrol --resume --without-spare \S+)/.exec(stderr)![1]!.split(' ');
    expect((await wardkeepText([...advised, ...state()])).stdout).toContain('NO SPARE');
    expect((await mustSucceed('check-up', ...state())).backups).toMatchObject([{ label: 'will', hasNoSpare: true }]);
    expect((await wardkeepText(['check-up', ...state()])).stdout).toContain('NO SPARE');
  });

  describeWith(['python3'], 'the holders’ share files', () => {
    it('open in the client and in the opener', async () => {
      const files = [1, 2, 3].map((index) => federation.world.path(`${index}.wkshare`));
      for (const [at, out] of files.entries())
        await mustSucceed('guardian', 'backup', '--dir', federation.at(at + 1).folder, '--out', out, '--unencrypted');
      const input = { identity: ada.identity, memorable };
      const shares = files.map((name) => ({ name, file: createReadStream(name), passphrase: null }));
      const { backups } = await recoverFromShares({ shares, ...input }, Date.now());
      expect(backups.map((each) => [textOf(each.secrets), each.isUnfinished])).toEqual([[ada.seed, undefined]]);
      expect(textsOf(await runOpener(files, input))).toEqual([ada.seed]);
    });
  });
});

describe('once the guardian is back', () => {
  beforeAll(async () => {
    await federation.startAll([4]);
    await waitFor('every parcel', async () => (await countOnHealth()) === 0, 90_000);
  });

  it('ends the advice, which a later outage does not bring back', async () => {
    const withoutFourth = faulty(ada.device, drop(federation.at(4).url));
    expect(await healthOf(withoutFourth)).toHaveProperty('hasNoSpare');
    expect(await healthOf(ada.device)).not.toHaveProperty('hasNoSpare');
    expect(await healthOf(withoutFourth)).not.toHaveProperty('hasNoSpare');
    expect(await noticesOf(wallet, ONE)).toEqual([]);
    expect((await wardkeepText(['check-up', ...state()])).stdout).not.toContain('NO SPARE');
  });

  it('finishes the renewals that waited', async () => {
    for (const device of [renewing, recovering]) {
      expect(await finishEnrolments(device)).toMatchObject([{ status: 'finished' }]);
      expect(await healthOf(device)).toMatchObject({ backupVersion: 2, healthy: 4 });
    }
  });
});
