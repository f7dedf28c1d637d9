// Mail and ntfy messages to operators. They name no owner or claimant, because neither channel is confidential.
import { CASE_TASKS, caseReference, type CaseTaskKind, type OperatorLanguage } from '@wardkeep/operator';
import type { NtfyMessage } from '../ntfy/ntfy.client.js';
import { operatorEn, type OperatorMessages } from './messages/operator.en.js';
import { operatorEs } from './messages/operator.es.js';

export const OPERATOR_MESSAGES: Readonly<Record<OperatorLanguage, OperatorMessages>> = {
  en: operatorEn,
  es: operatorEs,
};

/**
 * The admin page for each reason. `signatures` is for cases that have their votes, so that the pause between messages about
 * new claims does not hold it up.
 */
const PAGES = Object.freeze({
  cases: '/waiting',
  signatures: '/waiting',
  veto: '/cases?show=vetoed',
  repair: '/conditions',
  copies: '/share-files',
  'copies-setup': '/share-files',
  'copies-sheet': '/share-files',
  'copies-storage': '/share-files',
  'copies-login': '/share-files',
  'copies-stop': '/share-files',
  'peer-copies': '/conditions',
  'peer-copies-setup': '/conditions',
  'peer-copies-sheet': '/conditions',
  'peer-copies-storage': '/conditions',
  'peer-copies-login': '/conditions',
  'peer-copies-stop': '/conditions',
  reshare: '/renewal',
  'reshare-question': '/renewal',
  terms: '/federation',
  'no-home': '/federation',
  'home-proposal': '/federation',
  'winding-down': '/federation',
  joining: '/',
  erasure: '/erasures',
  allowance: '/erasures',
  'tell-owner': '/cases',
  health: '/conditions',
});
export type OperatorMailReason = keyof typeof PAGES;
export const isOperatorMailReason = (text: string): text is OperatorMailReason => Object.hasOwn(PAGES, text);

/** Whether a task arises only after a guardian has voted. Anyone can cause the others by opening a claim. */
const isAfterVotes = (kind: CaseTaskKind): boolean => kind !== 'admit' && kind !== 'vote';

export const reasonOf = (kinds: readonly CaseTaskKind[]): OperatorMailReason =>
  kinds.some(isAfterVotes) ? 'signatures' : 'cases';

interface Topic {
  readonly headline: CaseTaskKind | Exclude<OperatorMailReason, 'cases' | 'signatures'>;
  /** One entry for each case that has a task of that kind. */
  readonly tasks: readonly CaseTaskKind[];
  readonly page: string;
}

export interface OperatorNotice extends Topic {
  readonly federation: string;
  readonly guardian: string;
  readonly link: string;
}

/**
 * The headline is the first task that holds up an approved claim, or else a vote before an admission. The page is that task's
 * case, or the list if several cases have it.
 *
 * @returns Null if the message is about tasks, and none waits any more.
 */
export function findTopic(
  reason: OperatorMailReason,
  waiting: readonly { readonly kind: CaseTaskKind; readonly claimId: string }[],
): Topic | null {
  if (reason !== 'cases' && reason !== 'signatures') return { headline: reason, tasks: [], page: PAGES[reason] };
  // A case can have several questions.
  const tasks = [...new Map(waiting.map(({ kind, claimId }) => [`${claimId}/${kind}`, kind])).values()];
  const kinds = CASE_TASKS.filter((kind) => tasks.includes(kind));
  const headline = kinds.find(isAfterVotes) ?? kinds.at(-1);
  const [first, ...others] = waiting.filter(({ kind }) => kind === headline);
  if (first === undefined) return null;
  const query = others.every(({ claimId }) => claimId === first.claimId) ? `?case=${caseReference(first.claimId)}` : '';
  return { headline: first.kind, tasks, page: PAGES[reason] + query };
}

export function renderOperatorMail(
  notice: OperatorNotice,
  language: OperatorLanguage,
): { readonly subject: string; readonly text: string } {
  const { federation, guardian, link } = notice;
  const { open, tunnel } = OPERATOR_MESSAGES[language];
  const { title, text } = renderOperatorNtfy(notice, language);
  const lines = [text, '', open(guardian), link, ...(new URL(link).hostname === 'localhost' ? [tunnel] : [])];
  return { subject: `${title} (${federation})`, text: `${lines.join('\n')}\n` };
}

/** Leaves out the names of the guardian and the federation, which are often those of people. */
export function renderOperatorNtfy({ headline, tasks, link }: OperatorNotice, language: OperatorLanguage): NtfyMessage {
  const messages = OPERATOR_MESSAGES[language];
  const lines = CASE_TASKS.flatMap((kind) => {
    const count = tasks.filter((each) => each === kind).length;
    return count === 0 ? [] : `- ${messages[kind].text} (${messages.cases(count)})`;
  });
  const text = lines.length === 0 ? messages[headline].text : [messages.waiting, ...lines].join('\n');
  return { title: `Wardkeep: ${messages[headline].subject}`, text, link, isUrgent: true };
}
