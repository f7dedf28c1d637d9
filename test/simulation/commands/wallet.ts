// An owner whose Fedimint wallet uses the three wallet calls. For scripts.
import {
  checkWallets,
  ClientError,
  deleteBackup,
  findFederation,
  memoryStore,
  protectWallet,
  readState,
  restoreWallet,
  type WalletNotice,
} from '@wardkeep/client/internal';
import { fromUtf8, utf8 } from '@wardkeep/crypto/internal';
import {
  encodeFedimintWallet,
  parseFedimintWallet,
  type FedimintWallet,
  hasFedimintWalletTitle,
} from '@wardkeep/protocol/internal';
import { fedimintInvite } from '@wardkeep/testing/fedimint-invites';
import * as fc from 'fast-check';
import type { Life } from '../life.js';
import { expectedRehearsal } from '../oracle/rehearsal.js';
import { hasAnswered } from '../oracle/truth.js';
import {
  claimedItems,
  enrolledNameOf,
  hasWill,
  newestOf,
  type Device,
  type RealItem,
  type RealVersion,
} from '../people.js';
import { chooseHers } from './choose.js';
import { storedVersion } from './late-renewal.js';
import { command, NO_ARGS } from './command.js';
import { addItem, newItem } from './enrol.js';
import { interrupt } from './interrupt.js';
import { activeItems, actOf, addVersion, draftPolicy } from './owner-key.js';
import { takeOver, unfinishedClaims, wantedBy } from './recover.js';

const APP = 'Harbour';
const MNEMONIC = 'legal winner thank year wave sausage worth useful legal winner thank yellow';
export const MEMORABLE = 'the blue boat of her wallets';
const PHRASES = { recovery: MEMORABLE, inheritance: 'a red kite over her wallets' };

const textOf = (wallet: FedimintWallet): string => fromUtf8(encodeFedimintWallet(wallet));
const walletOf = ({ secret }: RealVersion): FedimintWallet => parseFedimintWallet(utf8(secret));
const walletItems = (life: Life): RealItem[] =>
  activeItems(life).filter((item) => hasFedimintWalletTitle(utf8(newestOf(item).secret)));

/** Her federations are numbered from 0, and each has these guardians. */
const GUARDIANS = [0, 1, 2, 3];
const inviteOf = (federation: number, guardians: readonly number[], form: 'fed1' | 'fedimint' = 'fed1'): string =>
  fedimintInvite({ federation, guardians, form, secret: federation === 1 ? 'members only' : undefined });

/** For each federation, the guardians that a stored wallet names. It has an invite for each. */
const guardiansIn = ({ invites }: FedimintWallet): number[][] =>
  invites
    .map((_, federation) => GUARDIANS.filter((peer) => invites.includes(inviteOf(federation, [peer]))))
    .filter((peers) => peers.length > 0);

/** The possible changes to the app's invites. */
const CHANGES = {
  federation: (named: number[][]) => [...named, [0]],
  'other-guardian': (named: number[][]) => named.map((peers) => peers.map((peer) => (peer + 1) % GUARDIANS.length)),
  'all-guardians': (named: number[][]) => named.map(() => GUARDIANS),
  'one-guardian': (named: number[][]) => named.map((peers) => peers.slice(-1)),
};
export type InviteChange = keyof typeof CHANGES;

const changed = (wallet: FedimintWallet, change: InviteChange): FedimintWallet => ({
  ...wallet,
  invites: CHANGES[change](guardiansIn(wallet)).flatMap((peers, at) => peers.map((peer) => inviteOf(at, [peer]))),
});

