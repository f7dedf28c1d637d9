/** The wallet's Wardkeep half: back up, check at each start, veto, claim and restore. */
import '@wardkeep/client/browser/no-eval';
import { findFedimintInvite } from '@wardkeep/client';
import { startClient } from '@wardkeep/client/browser';
import { encodeFedimintWallet, mergeFedimintInvites } from '@wardkeep/protocol';
import {
  addInvites,
  allInvites,
  APP,
  consensusMeta,
  findWallet,
  isNewSeed,
  saveWallet,
  WALLET_NUMBER,
  watchFederation,
} from './fedimint.js';
import {
  dateOf,
  describeBalance,
  describeConditions,
  describeError,
  describeNotice,
  describeRestore,
  describeWarning,
  download,
  element,
  onSubmit,
  part,
  report,
} from './page.js';
import { film, readPicture } from './scanner.js';

const wardkeep = startClient();
/** The list item of each federation, by its ID. */
const listed = new Map();
const watched = new Set();
/** The invites that the last scan gave. */
let scanned = { fedimint: null, guardians: null };
let needsGuardians = true;
/** The request that waits for her answer to a warning. */
let asked = null;
let stopFilming = () => {};

/** Runs at each start, and after each change. */
async function refresh() {
  return (await showState()) ? useRestore(await wardkeep.restoreWallet({ app: APP })) : undefined;
}

/** @returns whether a restore is under way */
async function showState() {
  const wallet = await findWallet();
  // An unreachable federation must not delay the others, or a warning of a claim.
  for (const federation of mergeFedimintInvites(wallet?.invites ?? [])) listFederation(federation, wallet.mnemonic);
  // This also brings a backup without a sentence up to date.
  const notices = await wardkeep.checkWallets(wallet === null ? [] : [wallet]);
  const has = (type) => notices.some((notice) => notice.type === type);
  needsGuardians = wallet === null || has('unprotected');
  const isRestoring = wallet === null && has('restore-unfinished') && !has('sweep-unfinished');
  part('notices').replaceChildren(...notices.map(noticeItem));
  part('create').hidden = wallet !== null || scanned.fedimint === null;
  part('claim').hidden = wallet !== null || scanned.guardians === null;
  part('protect').hidden = !has('unprotected') || scanned.guardians === null;
  part('update').hidden = needsGuardians || !notices.some(needsSentence);
  const gone = notices.find((each) => each.wallet === 0 && ['taken-over', 'deleted', 'unhealthy'].includes(each.type));
  part('anew').hidden = gone === undefined;
  part('anew').elements.insteadOf.value = gone?.backupId ?? '';
  part('restore').hidden = !isRestoring;
  return isRestoring;
}

const needsSentence = ({ type, isLockedByName }) => ['pending', 'outdated'].includes(type) && !isLockedByName;

/** Backs up at once if the library has no warning for this request. Otherwise she must answer first. */
async function protectOrAsk(request) {
  const warning = await wardkeep.fetchGuardianWarning(request);
  if (warning === null) return protect(request);
  ask(request, warning);
}

function ask(request, warning) {
  asked = { ...request, consent: warning.consent };
  part('warning').textContent = describeWarning(warning);
  part('question').hidden = false;
  // Guardians who hold the seed already cannot be locked out again.
  part('sentence').hidden = request.lock === undefined;
  part('decline').hidden = request.lock !== undefined;
}

function endQuestion() {
  asked = null;
  part('question').hidden = true;
}

async function protect(request) {
  const { status } = await wardkeep.protectWallet(request);
  endQuestion();
  // This joins any federation that she was asked about.
  await addInvites(request.wallet.invites);
  await refresh();
  return status === 'enrolled' ? 'Your wallet is backed up.' : 'Your backup is up to date.';
}

function listFederation({ federationId: id, invite, fallbacks }, mnemonic) {
  if (watched.has(id)) return;
  watched.add(id);
  if (!listed.has(id)) listed.set(id, part('federations').appendChild(element('li', 'Looking for your money…')));
  const show = (state) => {
    const isUnknown = state.msats === undefined || (state.mustRecover && state.msats === 0);
    Object.assign(listed.get(id), { textContent: describeBalance(state), className: isUnknown ? 'unknown' : '' });
    part('rescue').hidden = part('federations').querySelector('.unknown') === null;
  };
  const onGuardians = () => refresh().catch((error) => part('notices').append(element('li', describeError(error))));
  watchFederation([invite, ...fallbacks], mnemonic, { show, onGuardians }).catch((error) => {
    show({ error });
    // The next refresh tries again, with any invite that was scanned since.
    watched.delete(id);
  });
}

