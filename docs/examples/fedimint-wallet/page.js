/** The page's plumbing and texts. */
import * as wording from '@wardkeep/client/wording';

export const part = (id) => document.getElementById(id);
export const dateOf = (time) => new Date(time).toLocaleString();

/** The page is in English. A translated wallet passes its user's `language` to both calls. */
const inOneLine = ({ title, text }) => `${title}. ${text}`;

export function describeError(error) {
  if (String(error).includes('another open Access Handle')) return 'This wallet is open in another tab.';
  // Fedimint's SDK rejects with strings.
  if (typeof error === 'string') return `Fedimint: ${error}`;
  // This page's own errors have no code.
  return typeof error.code === 'string' ? inOneLine(wording.describeError(error)) : error.message;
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

/** How to act on a notice in this app, where that is not plain from its buttons. */
const HINTS = {
  'sweep-unfinished': 'Save the wallet file, and move its money with “wardkeep fedimint find”.',
  unprotected: 'If no guardians are shown below, scan an invite that names some.',
};

export const describeNotice = (notice) => [inOneLine(wording.describeNotice(notice)), HINTS[notice.type]].join(' ');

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
