import {
  type ConfigView,
  type InvitationFailure,
  type InvitationView,
  RESHARE_STAGES,
  type ReshareStage,
  type ReshareView,
} from '@wardkeep/operator';
import { FederationSize } from '@wardkeep/protocol/internal';
import { configLines } from '../membership/config.view.js';
import { SWITCHES } from '../membership/suite.view.js';
import { formatDuration, formatTime } from '../terminal/time.js';
import { disputeLines, misconductLines } from './dispute.view.js';
import { leftBehindLines, waitLines, transferLines, type GuardianNamer } from './waits.view.js';

/** Guardian names by index, including former guardians. */
type Names = ReadonlyMap<number, string>;

/** The membership and threshold changes of a planned or proposed reshare. */
export interface Change {
  readonly reason: ReshareView['reason'];
  /** Display names. */
  readonly leaving: readonly string[];
  readonly joining: readonly string[];
  readonly staying: readonly string[];
  readonly before: FederationSize;
  readonly after: FederationSize;
}

export interface DealingRate {
  /** Total number to deal, as far as this node knows. */
  readonly backups: number;
  readonly perMinute: number;
  /** Null before the first is dealt. */
  readonly secondsLeft: number | null;
}

const REASONS: Readonly<Record<ReshareView['reason'], string>> = Object.freeze({
  routine: 'routine key refresh',
  'more-guardians': 'more guardians',
  retirement: 'a guardian retires',
  loss: 'a guardian is lost',
  theft: "a guardian's keys were stolen",
});

const STAGES: Readonly<Record<ReshareStage, string>> = Object.freeze({
  proposed: 'Proposed: the reshare starts once enough guardians have agreed.',
  dealing: 'Dealing: guardians are creating new shares of every backup. Owners are not affected.',
  stopping: 'Pausing for the epoch transition: enrolment and recovery are unavailable for a minute or two.',
  preparing: 'Combining the new shares: enrolment and recovery are unavailable for a minute or two.',
  deciding: 'Voting on the outcome: enrolment and recovery are unavailable for a minute or two.',
  moving: 'Decided: guardians are entering the new epoch.',
  done: 'Complete: all guardians use their new keys.',
  aborted: 'Aborted: nothing has changed.',
});

const TROUBLES: Readonly<Record<InvitationFailure, string>> = Object.freeze({
  absent: 'its node does not respond',
  isGuardian: 'its node is already a guardian, so a new node is needed',
  joinsAnother: 'its node is about to join another federation',
  otherCard: 'its card has changed: abort the reshare, and propose it again with the new card',
  refuses: 'its node rejected the invitation: see its log',
});

/** Returns a function that formats a guardian as index and name. */
export const guardianNamer =
  (names: Names) =>
  (index: number): string =>
    `${String(index)} ${names.get(index) ?? ''}`.trimEnd();

const listed = (guardians: readonly string[]): string => (guardians.length === 0 ? 'nobody' : guardians.join(', '));

/** The membership change and the resulting fault tolerance. */
export function changeLines({ reason, leaving, joining, staying, before, after }: Change): string[] {
  const [then, now] = [describeSize(after), describeSize(before)];
  return [
    `Reason: ${REASONS[reason]}.`,
    `  Leaving: ${listed(leaving)}`,
    `  Joining: ${listed(joining)}`,
    `  Staying, with new keys: ${listed(staying)}`,
    then === now ? `  Unchanged: ${then}.` : `  New: ${then}. Current: ${now}.`,
    ...toleranceLines(after),
  ];
}

const describeSize = ({ guardians, recoverThreshold, approvalThreshold }: FederationSize): string =>
  `recovery threshold ${String(recoverThreshold)} of ${String(guardians)}, approval threshold ${String(approvalThreshold)}`;

const toleranceLines = ({ guardians, recoverThreshold, tolerableLiars }: FederationSize): string[] => [
  `  Fault tolerance: ${String(guardians - recoverThreshold)} permanently lost, ${String(tolerableLiars)} Byzantine.`,
];

