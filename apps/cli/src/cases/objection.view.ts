import type { CaseView } from '@wardkeep/operator';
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

/** @param named - The case, as an argument of a command. */
export function objectionSteps({ objections, rejectionsToClose }: CaseView, named: string): string[][] {
  const open = objections.filter(({ isDismissed }) => !isDismissed).map(({ id }) => `--objection=${id}`);
  return [
    [
      `Find out who objects, and check their documents. If the claim is false, reject it; ${String(rejectionsToClose)} rejections end it:`,
      `wardkeep case reject ${named}`,
    ],
    ['If the objection is unfounded:', `wardkeep case dismiss ${named} ${open.join(' ')}`],
  ];
}
