// @tier full
/**
 * The example wallet, with Fedimint's real wasm client and real Wardkeep nodes. The Fedimint guardians are mocks without
 * e-cash, so the test compares the keys that two clients derive, not their balances. `test/fedimint` has real ones.
 */
import { afterAll, beforeAll, beforeEach, describe, expect, it } from '@jest/globals';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { changeOwnerContact, claimStatus, protectWallet, recover } from '@wardkeep/client';
import { utf8 } from '@wardkeep/crypto';
import { parseFedimintWallet } from '@wardkeep/protocol';
import type { Browser, Page } from 'playwright-core';
import encodeQR from 'qr';
import { claimAs, newIdentity, untilReleasable, untilReplicated } from '../e2e/support/claims/index.js';
import { RunningFederation, waitFor, type Answer } from '../e2e/harness/index.js';
import { FEDIMINT_WALLETS } from '../vectors/fedimint-wallets.js';
import { launchFullChromium } from './harness/chromium.js';
import { serveFedimint, type RunningFedimint } from './harness/fedimint.js';
import { textOfDownload } from './harness/index.js';
import { qrVideo } from './harness/qr-video.js';
import { useRealArgon2 } from './harness/real-argon2.js';
import type { ServedFolder } from './harness/serve-folder.js';
import { Person, SIZES } from './harness/tab.js';
import { LOOPBACK_ONLY, MEMORABLE, serveWebWallet, webWalletSteps } from './harness/web-wallet.js';

/** Only a recovering client asks for the mint's history. */
const HISTORY = 'module_1_recovery_count';
const founded = { federation_name: 'Harbour' };
/** The only mint from which the SDK can recover. */
const UNUSED = { mint: 'mint', isUnused: true } as const;
const running: RunningFedimint[] = [];
let folder = '';
let site: ServedFolder;
let browser: Browser;
let federation: RunningFederation;
let code = '';
let filmed: RunningFedimint;
let person: Person;
let page: Page;
const people: Person[] = [];
const logged: string[] = [];
/** Messages from the current device to Fedimint's workers. */
let joins: { readonly mnemonic: string | undefined; readonly isForced: boolean }[] = [];

async function fedimint(...setting: Parameters<typeof serveFedimint>): Promise<RunningFedimint> {
  const started = await serveFedimint(...setting);
  running.push(started);
  return started;
}

// The example is built with the real cost, and opens a backup that the test makes.
useRealArgon2();
beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'wardkeep-example-'));
  const [built, film] = [join(folder, 'built'), join(folder, 'invite.y4m')];
  site = await serveWebWallet(built);
  federation = await RunningFederation.found({ inProcess: true, guardians: 3, policies: { recoveryDelaySeconds: 0 } });
  ({ code } = await federation.createInvite({ uses: 100 }));
  const agreed = { ...founded, 'wardkeep:invite': code };
  filmed = await fedimint({ ...UNUSED, founded, since: [{ 'wardkeep:invite': 'wk1false' }, agreed, agreed, agreed] });
  await writeFile(film, qrVideo(filmed.invite));
  browser = await launchFullChromium([
    ...LOOPBACK_ONLY,
    '--use-fake-device-for-media-stream',
    `--use-file-for-fake-video-capture=${film}`,
  ]);
}, 120_000);
afterAll(async () => {
  await browser?.close();
  await site?.close();
  await federation?.close();
  await Promise.all(running.map((each) => each.close()));
  await rm(folder, { recursive: true, force: true });
}, 30_000);

const result = () => page.getByRole('status');
const guardians = () => page.getByText(/^Valley mint: Guardian 1, Guardian 2, Guardian 3$/);

const {
  press,
  expectText,
  paste,
  submit,
  approveInPage,
  untilShown,
  claimInPage,
  askForSentence,
  createAndBackUp,
  restoreToFile,
} = webWalletSteps(() => ({
  page,
  federation,
}));
const asked = ({ requests }: RunningFedimint, name: string) => requests.filter(({ method }) => method === name);
/** Before it joins or recovers, a client asks for its snapshot under a public key that it derives from its secret. */
const lastKey = (mock: RunningFedimint): unknown => asked(mock, 'recover').at(-1)?.params[0].params;