export const switchLines = ({ switchesSuite }: Pick<ReshareView, 'switchesSuite'>): string[] =>
  switchesSuite ? [SWITCHES] : [];

/** The changes of a proposal, the resulting config and its fingerprint. */
export function proposedLines(view: ReshareView, before: ConfigView, names: Names): string[] {
  const { reason, leaving, joining, successor } = view;
  const nameOf = guardianNamer(names);
  const staying = successor.guardians.map(({ index }) => index).filter((index) => !joining.includes(index));
  const change = {
    reason,
    leaving: leaving.map(nameOf),
    joining: joining.map(nameOf),
    staying: staying.map(nameOf),
    before: sizeOf(before),
    after: sizeOf(successor),
  };
  return [...changeLines(change), ...switchLines(view), '', ...configLines(successor)];
}

export function invitationLines({ reason, proposedBy, successor, switchesSuite }: InvitationView): string[] {
  const by = guardianNamer(new Map(successor.guardians.map(({ index, name }) => [index, name])))(proposedBy);
  return [
    `Guardian ${by} invites this node to join. Reason: ${REASONS[reason]}.`,
    ...toleranceLines(sizeOf(successor)),
    ...switchLines({ switchesSuite }),
    '',
    ...configLines(successor),
  ];
}

export const sizeOf = ({ guardians, recoverThreshold, approvalThreshold }: ConfigView): FederationSize =>
  FederationSize.of(guardians.length, recoverThreshold, approvalThreshold);

/** Null outside the dealing stage. */
export function dealingRateOf(
  { stage, dealt, backups, agreedAt }: ReshareView,
  committed: number,
  now: number,
): DealingRate | null {
  if (stage !== 'dealing' || agreedAt === null) return null;
  const all = Math.max(backups, committed);
  const seconds = Math.max(1, (now - agreedAt) / 1000);
  const secondsLeft = dealt === 0 ? null : Math.ceil(((all - dealt) * seconds) / dealt);
  return { backups: all, perMinute: Math.round((dealt * 60) / seconds), secondsLeft };
}

export function stageLine({ stage, dealt }: ReshareView, pace: DealingRate | null): string {
  return pace === null ? STAGES[stage] : `${STAGES[stage]} ${describeRate(dealt, pace)}`;
}

function describeRate(dealt: number, { backups, perMinute, secondsLeft }: DealingRate): string {
  const done = `${String(dealt)} of ${String(backups)} backups are done`;
  return secondsLeft === null ? `${done}.` : `${done}, ${String(perMinute)} per minute; ${roughly(secondsLeft)} left.`;
}

function roughly(seconds: number): string {
  if (seconds < 60) return 'less than a minute';
  const unit = seconds < 7200 ? 60 : 3600;
  return `about ${formatDuration(Math.ceil(seconds / unit) * unit)}`;
}

/** The progress of a reshare, the guardians missing at each step, and the operator's next action. */
export function reshareLines(view: ReshareView, names: Names, pace: DealingRate | null): string[] {
  const { reshareId, stage, reason, proposedBy, proposedAt, successor, leaving, joining } = view;
  const nameOf = guardianNamer(names);
  const next = successor.guardians.map(({ index }) => index);
  const before = [...next.filter((index) => !joining.includes(index)), ...leaving].sort((a, b) => a - b);
  const steps: readonly (readonly [ReshareStage, string, readonly number[], readonly number[]])[] = [
    ['stopping', 'Paused', view.stopped, before],
    ['preparing', 'Prepared', view.prepared, next],
    ['moving', `Active in epoch ${String(successor.epoch)}`, view.active, next],
    ['done', 'Old keys destroyed', view.erased.filter((index) => before.includes(index)), before],
  ];
  const reached = steps.filter(([from, , done]) => done.length > 0 || isAtOrAfter(stage, from));
  return [
    `Reshare into epoch ${String(successor.epoch)}: ${REASONS[reason]}. Proposed by ${nameOf(proposedBy)}, ${formatTime(proposedAt)}; id ${reshareId}`,
    stageLine(view, pace),
    ...(stage === 'aborted' ? [] : switchLines(view)),
    ...agreementLines(view, nameOf),
    ...view.troubles.map(({ index, trouble }) => `  ${nameOf(index)} has not joined: ${TROUBLES[trouble]}.`),
    ...(stage === 'aborted' ? [] : reached).map(([, what, done, all]) => stepLine(what, done, all, nameOf)),
    ...waitLines(view, nameOf),
    ...transferLines(view, nameOf),
    ...misconductLines(view, nameOf),
    ...nextLines(view, nameOf),
  ];
}

