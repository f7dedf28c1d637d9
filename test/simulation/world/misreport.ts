// A Byzantine guardian's reports. This is the only file that knows the routes and the shape of a report.
import { DAY } from '../oracle/history.js';
import type { Guardian } from './guardian.js';

export const LIES = ['omits', 'backdates', 'postdates'] as const;
export type Lie = (typeof LIES)[number];

export const isReport = (path: string): boolean => path === '/peer/v1/reshare/histories';

type Entry = { readonly receivedAt: number };

function alter(entries: readonly Entry[], lie: Lie): Entry[] {
  if (lie === 'omits') return [];
  const dated = (at: number): number => (lie === 'backdates' ? at - 200 * DAY : Date.now());
  return entries.map((entry) => ({ ...entry, receivedAt: dated(entry.receivedAt) }));
}

/** @returns the response of the lying guardian in place of the true one */
export async function misreport({ lie }: Guardian, body: { histories: { entries: Entry[] }[] }): Promise<unknown> {
  return { ...body, histories: body.histories.map((each) => ({ ...each, entries: alter(each.entries, lie!) })) };
}
