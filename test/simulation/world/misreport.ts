// A Byzantine guardian's reports. This is the only file that knows the routes and the shape of a report.
import { randomBytes } from 'node:crypto';
import { DAY } from '../oracle/history.js';
import type { Guardian } from './guardian.js';
import { RecordReportService } from './product.js';

export const LIES = ['omits', 'backdates', 'postdates'] as const;
export type Lie = (typeof LIES)[number] | 'stalls';

/** A guardian that stalls lists this many claims that do not exist, and reports on one per request. */
const INVENTED_CLAIMS = 96;

export const isReport = (path: string): boolean => /^\/peer\/v1\/records\/(changes|reports)$/.test(path);

type Listing = { readonly entries: readonly { readonly receivedAt: number; readonly notBefore?: number }[] };

function alter(listing: Listing, lie: Lie | null): Listing {
  if (lie === null || lie === 'stalls') return listing;
  if (lie === 'omits') return { ...listing, entries: [] };
  const entries = listing.entries.map((entry) => {
    const at = lie === 'backdates' ? entry.receivedAt - 200 * DAY : Date.now();
    return { ...entry, receivedAt: at, ...(entry.notBefore !== undefined && { notBefore: at }) };
  });
  return { ...listing, entries };
}

function invent() {
  const entries = Array.from({ length: INVENTED_CLAIMS }, () => randomBytes(32).toString('base64url')).map((id) => ({
    id,
    subject: { kind: 'claim', id },
    receivedAt: 0,
  }));
  return { entries, next: 1_000_000, end: true };
}

/** Has a node that has just started alter its reports, before it signs them, whenever its guardian lies. */
export function allowLies(guardian: Guardian): void {
  const reports = guardian.get(RecordReportService);
  const [changes, page] = [reports.changes.bind(reports), reports.page.bind(reports)];
  reports.changes = async (...args: unknown[]) =>
    guardian.lie === 'stalls' ? invent() : alter(await changes(...args), guardian.lie);
  reports.page = async (asked: { subjects: unknown[] }, ...rest: unknown[]) => {
    const truth = await page(
      guardian.lie === 'stalls' ? { ...asked, subjects: asked.subjects.slice(0, 1) } : asked,
      ...rest,
    );
    return { ...truth, reports: truth.reports.map((report: Listing) => alter(report, guardian.lie)) };
  };
}
