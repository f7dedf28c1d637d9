/** The page's plumbing and texts. */
export const part = (id) => document.getElementById(id);
export const dateOf = (time) => new Date(time).toLocaleString();

const BLOCKED =
  'Your guardians have blocked this device, because it was reported stolen. If it never was, call them today, and pause any claim from its warning email. Otherwise use your new device.';

export function describeError(error) {
  if (error.code === 'OWNER_KEY_OVERRIDDEN') return `Nothing was changed. ${BLOCKED}`;
  if (error.code === 'CLAIM_OPEN') return 'Someone is claiming your backup. Stop the claim, or say that it is yours.';
  if (String(error).includes('another open Access Handle')) return 'This wallet is open in another tab.';
  // Fedimint's SDK rejects with strings.
  if (typeof error === 'string') return `Fedimint: ${error}`;
  if (error.code === 'WRONG_MEMORABLE')
    return `That is not your memorable information. Tries left: ${error.guessesLeft}.`;
  return typeof error.code === 'string' ? `${error.message} (${error.code})` : error.message;
}

/** Runs `work` while the controls are disabled, and shows its result or error. */
export async function report(work) {
  part('controls').disabled = true;
  part('result').textContent = 'One moment…';
  part('result').textContent = (await work().catch(describeError)) ?? '';
  part('controls').disabled = false;
}

/** Calls `work` with the form's fields, and clears them once it has succeeded. */
export function onSubmit(id, work) {
  part(id).addEventListener('submit', (event) => {
    event.preventDefault();
    const fields = Object.fromEntries(new FormData(part(id)));
    void report(async () => {
      const result = await work(fields);
      part(id).reset();
      return result;
    });
  });
}

export const element = (tag, textContent, more = {}) =>
  Object.assign(document.createElement(tag), { textContent }, more);

export function download(name, bytes) {
  const href = URL.createObjectURL(new Blob([bytes], { type: 'text/plain' }));
  element('a', '', { href, download: name }).click();
  setTimeout(() => URL.revokeObjectURL(href), 60_000);
}

const PROBLEMS = {
  'no-response': 'Its guardians have not responded. An invite from any other guardian of it may help.',
  unsupported: 'Fedimint’s web SDK has only the module “mint”, and cannot see the e-cash of another, such as “mintv2”.',
  stalled: 'The recovery has not finished. Fedimint’s web SDK is known to stall when it reads a mint’s history.',
};

/** The SDK does not say when a recovery's last note has arrived, so that balance is only a lower bound. */
export function describeBalance({ name = 'Federation', problem, error, msats, mustRecover }) {
  if (msats === undefined) return `${name}: balance unknown. ${PROBLEMS[problem] ?? describeError(error)}`;
  const sats = Math.floor(msats / 1000);
  if (!mustRecover) return `${name}: ${sats} sats`;
  if (sats === 0) return `${name}: no money has arrived yet.`;
  return `${name}: ${sats} sats so far. Once you see all your money, stop using the old device.`;
}

const NOTICES = {
  'taken-over':
    'Another device has restored this wallet. If it is yours, keep this one until you see your money there, and spend from only one. If not, move your money.',
  overridden: BLOCKED,
  released: 'Someone has opened your backup. Unless that was you, move your money.',
  'sweep-unfinished':
    'Someone else may know the words in your backup, so this app does not use them. Save the wallet file, and move its money to a new wallet with “wardkeep fedimint find”.',
  'put-off': 'Your backup will be updated later. The earlier one still works.',
  'veto-pending': 'Your guardians have not confirmed that you stopped a claim. Call them today.',
  'act-pending': 'Your guardians have not confirmed your last request. It may still take effect.',
  'may-be-opened': 'Someone may have opened your backup. Call your guardians now.',
  'death-notice': 'Someone has reported your death.',
  deleted: 'Another device has deleted your backup. Unless that was you, move your money.',
  replaced: 'Another device has changed your backup.',
  'choose-conditions': 'Someone may have changed the conditions of your backup. Which are yours?',
  'no-spare': 'Your backup has no spare yet. Keep your own copy of your words.',
  'heirs-blocked': 'Your heirs may be unable to open your backup until you update it.',
  'change-unfinished': 'This backup lacks a change that you made to another one.',
  'restore-unfinished': 'A restore is not finished.',
  unprotected: 'This wallet has no backup. If no guardians are shown below, scan an invite that names some.',
  outdated: 'Your backup is out of date.',
  pending: 'Saving your backup was interrupted.',
  unhealthy: 'Some guardians could not show that they hold your backup.',
  'winding-down': 'Your guardians are closing down. You need a backup elsewhere.',
  'clock-wrong': 'This device’s clock is wrong.',
  unchecked: 'Your guardians could not be reached.',
  forgotten: 'The guardians lost your last change to this backup. Please repeat it.',
  'no-warning': 'No email would warn you of a claim, so open this wallet often.',
};

export function describeNotice({ type, words, isRecoveryForgotten, opensUntil }) {
  if (isRecoveryForgotten)
    return 'Your guardians lost the record of your restore, so your old device controls the backup again. Call them today, and restore it again.';
  if (type === 'claim') return `Someone is claiming your backup, with the words “${words.join(' ')}”.`;
  if (opensUntil !== undefined) return `${NOTICES[type]} After ${dateOf(opensUntil)}, saving it takes a new claim.`;
  // Later releases may add types.
  return NOTICES[type] ?? `Ask a guardian about your backup (${type}).`;
}

export const describeWarning = ({ name, guardians }) =>
  `The guardians of ${name} are ${guardians.map((each) => each.name).join(', ')}. They could take all the money in this wallet.`;

export function describeConditions({ issuedAt, plan }) {
  const heirs = plan?.executors.map(({ identity }) => `${identity.givenNames} ${identity.surname}`).join(', ');
  return `Set ${dateOf(issuedAt)}. Warnings to: ${plan?.owner.mail ?? 'nobody'}. Named heirs: ${heirs || 'none'}.`;
}

export function describeRestore(step) {
  const { status, reason, words, approvals, approvalsNeeded, releasableAt, isDisputed, awaitedGuardians } = step;
  if (awaitedGuardians !== undefined) {
    const names = awaitedGuardians.guardians.map(({ name, contact }) => `${name} (${contact})`).join(', ');
    return `There is no date yet. Ask ${awaitedGuardians.needed} of these guardians to restart all waits: ${names}.`;
  }
  if (isDisputed && status === 'stopped')
    return 'This restore is disputed. Ask your guardians to override the stolen key for this claim, which then takes 7 days.';
  if (isDisputed) return `Your guardians have overridden the stolen key. Come back after ${dateOf(releasableAt)}.`;
  if (step.hasUnmatched && status === 'waiting' && releasableAt === null)
    return 'Your guardians have approved. Tell each of them the phone number or email that you gave for your backup.';
  if (status === 'stopped') return `This restore has stopped (${reason}). Ask a guardian before you start again.`;
  if (status !== 'waiting') return 'Your guardians have approved.';
  if (releasableAt !== null) return `Your guardians have approved. Come back after ${dateOf(releasableAt)}.`;
  return `Call your guardians and read them these words: “${words.join(' ')}”. Approvals: ${approvals} of ${approvalsNeeded}.`;
}