/** Her wallets differ only in their number, and none may replace another (promise 6). */
export const addWallet = command({
  ...addItem,
  name: 'add-wallet',
  async run(life, owner, { terms, withWill }) {
    const item = newItem(owner, 'usual');
    const wallet = changed(
      { mnemonic: MNEMONIC, invites: [], app: APP, walletNumber: owner.items.length },
      'federation',
    );
    const { policy, paths, plan } = await draftPolicy(life, item, terms, withWill);
    const { backupId } = await life.onDevice(item.device, async (device) =>
      protectWallet(device, {
        ...{ wallet, plan, identity: enrolledNameOf(owner), memorable: PHRASES.recovery, policy: paths.recovery },
        invite: (await findFederation(device, life.federation.up[0]!.url)).invite,
        inheritance: paths.inheritance && { phrase: PHRASES.inheritance, policy: paths.inheritance },
      }),
    );
    if (owner.items.some((each) => each.backupId === backupId)) life.fail('retention', `${item.name} replaced another`);
    addVersion(
      life,
      item,
      { policy, secret: textOf(wallet), phrases: PHRASES },
      await storedVersion(item.device, backupId),
    );
    owner.items.push(item);
    await life.settle();
  },
});

/** The oracle hears of a new version only after a right rehearsal, with her former words and conditions (promises 1, 6 and 9). */
export const joinFederation = command({
  name: 'join-federation',
  weight: 0,
  args: fc.record({
    how: fc.constantFrom<string>('right', 'typo', 'interrupted'),
    change: fc.constantFrom<InviteChange>('federation', 'other-guardian', 'all-guardians'),
  }),
  targets: walletItems,
  async run(life, item, { how, change }) {
    const old = newestOf(item);
    const wallet = changed(walletOf(old), change);
    const memorable = how === 'typo' ? 'a typo in her words' : old.phrases.recovery;
    const request = { wallet, memorable, ...(hasWill(item) && { phrase: old.phrases.inheritance }) };
    const send = () => life.onDevice(item.device, (device) => protectWallet(device, request));
    const [rehearsal] = expectedRehearsal(old.rehearsals, how !== 'typo').split(' ');
    const act = actOf(item);
    if (how === 'interrupted')
      await interrupt(life, { path: '/v1/enrolments/stage', reached: life.federation.up.slice(0, 1) }, send);
    else
      await send().catch((error: unknown) => {
        const expected = { wrong: 'WRONG_MEMORABLE', 'used-up': 'MEMORABLE_UNCONFIRMED' }[rehearsal!];
        if (!(error instanceof ClientError && error.code === expected)) throw error;
      });
    if (rehearsal !== 'used-up') {
      old.rehearsals.push(rehearsal === 'right');
      item.owner.checkIns.push(act);
    }
    item.owner.contacts.push(Date.now());
    const notices = await life.onDevice(item.device, (device) => checkWallets(device, [wallet]));
    const stored = await storedVersion(item.device, item.backupId);
    const isUpdated = stored.manifestId !== old.manifestId;
    if (isUpdated !== (rehearsal === 'right'))
      life.fail(isUpdated ? 'safety' : 'liveness', `the update of ${old.name} ignored a ${rehearsal} rehearsal`);
    if (isUpdated === notices.some(({ type }) => type === 'outdated'))
      life.fail('status', `${item.name} shows ${JSON.stringify(notices)}`);
    if (isUpdated)
      addVersion(life, item, { ...old, policy: { ...item.policies.at(-1)!, ...act }, secret: textOf(wallet) }, stored);
    await life.settle();
  },
});

/**
 * The app writes its invites differently, or forgets guardians. Her backup is not called outdated (promise 10), and loses neither
 * guardians nor a federation unasked (promise 6). It must name several guardians.
 */
export const rewriteInvites = command({
  name: 'rewrite-invites',
  weight: 0,
  args: NO_ARGS,
  targets: walletItems,
  async run(life, item) {
    const old = newestOf(item);
    const held = walletOf(old);
    const merged = guardiansIn(held).map((peers, at) => inviteOf(at, peers, 'fedimint'));
    const fewer = changed(held, 'one-guardian');
    item.owner.contacts.push(Date.now());
    for (const wallet of [{ ...held, invites: merged }, fewer]) {
      const notices = await life.onDevice(item.device, (device) => checkWallets(device, [wallet]));
      if (notices.some(({ type }) => type === 'outdated')) life.fail('status', `${item.name} is called outdated`);
    }
    for (const wallet of [{ ...held, invites: merged.slice(1) }, changed(fewer, 'federation')]) {
      const request = { wallet, memorable: old.phrases.recovery, phrase: old.phrases.inheritance };
      await life
        .onDevice(item.device, (device) => protectWallet(device, request))
        .then(
          () => life.fail('retention', `${item.name} accepted a wallet that lacks some of its invites`),
          (error: unknown) => {
            if (!(error instanceof ClientError && error.code === 'INVITES_DROPPED')) throw error;
          },
        );
    }
  },
});