/** Runs in a page. Observes the messages to workers without changing them. */
function watchJoins(): void {
  const mnemonics = new WeakMap<Worker, string>();
  const post = Worker.prototype.postMessage;
  Worker.prototype.postMessage = function (this: Worker, ...args: Answer[]) {
    const { type, payload } = args[0];
    if (type === 'set_mnemonic') mnemonics.set(this, payload.words.join(' '));
    if (type === 'join_federation')
      Reflect.get(window, 'onJoin')({ mnemonic: mnemonics.get(this), isForced: payload.force_recover });
    Reflect.apply(post, this, args);
  };
}

/** Discards the current device with all its storage. */
async function newDevice(permissions: string[] = []): Promise<void> {
  await person?.context.close();
  person = await Person.with(browser, { viewport: SIZES.phone, permissions });
  people.push(person);
  joins = [];
  person.context.on('console', (message) => logged.push(message.text()));
  await person.context.exposeFunction('onJoin', (each: (typeof joins)[number]) => joins.push(each));
  await person.context.addInitScript(watchJoins);
  page = await person.open(site.url);
}

describe('when a wallet is created, backed up, lost and restored', () => {
  const identity = newIdentity();
  let further: RunningFedimint;
  let mnemonic: string | undefined;
  let keys: unknown[];

  it('finds the guardians from a filmed invite despite one lying Fedimint guardian, and backs up', async () => {
    await newDevice(['camera']);
    await press('Use the camera');
    await expect(guardians()).toBeVisible();
    // The throwaway client that read the meta has joined.
    expect(joins.splice(0)).toEqual([{ isForced: false }]);
    await press('Create a new wallet');
    await expectText('Harbour: 0 sats');
    mnemonic = joins[0]?.mnemonic;
    expect(mnemonic?.split(' ')).toHaveLength(12);
    expect(joins).toEqual([{ mnemonic, isForced: false }]);
    expect(asked(filmed, HISTORY)).toEqual([]);
    await askForSentence(identity);
    await submit('Sentence', { memorable: MEMORABLE, again: 'the boat' });
    await expectText('differ');
    await submit('Sentence', { again: MEMORABLE });
    await expectText('Your wallet is backed up.');
  });

  it('adds a further federation to the backup, but not under mistyped memorable information', async () => {
    further = await fedimint({ ...UNUSED, founded: { federation_name: 'Orchard' }, since: [null] });
    await paste(further.invite.toUpperCase());
    await expectText('Orchard: 0 sats');
    await submit('Update', { memorable: 'the boat we called Margot' });
    await expectText(/The memorable information is wrong\..* Attempts left: /);
    await page.reload();
    await expectText('Your backup is out of date.');
    await submit('Update', { memorable: MEMORABLE });
    await expectText('Your backup is up to date.');
    await expect(page.getByText('out of date')).toBeDetached();
    keys = [filmed, further].map(lastKey);
    expect(keys[0]).not.toEqual(keys[1]);
  });

  it("shows an impostor's claim at the next start, and vetoes it", async () => {
    const { device, words } = await claimAs(federation, identity, { approvedBy: [1, 2] });
    await untilReplicated(federation);
    await page.reload();
    await expectText(words.join(' '));
    await press('That is not me');
    await expectText('The claim is stopped.');
    expect((await claimStatus(device)).status).toBe('vetoed');
  });

  it('claims on a new device from the Fedimint invite, and joins nothing after a wrong guess', async () => {
    await newDevice();
    await paste(filmed.invite);
    await claimInPage(identity);
    await submit('Restore', { memorable: 'the boat we called Margot' });
    await expectText('The memorable information is wrong');
    expect(joins.splice(0)).toEqual([{ isForced: false }]);
    expect(lastKey(filmed)).not.toEqual(keys[0]);
  });

  it('recovers both federations with the same keys, across a reload before one join and within the other', async () => {
    for (const { requests } of [filmed, further]) requests.length = 0;
    filmed.ignored.add(HISTORY);
    further.ignored.add('client_config');
    await submit('Restore', { memorable: MEMORABLE });
    await expectText('Your keys are back. Keep');
    await waitFor(
      'both clients to stall',
      async () => asked(filmed, HISTORY).length > 0 && further.requests.length > 0,
    );
    expect(await page.getByText('Looking for your money').count()).toBe(2);
    const firstKey = lastKey(filmed);
    page = await person.replace(page);
    for (const { requests, ignored } of [filmed, further]) {
      requests.length = 0;
      ignored.clear();
    }
    await page.goto(site.url);
    await expectText('Harbour: no money has arrived yet');
    await expectText('Orchard: no money has arrived yet');
    // The second join is Orchard's throwaway client.
    expect(joins).toEqual([{ mnemonic, isForced: true }, { isForced: false }, { mnemonic, isForced: true }]);
    for (const mock of [filmed, further]) expect(asked(mock, HISTORY)).not.toEqual([]);
    expect([firstKey, lastKey(further)]).toEqual(keys);
    await expectText('No guardian has confirmed that they can email you');
    expect(await page.getByRole('list', { name: 'Notices' }).getByRole('listitem').count()).toBe(1);
  });

  it('makes a new backup after a trial recovery elsewhere', async () => {
    const trial = await claimAs(federation, identity, { approvedBy: [1, 2] });
    await untilReleasable(trial);
    await recover(trial.device, { memorable: MEMORABLE });
    await page.reload();
    await expectText('Another device has taken over your backup.');
    await submit('New backup', { contact: 'anna@example.org' });
    await submit('Sentence', { memorable: MEMORABLE, again: MEMORABLE });
    await expectText('Your wallet is backed up.');
    await expect(page.getByText('Another device has taken over')).toBeDetached();
  });

  it('logs no error and no call of the SDK, and asks no other host', () => {
    expect(people.flatMap((each) => [...each.pageErrors, ...each.externalRequests])).toEqual([]);
    expect(logged.filter((line) => line.includes('RPC received'))).toEqual([]);
  });
});