function noticeItem(notice) {
  const item = element('li', describeNotice(notice));
  const offer = (label, call, done) => {
    const onclick = () =>
      report(async () => {
        const result = await call();
        await refresh();
        return typeof done === 'function' ? done(result) : done;
      });
    item.append(element('button', label, { onclick }));
  };
  if (notice.type === 'claim')
    offer(
      'That is not me: stop it',
      () => wardkeep.veto(notice),
      (outcomes) =>
        outcomes.some(({ isVoid }) => isVoid)
          ? 'The claim is not stopped. Call your guardians.'
          : 'The claim is stopped.',
    );
  if (notice.type === 'claim' && notice.kind === 'recovery')
    offer('That is mine', () => wardkeep.confirmOwnClaim(notice.claimId), 'You can update the backup now.');
  if (notice.type === 'released') {
    offer('I have moved them', () => wardkeep.answerRelease(notice.backupId, 'moved'), 'Noted.');
    offer('That was me', () => wardkeep.answerRelease(notice.backupId, 'mine'), 'Noted.');
  }
  if (notice.isLockedByName && !needsGuardians)
    offer(
      'Update it',
      async () => protectOrAsk({ wallet: await findWallet() }),
      (said) => said,
    );
  if (notice.type === 'sweep-unfinished') {
    offer('Save its wallet file', () => saveDoubted(notice.backupId), 'Show the file to nobody.');
    offer(
      'I have moved the money',
      () => wardkeep.answerDoubt(notice.backupId, 'moved'),
      (hasNewBackup) => `That backup is closed.${hasNewBackup ? '' : ' Your new wallet has no backup here yet.'}`,
    );
  }
  if (notice.type === 'death-notice')
    offer('I am alive', () => wardkeep.checkIn(notice.backupId, notice.federationId), 'Your guardians were told.');
  if (notice.type === 'choose-conditions')
    wardkeep.fetchConditions(notice.backupId, notice.federationId).then(
      (offered) => {
        for (const each of offered)
          offer(
            describeConditions(each),
            () => wardkeep.chooseConditions({ ...notice, conditions: each.id }),
            'Your conditions are saved.',
          );
      },
      (error) => item.append(describeError(error)),
    );
  return item;
}

/** The SDK cannot recover e-cash, so this app cannot sweep a doubted seed. It hands that to the command line. */
async function saveDoubted(backup) {
  const step = await wardkeep.restoreWallet({ app: APP, backup, startsAgain: true });
  if (step.status === 'waiting') throw new Error(describeRestore(step));
  const { doubted = [] } = step;
  for (const { bytes } of doubted.flatMap(({ secrets }) => secrets)) bytes.wipe();
  const wallets = doubted.find(({ backupId }) => backupId === backup)?.walletsToSweep ?? [];
  if (wallets.length === 0) throw new Error('Open this backup in your guardians’ portal.');
  for (const { mnemonic, invites, app, walletNumber } of wallets)
    download(
      'wallet.txt',
      encodeFedimintWallet({ mnemonic, invites, app: app ?? APP, walletNumber: walletNumber ?? 0 }),
    );
}

function showRestore(step) {
  part('progress').textContent = describeRestore(step);
  part('open').hidden = step.backups === undefined;
  const options = (step.backups ?? []).map(({ manifestId, committedAt, deletedAt }) =>
    element('option', `${dateOf(committedAt)}${deletedAt === undefined ? '' : ' (deleted)'}`, { value: manifestId }),
  );
  part('open').elements.backup.replaceChildren(...options);
}