const isAtOrAfter = (stage: ReshareStage, from: ReshareStage): boolean =>
  RESHARE_STAGES.indexOf(stage) >= RESHARE_STAGES.indexOf(from);

function stepLine(what: string, done: readonly number[], all: readonly number[], nameOf: GuardianNamer): string {
  const missing = all.filter((index) => !done.includes(index));
  const rest = missing.length === 0 ? '' : `; missing: ${listed(missing.map(nameOf))}`;
  return `  ${what}: ${listed(done.map(nameOf))}${rest}`;
}

/** All guardians of the next epoch must agree, and a quorum of the current ones, which may need departing ones. */
function agreementLines(view: ReshareView, nameOf: GuardianNamer): string[] {
  const { agreeing, joined, joining, leaving, needed, successor } = view;
  const next = successor.guardians.map(({ index }) => index);
  const agreed = [...new Set([...agreeing, ...joined])].sort((a, b) => a - b);
  const leavers = leaving.filter((index) => !agreeing.includes(index));
  const line = stepLine('Agreed', agreed, [...agreed, ...next.filter((index) => !joined.includes(index))], nameOf);
  const staying = next.length - joining.length;
  const more = needed - staying - (leaving.length - leavers.length);
  if (view.stage !== 'proposed' || more <= 0) return [line];
  return [line, `  ${String(more)} of the leaving guardians must also agree: ${listed(leavers.map(nameOf))}`];
}

function nextLines(view: ReshareView, nameOf: GuardianNamer): string[] {
  const { stage, isAgreed, question, successor, deadline, dispute } = view;
  if (dispute !== null) {
    const settle = 'Then run: wardkeep reshare settle --dir DIR, with --nothing-changes or --outcome "twelve words"';
    return ['', ...disputeLines(view, nameOf), settle];
  }
  if (question !== null) {
    const answers =
      'To continue: wardkeep reshare consent --dir DIR. To abort: wardkeep reshare abort --dir DIR. Or keep waiting.';
    return ['', ...questionLines(question, nameOf), answers];
  }
  if (stage === 'proposed') {
    const agree = 'Compare the fingerprint with the other guardians, then run: wardkeep reshare agree --dir DIR';
    return [`  Aborted if not decided by ${formatTime(deadline)}`, ...(isAgreed ? [] : ['', agree])];
  }
  if (stage !== 'done') return [];
  const isMember = successor.guardians.some(({ self }) => self);
  const risk = [
    "Old share files can still open the backups of their epoch, given that epoch's threshold of files.",
    "Once the guardians have new ones, destroy those that you downloaded, and empty your storage provider's trash.",
    'The node deletes those that it wrote, or asks you to. For what to do next: wardkeep guardian status --dir DIR',
  ];
  if (!isMember) return ['', 'This node is no longer a guardian.', ...risk];
  return [
    '',
    'Unless this node sends copies, write a new share file: wardkeep guardian backup --dir DIR --out FILE',
    ...risk,
  ];
}

/** The question that `reshare consent` answers. */
export function questionLines(
  { missing, leftBehind, backups = [] }: NonNullable<ReshareView['question']>,
  nameOf: GuardianNamer,
): string[] {
  return [
    'The reshare needs your decision. Should it continue',
    ...(missing.length === 0 ? [] : [`  without ${listed(missing.map(nameOf))}, whose new shares are incomplete?`]),
    ...(leftBehind === 0
      ? []
      : [
          `  without ${String(leftBehind)} backups for which too few guardians have shares? Their owners must enrol again.`,
          ...leftBehindLines(backups, nameOf),
        ]),
  ];
}
