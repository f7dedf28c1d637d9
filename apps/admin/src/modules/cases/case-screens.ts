import type { CaseBackup, CaseKey, TaskView, CaseView } from '@wardkeep/operator';
import { LIMITS } from '@wardkeep/protocol/internal';
import { awaitingMatch } from './by-name/grounds-draft.js';
import { backupsWithTask, isInReach, isUnderWay } from './case-state.js';

/** A screen of one case, as the `show` parameter of its address names it. A flow about one item ends with that item's id. */
export type CaseScreen =
  | 'overview'
  | 'all'
  | 'backups'
  | 'hold'
  | 'admit'
  | 'vote'
  | 'reject'
  | 'pause'
  | 'objection'
  | 'match'
  | 'match-backup'
  | 'confirm-name'
  | 'confirm-death'
  | 'correct-date'
  | `${'override' | 'unlock' | 'will-match' | 'will-override' | 'key' | 'revoke' | 'question'}.${string}`;

export const linkTo = (screen: CaseScreen, step = 1): { readonly search: string } => ({
  search: `?show=${screen}${step === 1 ? '' : `&step=${String(step)}`}`,
});

/** A question's screen explains its task itself, and takes no input. */
export const isQuestion = (screen: CaseScreen): boolean => screen.startsWith('question.');

/** What a guardian's standing approval says of the death. */
export const deathStatedBy = (guardian: number | null | undefined, { votes }: CaseView) =>
  votes.find((vote) => vote.guardian === guardian && vote.decision === 'approve' && vote.counts)?.death ?? null;

const when = (isOpen: boolean, screen: CaseScreen): CaseScreen[] => (isOpen ? [screen] : []);

function approverFlows(caseView: CaseView, self: number | null): CaseScreen[] {
  const { names = [], laterChecks = [], mayMatch = false } = caseView.heirs ?? {};
  const omitsName = names.some(
    ({ isSearched, confirmedBy }) => !isSearched && confirmedBy.every((index) => index !== self),
  );
  const sawOnlyCopy =
    deathStatedBy(self, caseView)?.check === 'copy' && laterChecks.every(({ guardian }) => guardian !== self);
  return [
    ...when(mayMatch && caseView.backups.length > 0, 'match'),
    ...when(awaitingMatch(caseView).length > 0, 'match-backup'),
    ...when(omitsName, 'confirm-name'),
    ...when(sawOnlyCopy, 'confirm-death'),
    ...when(deathStatedBy(self, caseView) !== null, 'correct-date'),
    ...caseView.backups
      .filter(isInReach)
      .flatMap(({ manifestId, status, toOverride }) =>
        when(status !== 'released' && toOverride !== null, `override.${manifestId}`),
      ),
    ...(caseView.wills ?? []).flatMap((will) => [
      ...when(will.mayMatch, `will-match.${will.backupId}`),
      ...when(will.toOverride !== null, `will-override.${will.backupId}`),
    ]),
  ];
}

/** A claim that has opened everything can still take it over, so objections outlast the other flows. */
function objectionFlows(caseView: CaseView): CaseScreen[] {
  const isAsked = caseView.progress.tasks.some(({ kind }) => kind === 'objection' || kind === 'rejection');
  const isLive = isUnderWay(caseView);
  return [
    ...when(isAsked, 'objection'),
    ...when(isAsked && !isLive, 'reject'),
    ...when((isLive || isAsked) && !caseView.practice, 'pause'),
  ];
}

/** The flow that signs a date for one key, which need not be the key in force. */
export const keyScreen = ({ ownerKey, backupIds: [first = ''] }: Pick<CaseKey, 'ownerKey' | 'backupIds'>): CaseScreen =>
  `key.${ownerKey}.${first}`;

/** Every key that a `key` screen can be about. */
export function keysOf({ overriddenKeys = [], otherOverrides = [], formerKeys = [], keyQuestions = [] }: CaseView) {
  return [...overriddenKeys, ...otherOverrides, ...formerKeys, ...keyQuestions];
}

