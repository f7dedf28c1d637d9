import {
  type CaseStage,
  type CaseSummary,
  type CaseView,
  findLookupGap,
  knownWaitEnd,
  type LookupGap,
  type TaskView,
  topicNameOf,
} from '@wardkeep/operator';
import { table } from '../terminal/table.js';
import { awaitedLine } from '../claims/awaited.view.js';
import { formatTime } from '../terminal/time.js';
import { questionSteps } from './key-question.view.js';
import { objectionSteps } from './objection.view.js';
import { lostKeySteps, overrideSteps, revocationSteps } from './override.view.js';

/** The stages that the claim's status does not already name. */
const STAGES: Readonly<Partial<Record<CaseStage, string>>> = {
  unadmitted: 'No guardian has admitted the claim yet',
  voting: 'More approvals are needed',
  approved: 'This node has no backup that it could release',
  matching: "The owner's conditions are not met yet; no waiting period is running",
  blocked: 'The waiting period is over, but this node cannot release anything now; other guardians may be able to',
  locked: 'The waiting period is over, but no guess is left',
  ready: 'The waiting period is over, and the claimant can collect',
};

const TASKS: Readonly<Record<ReturnType<typeof topicNameOf>, string>> = {
  objection: 'URGENT: verify who objects to this claim, then decide',
  rejection: 'ask the guardian who rejected this claim why, then decide',
  admit: 'admit the claim, if the claimant contacts you',
  vote: 'vote',
  'check-death': 'verify the death from more than a copy',
  'confirm-name': 'ask for proof of a name of the deceased that is not searched yet',
  dispute: 'find out whether a reported theft of the owner key was real',
  'late-change': 'find out why the owner key was used after the death',
  'other-name': 'find out who has used an owner key that was reported stolen under another name',
  'unused-report': 'decide whether the override of this ended claim should stand',
  'revoke-override': 'decide whether an override is wrong, or starts too early',
  override: 'find out whether someone else has used the owner key',
  match: 'match the backups',
  'match-backup': 'ask for the kit, or the enrolled number or address, of a backup that has no sentence',
  'restore-earlier': 'ask who changed a backup after the phone was lost; an override brings it back as it was',
  'match-will': 'decide on a will that another guardian has matched to the claimant',
  rematch: 'match again, because there is a new heir or backup',
  documents: 'see the documents that your match lacks, and match again',
  unlock: 'decide on more guesses, which another guardian has allowed',
};

const GAPS: Readonly<Record<LookupGap, string>> = {
  practice: 'A practice claim has no backup',
  erased: 'The names in this claim were erased, so its backups may no longer be listed',
  differs: 'This node could not verify the claimed identity, so it has not searched for backups',
  unapproved: 'Backups are shown once enough guardians have approved',
  pending: 'This node is still searching for backups',
};

/** Says why a case lists no backup. */
export function noBackupText(view: CaseView): string {
  const gap = findLookupGap(view);
  if (gap !== null) return GAPS[gap];
  return `No backup under ${view.heirs === null ? 'this identity' : 'the confirmed names'} is known to this node`;
}

/** An owner can veto heirs before their claim's status shows it. */
export function statusOf(summary: CaseSummary): string {
  const { stage, isDisputed } = summary.progress;
  if (stage !== 'vetoed') return summary.status;
  return isDisputed === true ? 'disputed' : 'vetoed';
}

/** Describes the claim's stage and this guardian's tasks. */
export function stageLines(summary: CaseSummary): string[] {
  const { stage, tasks, hasVeto, isDisputed } = summary.progress;
  const waitEndsAt = knownWaitEnd(summary);
  const partly = isDisputed === true ? 'One of the backups is disputed' : 'An owner has vetoed one of the backups';
  const isUnknown = stage === 'approved' && findLookupGap(summary) !== null;
  const meaning = isUnknown ? undefined : STAGES[stage];
  return [
    ...(meaning === undefined ? [] : [meaning]),
    ...(waitEndsAt === null ? [] : [`The waiting period ends ${formatTime(waitEndsAt)}`]),
    ...(summary.awaitedGuardians === undefined ? [] : [awaitedLine(summary.awaitedGuardians)]),
    ...(hasVeto && stage !== 'vetoed' ? [partly] : []),
    ...(hasVeto || summary.vetoedAt === undefined ? [] : [`VETOED with an owner key ${formatTime(summary.vetoedAt)}`]),
    ...tasks.map((task) => `TO DO: ${TASKS[topicNameOf(task)]}`),
  ].map((line) => `  ${line}`);
}