/** Accepts a Fedimint invite or a Wardkeep invite. */
async function useInvite(text) {
  stopFilming();
  const fedimint = /^fed(1|imint)/i.test(text) ? text.toLowerCase() : null;
  endQuestion();
  if (needsGuardians) {
    const meta = fedimint === null ? null : await consensusMeta(fedimint);
    const invite = meta === null ? text : findFedimintInvite(meta);
    // The user sees the guardians before any secret leaves the device.
    const found = invite === null ? null : await wardkeep.join(invite);
    part('guardians').textContent =
      found === null
        ? 'This federation names no Wardkeep guardians.'
        : `${found.name}: ${found.guardians.map(({ name }) => name).join(', ')}`;
    // Only the meta shows the library that the federation has chosen these guardians.
    scanned = { fedimint, guardians: invite && (meta ?? invite) };
  } else if (fedimint === null) throw new Error('This is not a Fedimint invite.');
  const wallet = await findWallet();
  if (fedimint !== null && wallet !== null) {
    const invites = await allInvites(fedimint);
    const request = { wallet: { ...wallet, invites: [...new Set([...wallet.invites, ...invites])] } };
    // She is asked before the seed joins, because the guardians could take its money there from the first moment.
    const warning = await wardkeep.fetchGuardianWarning(request);
    if (warning !== null) return ask(request, warning);
    await addInvites(invites);
  }
  return refresh();
}

onSubmit('create', async () => saveWallet({ invites: await allInvites(scanned.fedimint) }).then(refresh));
onSubmit('rescue', async () => download('wallet.txt', encodeFedimintWallet(await findWallet())));

onSubmit('protect', async ({ contact, ...identity }) => {
  const request = { wallet: await findWallet(), invite: scanned.guardians, identity, contact };
  return protectOrAsk({ ...request, lock: 'name', isNewSeed: await isNewSeed() });
});
onSubmit('anew', async (fields) => protectOrAsk({ ...fields, wallet: await findWallet(), lock: 'name' }));
onSubmit('update', async ({ memorable }) => protect({ wallet: await findWallet(), memorable }));

onSubmit('trust', () => protect(asked));
onSubmit('sentence', async ({ memorable, again }) => {
  if (memorable !== again) throw new Error('The two entries of your memorable information differ.');
  return protect({ ...asked, lock: undefined, memorable });
});
onSubmit('decline', async () => {
  endQuestion();
  return 'This wallet has not joined. Use a new wallet for that federation.';
});

onSubmit('claim', async (identity) => {
  await wardkeep.restoreWallet({ app: APP, invite: scanned.guardians, identity, startsAgain: true });
  scanned = { fedimint: null, guardians: null };
  return refresh();
});

onSubmit('open', async ({ memorable, backup }) =>
  useRestore(await wardkeep.restoreWallet({ app: APP, backup, ...(memorable && { memorable }) })),
);

async function useRestore(step) {
  if (step.status !== 'restored') return showRestore(step);
  for (const { bytes } of [...step.others, ...step.doubted].flatMap(({ secrets }) => secrets)) bytes.wipe();
  // Other apps keep their backups.
  for (const { isOfOtherApp, claimId, backupId, manifestId } of [...step.wallets, ...step.others, ...step.doubted])
    if (isOfOtherApp) await wardkeep.finishRecovery({ claimId, backupId, manifestId });
  const wallet = step.wallets.find(({ isSameApp, walletNumber }) => isSameApp && walletNumber === WALLET_NUMBER);
  if (wallet === undefined) {
    await showState();
    if (step.doubted.some(({ isOfOtherApp }) => !isOfOtherApp)) return 'Your money must move to a new wallet.';
    const [other] = step.wallets;
    return other?.app
      ? `Restore this backup in ${other.app}, with wallet number ${other.walletNumber}. Here it could look empty.`
      : 'This app did not make this backup. Open it in your guardians’ portal.';
  }
  // If the page closes before this, the same claim opens the backup again. `checkWallets` then ends the restore.
  await saveWallet(wallet);
  await showState();
  return wallet.takeOverError === undefined
    ? 'Your keys are back. Keep the old device until you see your money here.'
    : 'Your keys are back, but the old device may still control the backup. Keep it until you see your money here.';
}

onSubmit('recheck', refresh);
onSubmit('pasted', ({ text }) => useInvite(text.trim()));
onSubmit('camera', async () => {
  stopFilming = await film(part('film'), (text) => void report(() => useInvite(text)));
});
part('picture').addEventListener('change', ({ target: { files } }) => {
  if (files.length > 0) void report(async () => useInvite(await readPicture(files[0])));
});

void report(refresh);
