/** The last group of Prometheus rules in deploy/monitoring/alerts.yml, from the list of health conditions. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { CONDITION_IDS, type ConditionId, CONDITIONS } from '@wardkeep/operator';
import { stringify } from 'yaml';
import { ROOT } from '#scripts/processes.mjs';
import { pascal } from '../rust/bindings/text.js';

export const ALERTS = join(ROOT, 'deploy/monitoring/alerts.yml');
const GROUP = '  - name: wardkeep-conditions\n    rules:\n';

const scalar = (text: string): string => stringify(text, { lineWidth: 0, singleQuote: true }).trimEnd();

function ruleOf(id: ConditionId): string {
  const { severity, summary, remedy } = CONDITIONS[id];
  return `      - alert: Wardkeep${pascal(id)}
        expr: wardkeep_condition{condition="${id}"} == 1
        labels: { severity: ${severity} }
        annotations:
          summary: ${scalar(summary)}
          description: ${scalar(remedy)}
`;
}

/** The whole file. The rules before the group stay as they are. */
export function renderAlerts(): string {
  const [before = ''] = readFileSync(ALERTS, 'utf8').split(GROUP);
  return before + GROUP + CONDITION_IDS.map(ruleOf).join('\n');
}