const MET = '--identity-file F --method in-person --document passport';

/** The commands for this guardian's tasks. */
export function nextStepLines(view: CaseView): string[] {
  const steps = view.progress.tasks.flatMap((task) => stepsOf(task, view));
  const distinct = new Map(steps.map(([advice = '', ...command]) => [command.join(), { advice, command }]));
  return [...distinct.values()].flatMap(({ advice, command }) => ['', advice, ...table(command.map((line) => [line]))]);
}

/** @returns For each step, a sentence and the lines of its command. */
function stepsOf(task: TaskView, view: CaseView): string[][] {
  const { backupIds } = task;
  const named = `"${view.words.join(' ')}"`;
  const approve =
    view.heirs === null
      ? [
          'Meet the claimant, check their documents and have them read you the verification words. Then approve, with the identity from the documents:',
          `wardkeep case approve ${named} ${MET}${view.backups.some(({ byName }) => byName?.mayMatch) ? ' --stated-contact NUMBER --lost-at YYYY-MM-DD' : ''}`,
        ]
      : [
          'Meet the heirs, and check their documents and the proof of death. Then approve, with all names as in the documents:',
          `wardkeep case approve ${named} ${MET} \\`,
          `  --deceased-file ${view.heirs.names.map(() => 'F').join(' ')} --date-of-death YYYY-MM-DD --death-check register --independent`,
        ];
  switch (task.kind) {
    case 'objection':
    case 'rejection':
      return objectionSteps(task.kind, view, named);
    case 'admit':
      return [
        [
          'Talk to the claimant. Then admit the claim, so that all guardians are asked to vote:',
          `wardkeep case admit ${named}`,
        ],
      ];
    case 'vote':
      return [approve];
    case 'check-death':
      if (view.ownDecision === null) return [approve];
      return [
        [
          'Check the original death certificate, the register or the issuer. If it shows the same person and date:',
          `wardkeep case confirm-death ${named} --death-check original --independent`,
        ],
      ];
    case 'confirm-name':
      return [
        [
          'Ask the heirs for a document that shows both names. Then confirm the name as it is written there:',
          `wardkeep case confirm-name ${named} --deceased-file F --name-proof marriage-certificate`,
        ],
      ];
    case 'question':
      return [
        ...(view.ownDecision === null && task.question !== 'unused-report' ? [approve] : []),
        ...(view.keyQuestions ?? [])
          .filter(({ kind, isOpen }) => isOpen && kind === task.question)
          .flatMap((each) => questionSteps(each, view, named, MET)),
      ];
    case 'restore-earlier':
      return lostKeySteps(view, backupIds, `${named} ${MET}`);
    case 'override':
      return [
        ...(view.ownDecision === null ? [approve] : []),
        ...overrideSteps(view, view.ownDecision === null ? [] : backupIds, `${named} ${MET}`),
      ];
    case 'revoke-override':
      return revocationSteps(view, named);
    case 'match-backup':
      return [
        [
          'Ask for the number or address that was enrolled. With the kit, use --kit instead:',
          `wardkeep case match-backup ${named} --stated-contact NUMBER${view.heirs === null ? ' --lost-at YYYY-MM-DD' : ''}`,
        ],
      ];
    case 'match-will':
      return backupIds.map((id) => [
        'Meet the claimant again. If the will is theirs:',
        `wardkeep case match-will ${named} --backup=${id} ${MET}`,
      ]);
    case 'unlock':
      return backupIds.map((id) => {
        const versions = view.backups.filter(({ backupId }) => backupId === id).map(({ manifestId }) => manifestId);
        const limit = Math.max(...view.unlocks.map((each) => (versions.includes(each.manifestId) ? each.limit : 0)));
        return [
          'Meet the claimant again. If you agree:',
          `wardkeep case unlock ${named} --backup=${id} --limit ${String(limit)}`,
        ];
      });
    case 'match':
    case 'rematch':
    case 'documents':
      return [
        [
          'Record the backups of the deceased and the documents you checked. Claimants are matched to heirs by name; add --person only for a changed name or a stand-in:',
          `wardkeep case match ${named} --backup ID --seen death identity`,
        ],
      ];
  }
}