/** An override outlives its claim, so the node says which of these are open. */
function keyFlows(caseView: CaseView): CaseScreen[] {
  const { overriddenKeys = [], keyQuestions = [] } = caseView;
  return [
    ...keyQuestions.flatMap((each) => when(each.isOpen, `question.${each.id}`)),
    ...keysOf(caseView).flatMap((key) => when(key.toOverride !== null, keyScreen(key))),
    ...overriddenKeys.flatMap(({ ownerKey, mayRevoke }) => when(mayRevoke, `revoke.${ownerKey}`)),
  ];
}

/** The flows that this guardian could sign now, whether or not a task asks for them. */
export function openFlows(caseView: CaseView, self: number | null): CaseScreen[] {
  const lasting = [...objectionFlows(caseView), ...keyFlows(caseView)];
  if (!isUnderWay(caseView)) return lasting;
  return [
    ...lasting,
    ...when(caseView.progress.stage === 'unadmitted', 'admit'),
    ...when(caseView.ownDecision === null || caseView.needsVote, 'vote'),
    ...(caseView.ownDecision === 'approve' ? approverFlows(caseView, self) : []),
    ...when(caseView.ownDecision !== 'reject', 'reject'),
    ...caseView.backups.flatMap(({ manifestId, isSuperseded, guesses }) =>
      when(
        caseView.approvedAt !== null && !isSuperseded && guesses.limit < LIMITS.guessLimitMaximum,
        `unlock.${manifestId}`,
      ),
    ),
  ];
}

/** After a recovery, the lost key is no longer the one in force. */
export function lostKeyFlows(
  caseView: CaseView,
  { backupId, manifestId, lostKey, toOverride }: CaseBackup,
): CaseScreen[] {
  if (lostKey === undefined || toOverride?.ownerKey === lostKey.ownerKey) return [`override.${manifestId}`];
  return keysOf(caseView)
    .filter(({ ownerKey, backupIds }) => ownerKey === lostKey.ownerKey && backupIds.includes(backupId))
    .map(keyScreen);
}

function flowsOfTask(caseView: CaseView, task: TaskView): CaseScreen[] {
  if (task.kind === 'question')
    return (caseView.keyQuestions ?? []).flatMap(({ id, kind }) => when(kind === task.question, `question.${id}`));
  const { kind, backupIds } = task;
  // Only approvers confirm a death or override, so the others vote first.
  if (kind === 'check-death') return ['vote', 'confirm-death'];
  if (kind === 'rejection') return ['objection'];
  if (kind === 'rematch' || kind === 'documents') return ['match'];
  if (kind === 'match-will') return backupIds.map((id) => `will-match.${id}` as const);
  const keys = (caseView.overriddenKeys ?? []).filter(({ tasks }) => tasks.includes(kind));
  if (kind === 'revoke-override') return keys.map(({ ownerKey }) => `revoke.${ownerKey}` as const);
  if (kind === 'restore-earlier')
    return backupsWithTask(caseView, kind).flatMap((each) => lostKeyFlows(caseView, each));
  if (kind !== 'override' && kind !== 'unlock') return [kind];
  const ofBackups = backupsWithTask(caseView, kind).map(({ manifestId }) => `${kind}.${manifestId}` as const);
  return kind === 'unlock'
    ? ofBackups
    : ['vote', ...keys.map(keyScreen), ...ofBackups, ...backupIds.map((id) => `will-override.${id}` as const)];
}

/** Each waiting task with the flow that does it, in the order in which to do them. */
export function taskFlows(caseView: CaseView, open: readonly CaseScreen[]) {
  return caseView.progress.tasks.flatMap((task) => {
    const screen = flowsOfTask(caseView, task).find((each) => open.includes(each));
    return screen === undefined ? [] : [{ kind: task.kind, screen }];
  });
}
