import type { ConditionsResponse, ConditionView } from '@wardkeep/operator';
import { formatTime } from '../terminal/time.js';

function linesOf({ id, severity, summary, detail, remedy, since, isClearing }: ConditionView, note: string): string[] {
  if (isClearing) return [`  resolved, clears soon: ${summary} (${id})`];
  return [`  ${severity}${note}: ${summary} (${id}), since ${formatTime(since)}`, `    ${detail}`, `    ${remedy}`];
}

export function conditionLines(conditions: ConditionsResponse): string[] {
  const lines = [
    ...conditions.raised.flatMap((each) => linesOf(each, '')),
    ...conditions.pending.flatMap((each) => linesOf(each, ' if it lasts')),
  ];
  return lines.length === 0 ? ['Health conditions: none.'] : ['Health conditions:', ...lines];
}
