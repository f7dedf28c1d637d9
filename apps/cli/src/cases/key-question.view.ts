/** The questions about an owner key that the rules leave to guardians. `test/theft/guardians.ts` assumes that they follow this advice. */
import { type CaseView, effectOfDate, type KeyHistory, type KeyQuestionView } from '@wardkeep/operator';
import { EARLIEST_ZONE_MS } from '@wardkeep/protocol/internal';
import { formatTime } from '../terminal/time.js';
import { actLines, heirsAtDateLines } from './override.view.js';

/** By the id of the question. */
export type QuestionHistories = ReadonlyMap<string, KeyHistory>;

const TEXTS = Object.freeze({
  adopt: [
    'the owner reported this key as stolen, and recovered a backup. What the key did since stops these heirs.',
    "Sign the same date for this claim, unless it undoes one of the owner's own changes.",
  ],
  dispute: [
    'another case reports this key as stolen, which stops this claim. A report alone does not prove a theft.',
    'Find out whether the theft was real. If so, override the key for this claim. If not, revoke the override in the other case.',
  ],
  unlisted: [
    "this case's override leaves something out: an item that it does not list, or a second key, which a thief may have put there.",
    'Ask who made these changes. If it was not the owner, override this key on these items too.',
  ],
  'late-change': [
    'the key changed something on or after the certified day of death. Nobody named after that day inherits as a named heir.',
    'Find out why: the owner is alive, the date of death is wrong, a wallet updated itself, or someone has the phone. Override only in the last case. If the owner is alive, reject the claim.',
  ],
  'other-name': [
    "this key was reported stolen under ANOTHER NAME, perhaps a former one or a spouse's, and has changed an item here since.",
    'Find out whether the owner made these changes. Do not match anyone whom a thief named.',
  ],
  'unused-report': [
    'this claim ended without opening anything. Its override still stands, and closes the items that the key changed to heirs.',
    'Revoke it only if the key was never in the wrong hands: the claimant was an impostor, or the phone turned up again.',
  ],
} as const);

/** A dispute can also come from this case's own override, if that omits an item or a second key. */
function topicOf({ kind, claimId, proposesAdoption }: KeyQuestionView, view: CaseView): keyof typeof TEXTS {
  if (kind !== 'dispute') return kind;
  if (claimId === view.claimId) return 'unlisted';
  return proposesAdoption ? 'adopt' : 'dispute';
}

/** An answered question about another name stays a warning, because only the guardians' match keeps a thief from that item. */
export const shownQuestions = ({ keyQuestions = [] }: CaseView): KeyQuestionView[] =>
  keyQuestions.filter((each) => each.isOpen || each.kind === 'other-name');

function sinceLines({ kind, since, proposesAdoption }: KeyQuestionView, history: KeyHistory): string[] {
  // A day of death has no time zone.
  const from = kind === 'late-change' && since !== null ? since - EARLIEST_ZONE_MS : since;
  const acts = history.acts.filter((act) => effectOfDate(act, from) !== 'stands');
  return [
    ...actLines('What the key has done since:', acts),
    ...(proposesAdoption ? heirsAtDateLines(history, since) : []),
  ];
}

/** Describes a question, the key's acts if its history is given, and the advice. */
export function questionLines(question: KeyQuestionView, view: CaseView, histories?: QuestionHistories): string[] {
  const { id, ownerKey, backupIds, since, claimId } = question;
  const [what, advice] = TEXTS[topicOf(question, view)];
  const history = histories?.get(id) ?? null;
  const dateOf = (at: number): string =>
    claimId === null
      ? `died on ${new Date(at).toISOString().slice(0, 10)}`
      : `in other hands since ${formatTime(at)}, according to case ${claimId}`;
  const details = [
    `Key ${ownerKey} on ${backupIds.join(', ')}${since === null ? '' : `; ${dateOf(since)}`}`,
    ...(history === null ? [] : sinceLines(question, history)),
    advice,
  ];
  return [`${question.isOpen ? 'QUESTION' : 'WARNING'}: ${what}`, ...details.map((line) => `  ${line}`)];
}

const WHEN_TO_OVERRIDE = Object.freeze({
  adopt: "Meet the claimant again. Unless the date undoes one of the owner's own changes:",
  dispute: 'If the theft was real, meet the claimant again:',
  unlisted: 'If the owner did not make these changes, meet the claimant again:',
  'late-change': 'Only if someone has the phone, meet the claimant again and override from the day of death:',
  'other-name': 'If a thief made these changes, meet the claimant again:',
});

function overrideOptions(
  { kind, ownerKey, backupIds: [first = ''], claimId }: KeyQuestionView,
  view: CaseView,
): string {
  const isAdoptable = view.otherOverrides?.some(
    (each) => each.isAdoptable && each.claimId === claimId && each.ownerKey === ownerKey,
  );
  // The command asks for a missing date, and proposes the day of death to heirs' guardians.
  const date = isAdoptable === true ? ` --adopt=${String(claimId)}` : kind === 'late-change' ? '' : ' --since DATE';
  return `--backup=${first} --key=${ownerKey}${date}`;
}

/**
 * The ways to answer a question: for each, a sentence and its command.
 *
 * @param named - the case, as an argument of a command
 * @param met - the options that describe a meeting
 */
export function questionSteps(question: KeyQuestionView, view: CaseView, named: string, met: string): string[][] {
  const { id, ownerKey, claimId, toOverride } = question;
  const topic = topicOf(question, view);
  const revoke = (claim: string): string[] => [
    'Only if the key was never in the wrong hands:',
    `wardkeep case revoke-override ${claim} --key=${ownerKey}`,
  ];
  const dismiss = [
    'If you will sign nothing about it, dismiss the question:',
    `wardkeep case dismiss ${named} --objection=${id}`,
  ];
  if (topic === 'unused-report') return [revoke(named), dismiss];
  const override = [
    WHEN_TO_OVERRIDE[topic],
    `wardkeep case override ${named} ${met} ${overrideOptions(question, view)}`,
  ];
  return [
    ...(toOverride === null ? [] : [override]),
    ...(topic === 'dispute' && claimId !== null ? [revoke(claimId)] : []),
    dismiss,
  ];
}
