// Mail to operators about health conditions. One message covers all changes that were found together.
import { CONDITIONS } from '@wardkeep/protocol/internal';
import type { ConditionChange } from './condition-state.js';

interface AlertContext {
  readonly guardian: string;
  readonly adminUrl: string | undefined;
  readonly now: number;
}

/** Messages can arrive out of order after a retry, so each states its time. */
const timeOf = (at: number): string => `${new Date(at).toISOString().slice(0, 16).replace('T', ' ')} UTC`;

const headlineOf = ({ id, event }: ConditionChange): string => {
  const { severity, summary } = CONDITIONS[id];
  const label = { critical: 'Critical', warning: 'Warning' }[severity];
  return `${event === 'cleared' ? 'Cleared' : label}: ${summary}`;
};

function describe(change: ConditionChange): string {
  const { id, event, since, finding } = change;
  const lines = event === 'cleared' ? [] : [finding.detail, CONDITIONS[id].remedy];
  return [headlineOf(change), `First seen ${timeOf(since)} (${id}).`, ...lines].join('\n');
}

/** @param changes - At least one, the most severe first. */
export function renderAlertMail(
  changes: readonly ConditionChange[],
  { guardian, adminUrl, now }: AlertContext,
): { readonly subject: string; readonly text: string } {
  const ordered = changes.toSorted((a, b) => Number(a.event === 'cleared') - Number(b.event === 'cleared'));
  const [headline = '', ...others] = ordered.map(headlineOf);
  const more = others.length === 0 ? '' : `, and ${String(others.length)} more`;
  const link =
    adminUrl === undefined
      ? 'For the current state, open the admin app or run: wardkeep guardian status'
      : `Current state:\n${new URL('#/conditions', adminUrl).href}`;
  return {
    subject: `Wardkeep: ${headline}${more} (${guardian})`,
    text: `${[`Changes on the node of ${guardian} at ${timeOf(now)}:`, ...ordered.map(describe), link].join('\n\n')}\n`,
  };
}
