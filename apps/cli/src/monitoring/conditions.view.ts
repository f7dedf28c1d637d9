import type { ConditionsResponse, ConditionView } from '@wardkeep/operator';
import { NodeError } from '../command/cli-error.js';
import type { NodeConsole } from '../node/node-console.js';
import { formatTime } from '../terminal/time.js';

/** @returns Null for a node that still runs a release without health conditions. */
export async function findConditions(node: NodeConsole): Promise<ConditionsResponse | null> {
  try {
    return await node.send('conditions', { query: { version: 6 } });
  } catch (error) {
    if (error instanceof NodeError && error.code === 'NOT_FOUND') return null;
    throw error;
  }
}

function linesOf({ id, severity, summary, detail, remedy, since, isClearing }: ConditionView, note: string): string[] {
  if (isClearing) return [`  resolved, clears soon: ${summary} (${id})`];
  return [`  ${severity}${note}: ${summary} (${id}), since ${formatTime(since)}`, `    ${detail}`, `    ${remedy}`];
}

export function conditionLines(conditions: ConditionsResponse | null): string[] {
  if (conditions === null) return [];
  const lines = [
    ...conditions.raised.flatMap((each) => linesOf(each, '')),
    ...conditions.pending.flatMap((each) => linesOf(each, ' if it lasts')),
  ];
  return lines.length === 0 ? ['Health conditions: none.'] : ['Health conditions:', ...lines];
}