it('backs up by name, asks before a second federation, and does not adopt a seed that was matched on a number', async () => {
  const identity = newIdentity();
  await newDevice();
  await paste(filmed.invite);
  await press('Create a new wallet');
  await submit('Back up', { ...identity, contact: '+254 712 345678' });
  await expectText('Your wallet is backed up.');
  await expectText('Harbour: 0 sats');
  const ownJoins = () => joins.flatMap(({ mnemonic }) => mnemonic ?? []);
  const further = await fedimint({ ...UNUSED, founded: { federation_name: 'Orchard' }, since: [null] });
  await paste(further.invite);
  await expectText('Guardian 1, Guardian 2, Guardian 3. They could take all the money in this wallet.');
  await press('Do not join');
  await expectText('This wallet has not joined.');
  expect(ownJoins()).toHaveLength(1);
  await paste(further.invite);
  await press('I trust these guardians');
  await expectText('Orchard: 0 sats');
  const [mnemonic] = ownJoins();

  await newDevice();
  await paste(code);
  const claimId = await approveInPage(identity);
  await untilShown(page.getByText('Tell each of them the phone number'));
  const match = { grounds: [{ kind: 'contact', stated: '0712 345678' }], lostAt: Date.now() };
  for (const index of [1, 2]) await federation.at(index).post(`/admin/v1/cases/${claimId}/backup-match`, match);
  await untilShown(page.getByText('Your money must move to a new wallet.'));
  await page.reload();
  const saved = parseFedimintWallet(utf8(await textOfDownload(page, 'Save its wallet file')));
  expect(saved).toMatchObject({ mnemonic, invites: expect.arrayContaining([further.invite]) });
  await press('I have moved the money');
  await expectText('That backup is closed.');
  expect(joins).toEqual([]);
}, 240_000);

it.each(['mintv2', 'mint'] as const)(
  'restores without the guardian of its invite, says why it cannot read a used %s, and offers the file',
  async (mint) => {
    const [identity, agreed] = [newIdentity(), { 'wardkeep:invite': code }];
    const mock = await fedimint({ mint, founded, since: [agreed, agreed, agreed, agreed] });
    await newDevice();
    await createAndBackUp(mint, mock.invite, identity);
    await newDevice();
    await mock.stopGuardian(0);
    expect((await restoreToFile(mint, identity)).wallet.invites).toEqual(mock.invites.toSorted());
    // The stall is the SDK's own: it never asks for the slice.
    expect(asked(mock, 'module_1_recovery_slice')).toEqual([]);
    // A database that joined without the mint would never recover it, even with a later SDK.
    expect(joins.filter(({ mnemonic }) => mnemonic !== undefined)).toHaveLength(mint === 'mint' ? 1 : 0);
  },
  240_000,
);