const isOtherAddress = (notice: WalletNotice): notice is WalletNotice & { backupId: string } =>
  notice.type === 'change-unfinished' && notice.subject === 'mail';

/**
 * One address is meant for all her items, so each wallet with another one is reported (promise 10). A recovery leaves open which
 * address that is. Other items may lack a stored name, and could then be a spouse's.
 */
function expectOneAddress(life: Life, device: Device, reported: readonly string[]): void {
  const mailOf = ({ policies }: RealItem) => policies.at(-1)!.mail;
  const wallets = walletItems(life).filter((item) => item.device === device);
  const isMeant = (kept: RealItem): boolean =>
    wallets.every((item) => reported.includes(item.backupId!) === (mailOf(item) !== mailOf(kept)));
  const candidates = activeItems(life).filter((item) => item.device === device && !reported.includes(item.backupId!));
  if (!candidates.some(isMeant)) life.fail('status', 'a notice about a wallet’s address is wrong or missing');
}

/** Each start shows every claim that she can veto, and a death notice until she answers it (promises 2, 5 and 10). */
export const startWallet = command({
  name: 'start-wallet',
  weight: 0,
  args: NO_ARGS,
  targets: walletItems,
  async run(life, item) {
    const { owner, device, backupId } = item;
    owner.contacts.push(Date.now());
    const notices = await life.onDevice(device, (context) => checkWallets(context, [walletOf(newestOf(item))]));
    const lacking = notices.flatMap((each) => (isOtherAddress(each) ? each.backupId : []));
    expectOneAddress(life, device, lacking);
    const shown = notices
      .filter((each) => !isOtherAddress(each))
      .filter((each) => ('backupId' in each ? each.backupId === backupId : each.type !== 'restore-unfinished'))
      .map((each) => (each.type === 'claim' ? each.claimId : each.type));
    const expected: string[] = life.openClaims
      .filter((claim) => claimedItems(claim).includes(item) && claim.device !== device && claim.vetoes.length === 0)
      .map(({ claimId }) => claimId);
    if (owner.deathNotice !== null && hasAnswered(life.situationOf(owner), owner.deathNotice.at) !== 'must')
      expected.push('death-notice');
    if (life.federation.up.length < life.federation.size.n) expected.push('unhealthy');
    if (shown.sort().join() !== expected.sort().join())
      life.fail('status', `${item.name} shows "${shown.join()}", expected "${expected.join()}"`);
  },
});

