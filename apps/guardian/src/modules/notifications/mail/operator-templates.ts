// Mail to operators. It names no owner or claimant, because mail is not confidential.
import { CASE_TASKS, type CaseTaskKind } from '@wardkeep/protocol/internal';

/**
 * The admin page for each reason. No link has a claim id, which would reveal the verification words. `signatures` is for
 * cases that have their votes, so that the pause between mails about new claims does not hold it up.
 */
const PAGES = Object.freeze({
  cases: { path: '/waiting', name: 'Cases' },
  signatures: { path: '/waiting', name: 'Cases' },
  veto: { path: '/cases?show=vetoed', name: 'Cases' },
  repair: { path: '/backup-health', name: 'Backup health' },
});
export type OperatorMailReason = keyof typeof PAGES;
export const isOperatorMailReason = (text: string): text is OperatorMailReason => Object.hasOwn(PAGES, text);

interface Message {
  readonly subject: string;
  readonly text: string;
}

const MESSAGES: Readonly<Record<Exclude<OperatorMailReason, 'cases' | 'signatures'>, Message>> = Object.freeze({
  veto: {
    subject: 'An owner has vetoed a claim',
    text: "An owner has vetoed a claim. The claimant may be an impostor, or the owner's device may be in the wrong hands.",
  },
  repair: {
    subject: 'Backups need repair',
    text: 'Some backups are under-replicated. This node proposes a refresh to restore the missing shares. If automatic repair is on, it agrees after at least 24 hours.',
  },
});

const TASKS: Readonly<Record<CaseTaskKind, Message>> = Object.freeze({
  admit: { subject: 'A new inheritance claim needs admission', text: 'Admit an inheritance claim' },
  vote: { subject: 'A case needs your vote', text: 'Vote on a claim' },
  'check-death': { subject: 'A death needs verifying', text: 'Verify a death from more than a copy' },
  'confirm-name': { subject: 'A name needs confirming', text: 'Confirm a further name of a deceased' },
  override: { subject: 'An override needs your decision', text: 'Decide on an override of an owner key' },
  match: { subject: 'An inheritance needs your match', text: 'Sign the match, so that the waiting period can start' },
  'match-will': {
    subject: 'A will needs your match',
    text: 'Meet a claimant again, and confirm that a will is theirs',
  },
  rematch: { subject: 'A match needs updating', text: 'Update your match for a new beneficiary or backup' },
  documents: { subject: 'A match lacks a required document', text: 'Add a required document to your match' },
  unlock: { subject: 'A guess limit needs your decision', text: 'Decide whether to allow more guesses' },
});

/** Whether a task arises only after a guardian has voted. Anyone can cause the others by opening a claim. */
export const isAfterVotes = (kind: CaseTaskKind): boolean => kind !== 'admit' && kind !== 'vote';

interface OperatorMailContext {
  readonly federation: string;
  readonly guardian: string;
  readonly adminUrl: string | undefined;
  /** One entry for each task that waits for this guardian. */
  readonly tasks: readonly CaseTaskKind[];
}

/** @returns Null if the mail is about tasks, and none waits any more. */
export function renderOperatorMail(reason: OperatorMailReason, about: OperatorMailContext): Message | null {
  const { federation, guardian, adminUrl, tasks } = about;
  const message = reason === 'cases' || reason === 'signatures' ? describeTasks(tasks) : MESSAGES[reason];
  if (message === null) return null;
  const page = PAGES[reason];
  const link =
    adminUrl === undefined
      ? `Sign in to the admin app of ${guardian} and open ${page.name}.`
      : `Open it in the admin app of ${guardian}:\n${new URL(`#${page.path}`, adminUrl).href}`;
  return { subject: `Wardkeep: ${message.subject} (${federation})`, text: `${message.text}\n\n${link}\n` };
}

/** The subject names the first task that holds up an approved claim, or else a vote before an admission. */
function describeTasks(tasks: readonly CaseTaskKind[]): Message | null {
  const kinds = CASE_TASKS.filter((kind) => tasks.includes(kind));
  const first = kinds.find(isAfterVotes) ?? kinds.at(-1);
  if (first === undefined) return null;
  const lines = kinds.map((kind) => {
    const count = tasks.filter((each) => each === kind).length;
    return `- ${TASKS[kind].text} (${String(count)} ${count === 1 ? 'case' : 'cases'})`;
  });
  return { subject: TASKS[first].subject, text: ['Waiting for this guardian:', ...lines].join('\n') };
}
