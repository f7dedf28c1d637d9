// Messages to operators about health conditions. One message covers all changes that were found together.
import { CONDITIONS, type OperatorLanguage, OUTAGE_CONDITION_IDS, outageCauseOf } from '@wardkeep/operator';
import type { NtfyMessage } from '../../notifications/ntfy/ntfy.client.js';
import { ALERT_TEXTS, type AlertTexts, timeOf } from './alert-texts.js';
import { CHORES } from './chores.js';
import type { ConditionChange } from './condition-state.js';

interface AlertContext {
  readonly guardian: string;
  readonly language: OperatorLanguage;
  /** The admin app's Health page. */
  readonly link: string;
  readonly now: number;
}

/** Changes with one cause, the most severe first. */
type Problem = readonly [ConditionChange, ...ConditionChange[]];

const isOutage = ({ id }: ConditionChange): boolean => OUTAGE_CONDITION_IDS.includes(id);

/** Raised problems come first, and this node's own fault before the shortage of guardians that it causes. */
function problemsOf(changes: readonly ConditionChange[]): Problem[] {
  const rankOf = ([first]: Problem): number =>
    2 * Number(first.event === 'cleared') + Number(first.finding.unavailable?.length === 0);
  return changes
    .flatMap((change): Problem[] => {
      if (!isOutage(change)) return [[change]];
      const [first, ...others] = changes.filter((each) => isOutage(each) && each.event === change.event);
      if (first !== change) return [];
      const ids = change.consequences ?? [change, ...others].map(({ id }) => id);
      // "No guardian to spare" would understate a lost quorum.
      const isLost = change.event === 'raised' && ids.includes('quorum-lost');
      const [worst = change, ...rest] = ids
        .filter((id) => !isLost || id !== 'quorum-at-risk')
        .map((id) => ({ ...change, id }));
      return [[worst, ...rest]];
    })
    .toSorted((a, b) => rankOf(a) - rankOf(b));
}

const headlineOf = ({ id, event }: ConditionChange, { labels, conditions }: AlertTexts): string =>
  `${labels[event === 'cleared' ? event : CONDITIONS[id].severity]}: ${conditions[id].summary}`;

function titleOf(problems: readonly Problem[], texts: AlertTexts): string {
  const [headline = '', ...others] = problems.map(([first]) => headlineOf(first, texts));
  return `Wardkeep: ${headline}${others.length === 0 ? '' : texts.more(others.length)}`;
}

function adviceOf({ id, event, finding }: ConditionChange, texts: AlertTexts): string[] {
  const { unavailable } = finding;
  const { remedy } = texts.conditions[id];
  if (unavailable === undefined) return event === 'cleared' ? [] : [texts.detail(id, finding), remedy];
  if (unavailable.length === 0) return event === 'cleared' ? [] : [texts.labels.ownNode];
  if (event === 'cleared') return [texts.concerned(unavailable.map(({ name }) => name).join(', '))];
  const guardians = unavailable.map(
    ({ name, contact, problem }) =>
      `${texts.outage(name, texts.causes[outageCauseOf(problem)])} ${texts.labels.contact}: ${contact}`,
  );
  return [...guardians, remedy];
}

function describe(problem: Problem, texts: AlertTexts): string {
  const [first] = problem;
  const seen = `${texts.firstSeen(timeOf(first.since))} (${problem.map(({ id }) => id).join(', ')}).`;
  const lines = [...problem.map((change) => headlineOf(change, texts)), ...adviceOf(first, texts), seen];
  return lines.filter((line) => line !== '').join('\n');
}

/** @param changes - At least one, the most severe first. */
export function renderAlertMail(
  changes: readonly ConditionChange[],
  { guardian, language, link, now }: AlertContext,
): { readonly subject: string; readonly text: string } {
  const [problems, texts] = [problemsOf(changes), ALERT_TEXTS[language]];
  const paragraphs = [
    texts.intro(guardian, timeOf(now)),
    ...problems.map((problem) => describe(problem, texts)),
    `${texts.labels.state}:\n${link}`,
  ];
  return { subject: `${titleOf(problems, texts)} (${guardian})`, text: `${paragraphs.join('\n\n')}\n` };
}

/** Only fixed texts, because the ntfy server can read them. A node without a database may not show its page, so that remedy is included. */
export function renderAlertNtfy(
  changes: readonly ConditionChange[],
  { language, link, now }: Omit<AlertContext, 'guardian'>,
): NtfyMessage {
  const [problems, texts] = [problemsOf(changes), ALERT_TEXTS[language]];
  const raised = problems
    .flat()
    .filter(({ event }) => event === 'raised')
    .map(({ id }) => id);
  const remedies = raised.filter((id) => id === 'database-failure').map((id) => texts.conditions[id].remedy);
  return {
    title: titleOf(problems, texts),
    text: [...problems.flat().map((change) => headlineOf(change, texts)), ...remedies, timeOf(now)].join('\n'),
    link,
    isUrgent: raised.some((id) => CHORES.includes(id) || CONDITIONS[id].severity === 'critical'),
  };
}