it("calls the balance unknown while an old backup's only guardian is gone, and goes on with another's invite", async () => {
  const [identity, mock] = [newIdentity(), await fedimint({ ...UNUSED, founded, since: [null, null, null, null] })];
  const wallet = {
    ...FEDIMINT_WALLETS[0].wallet,
    invites: [mock.invite],
    app: 'Wardkeep example wallet',
    walletNumber: 0,
  };
  await protectWallet(federation.device(), { wallet, invite: code, identity, memorable: MEMORABLE });
  await mock.stopGuardian(0);
  await newDevice();
  await paste(code);
  await claimInPage(identity);
  await submit('Restore', { memorable: MEMORABLE });
  await expectText(/balance unknown.*other guardian/);
  await paste(mock.invites[2]!);
  await expectText('Harbour: no money has arrived yet');
  await submit('Update', { memorable: MEMORABLE });
  await expectText('Your backup is up to date.');
}, 240_000);

it("names the app of another wallet's backup, and does not import it", async () => {
  const identity = newIdentity();
  const wallet = { ...FEDIMINT_WALLETS[0].wallet, invites: [filmed.invite], walletNumber: 0 };
  await protectWallet(federation.device(), { wallet, invite: code, identity, memorable: MEMORABLE });
  await newDevice();
  await paste(code);
  await claimInPage(identity);
  await submit('Restore', { memorable: MEMORABLE });
  await expectText('Restore this backup in Harbour Wallet, with wallet number 0.');
  expect(joins).toEqual([]);
});

it('asks which conditions are hers if the lost phone has changed them', async () => {
  const [identity, phone] = [newIdentity(), federation.device()];
  const wallet = { ...FEDIMINT_WALLETS[0].wallet, invites: [], app: 'Wardkeep example wallet', walletNumber: 0 };
  const { backupId } = await protectWallet(phone, {
    wallet,
    invite: code,
    identity,
    memorable: MEMORABLE,
    mail: 'ada@example.org',
  });
  await changeOwnerContact(phone, { backupId, mail: 'thief@example.org' });
  await newDevice();
  await paste(code);
  await claimInPage(identity);
  await submit('Restore', { memorable: MEMORABLE });
  await expectText('thief@example.org');
  await press('ada@example.org');
  await expectText('Your conditions are saved.');
  await submit('Update', { memorable: MEMORABLE });
  await expectText('Your backup is up to date.');
});

describe('when the camera is missing or denied', () => {
  beforeEach(async () => {
    await newDevice();
    await press('Use the camera');
    await expect(result().getByText('No picture from a camera')).toBeVisible();
  });

  it('reads an uploaded QR code, and falls back to the founding meta', async () => {
    const { invite } = await fedimint({
      founded: { ...founded, 'wardkeep:invite': code },
      since: [null, null, null, null],
    });
    const buffer = Buffer.from(encodeQR(invite, 'gif', { ecc: 'low', border: 4, scale: 6 }));
    await page.getByLabel('picture').setInputFiles({ name: 'invite.gif', mimeType: 'image/gif', buffer });
    await expect(guardians()).toBeVisible();
  });

  it('reports an altered Fedimint invite', async () => {
    await paste(filmed.invite.replace(/.$/, (last) => (last === 'q' ? 'p' : 'q')));
    await expect(result().getByText('Fedimint: ')).toBeVisible();
  });

  it('reports a Fedimint federation that names no Wardkeep guardians', async () => {
    await paste((await fedimint({ founded, since: [founded, founded, founded, founded] })).invite);
    await expectText('names no Wardkeep guardians');
  });

  it('rejects a meta on which only two of four Fedimint guardians agree', async () => {
    const [one, other] = [{ 'wardkeep:invite': code }, founded];
    await paste((await fedimint({ founded, since: [one, one, other, other] })).invite);
    await expect(result().getByText('Too few guardians')).toBeVisible();
  });
});
