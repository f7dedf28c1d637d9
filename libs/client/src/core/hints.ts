/** Members of a request that only save bytes or order devices. No caller relies on a guardian heeding them. */
import type { TransportResponse } from './transport.js';

const HINTS = new Set(['known', 'only', 'turn']);

/**
 * The app is published before guardians upgrade, and a hint must not cost her the sight of a claim meanwhile.
 *
 * @returns the body to send instead; null if it had no hint, or was not refused as invalid
 */
export function withoutRefusedHints(body: object | undefined, response: TransportResponse): object | null {
  if (response.status !== 400 || (response.body as { code?: unknown } | null)?.code !== 'BODY_INVALID') return null;
  const members = Object.entries(body ?? {});
  const kept = members.filter(([name]) => !HINTS.has(name));
  return kept.length === members.length ? null : Object.fromEntries(kept);
}