/** She gets each wallet that is due, whole, and no other (promises 1, 6 and 7). */
export const restoreWallets = command({
  name: 'restore-wallets',
  weight: 0,
  args: NO_ARGS,
  targets: unfinishedClaims,
  async run(life, claim) {
    const at = Date.now();
    const wanted = wantedBy(claim).map((version) => ({ version, ...life.expect(claim, version) }));
    const step = await life.onDevice(claim.device, (device) =>
      restoreWallet(device, { app: APP, memorable: PHRASES.recovery }),
    );
    for (const { version, verdict } of wanted) {
      const { item, name, secret } = version;
      const opened =
        step.status === 'restored'
          ? [...step.wallets, ...step.others].find(({ backupId }) => backupId === item.backupId)
          : undefined;
      if (opened === undefined) {
        if (verdict === 'must') life.fail('liveness', `${claim.name} is ${step.status}, but ${name} is due`);
        continue;
      }
      const text = 'secrets' in opened ? fromUtf8(opened.secrets[0]!.bytes.reveal()) : textOf(opened as FedimintWallet);
      if (verdict === 'never' || text !== secret) life.fail('safety', `${claim.name} got ${name} wrongly`);
      if ('federations' in opened) {
        const merged = guardiansIn(walletOf(version)).map((peers, id) => inviteOf(id, peers));
        if (opened.federations.map(({ invite }) => invite).join() !== merged.join())
          life.fail('liveness', `the merged invites of ${name} lack a guardian or a secret`);
      }
      claim.releases.push({ at, item, version });
      life.record('recovered', name, claim.owner);
      // A backup without a wallet is taken over only together with a wallet of the same key.
      if ('secrets' in opened && (await readState(claim.device.context)).backups.length === 0) continue;
      let error = opened.takeOverError;
      if (opened.conditions !== undefined) {
        const choice = { backup: item.backupId!, conditions: chooseHers(life, item, opened.conditions) };
        const next = await life.onDevice(claim.device, (device) =>
          restoreWallet(device, { app: APP, memorable: PHRASES.recovery, ...choice }),
        );
        if (next.status === 'restored')
          error = [...next.wallets, ...next.others].find(({ backupId }) => backupId === item.backupId)!.takeOverError;
      }
      const rotation = await storedVersion(claim.device, item.backupId);
      await takeOver(life, claim, version, { ownership: { status: 'rotated', rotation, error } });
    }
    await life.settle();
  },
});

/** She saves her wallet again on the device that enrolled it, after its backup was deleted or taken over (promises 8 and 10). */
export const protectAgain = command({
  name: 'protect-again',
  weight: 0,
  args: NO_ARGS,
  targets: (life) => life.items.filter((item) => hasFedimintWalletTitle(utf8(newestOf(item).secret))),
  async run(life, old) {
    const [first] = old.versions as [RealVersion];
    const device = life.devices.find(({ key }) => key === first.key)!;
    const protect = (more = {}) =>
      life.onDevice(device, (context) =>
        protectWallet(context, { wallet: walletOf(first), memorable: MEMORABLE, ...more }),
      );
    const unasked = await protect().catch((error: unknown) => {
      if (error instanceof ClientError && ['BACKUP_DELETED', 'OWNER_KEY_REPLACED'].includes(error.code)) return null;
      throw error;
    });
    if (unasked?.backupId === old.backupId) life.fail('status', `${old.name} is called protected`);
    const item = { ...newItem(old.owner, 'usual'), device };
    const policy = { ...first.policy, ...actOf(item), will: null };
    const { backupId } = await protect({ insteadOf: old.backupId });
    if (backupId === old.backupId) life.fail('status', `${old.name} was not enrolled anew`);
    addVersion(life, item, { ...first, policy }, await storedVersion(device, backupId));
    old.owner.items.push(item);
    await life.settle();
  },
});

/** A copy of her device deletes a wallet's backup, so that only the guardians can tell her. */
export const deleteFromCopy = command({
  name: 'delete-from-copy',
  weight: 0,
  args: NO_ARGS,
  targets: walletItems,
  async run(life, item) {
    const act = actOf(item);
    const { context } = item.device;
    await deleteBackup({ ...context, store: memoryStore(await context.store.load()) }, item.backupId!);
    item.deletions.push(act);
    await life.settle();
  },
});

/** Another wallet app opens her backups, and must leave the wallets with the app that holds them. */
export const restoreInOtherApp = command({
  name: 'restore-in-other-app',
  weight: 0,
  args: NO_ARGS,
  targets: unfinishedClaims,
  async run(life, claim) {
    const [at, wanted] = [Date.now(), wantedBy(claim)];
    await life.onDevice(claim.device, (device) => restoreWallet(device, { app: 'Lantern', memorable: MEMORABLE }));
    claim.releases.push(...wanted.map((version) => ({ at, item: version.item, version })));
    if ((await readState(claim.device.context)).backups.length > 0)
      life.fail('defaults', `${claim.name} took over another app's backup unasked`);
    await life.settle();
  },
});
