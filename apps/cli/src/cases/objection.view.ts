import { type CaseView, taskKindOf } from '@wardkeep/operator';
import { formatTime } from '../terminal/time.js';

/** Rejections are listed with the votes. */
export function pauseLines({ objections }: CaseView): string[] {
  return objections
    .filter(({ kind }) => kind !== 'rejection')
    .map(({ kind, name, knownAt }) => {
      const by = kind === 'link' ? `through a warning that ${name} mailed` : `by ${name}`;
      return `  Pause requested ${formatTime(knownAt)}, ${by}`;
    });
}

const ADVICE = {
  objection: ['Find out who objects, and check their documents.', 'If the objection is unfounded:'],
  rejection: [
    "A rejection is a guardian's own vote, not the owner's veto. Ask that guardian why.",
    'If you disagree with the rejection:',
  ],
} as const;

/** @param named - The case, as an argument of a command. */
export function objectionSteps(task: keyof typeof ADVICE, view: CaseView, named: string): string[][] {
  const open = view.objections.filter((each) => !each.isDismissed && taskKindOf(each) === task);
  // Both tasks end in the same command to reject, which is printed once, with the advice for a pause.
  const isPaused = view.progress.tasks.some(({ kind }) => kind === 'objection');
  const [check] = ADVICE[isPaused ? 'objection' : task];
  const [, otherwise] = ADVICE[task];
  return [
    [
      `${check} If the claim is false, reject it; ${String(view.rejectionsToClose)} rejections end it:`,
      `wardkeep case reject ${named}`,
    ],
    [otherwise, `wardkeep case dismiss ${named} ${open.map(({ id }) => `--objection=${id}`).join(' ')}`],
  ];
}
