/**
 * The search for the address under which this browser has the owner's keys (docs/adr/devices.md). Only origins travel
 * in its links.
 */
import type { DeviceOverview } from '@wardkeep/client/browser';

interface Search {
  /** Untrusted origins from the link, beginning with the one to return to. */
  readonly tried: readonly string[];
  readonly here: string;
  /** The current guardians' other URLs. The search goes nowhere else. */
  readonly urls: readonly string[];
  /** Rejects if nothing responds there, where the browser would be left on its error page. */
  readonly probe: (url: string) => Promise<unknown>;
}

/** The page that goes on with a search. Its query lists the origins that were tried. */
export const searchPath = (tried: readonly string[]): string =>
  `/backups?${new URLSearchParams(tried.map((origin) => ['tried', origin])).toString()}`;

const originOf = (url: string): string => new URL(url).origin;

/** The link to an untried address that responds or, if there is none, back to the first. */
export async function nextLink({ tried, here, urls, probe }: Search): Promise<string> {
  const untried = urls.filter((url) => !tried.includes(originOf(url)));
  const next = await Promise.any(untried.map((url) => probe(url).then(() => url))).catch(() => null);
  // The target is listed too, so that an address that redirects is not tried for ever.
  if (next !== null) return `${next}/#${searchPath([...new Set([...tried, here, originOf(next)])])}`;
  const start = urls.find((url) => originOf(url) === tried[0]);
  return `${start === undefined ? '' : `${start}/`}#/backups?not-found`;
}

/** Whether the search stops here. Any key in use stops it: browsers erase the data of sites that only redirect. */
export function hasKeysInUse(
  { backups, enrolments, claims, joins }: Pick<DeviceOverview, 'backups' | 'enrolments' | 'claims' | 'joins'>,
  takenOver: readonly string[],
): boolean {
  return (
    backups.some(({ backupId }) => !takenOver.includes(backupId)) ||
    claims.some(({ isFinished }) => isFinished !== true) ||
    enrolments.length + joins.length > 0
  );
}
