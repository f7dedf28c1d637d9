// A key, app password or grant that the node had when a reshare followed a theft (docs/adr/copies.md).
import { z } from 'zod';

const HOUR_MS = 3_600_000;
const TRY_EVERY_MS = 23 * HOUR_MS;
/** A storage that its guardian has left may never answer again. */
const GIVE_UP_MS = 30 * 24 * HOUR_MS;

export const ExposedLogin = z.object({
  /** The form, or the remote with its configuration, encrypted at rest. */
  sealed: z.string(),
  /** The storage's line, without credentials. */
  storage: z.string(),
  notedAt: z.int(),
  triedAt: z.int().nullable(),
  workedAt: z.int().nullable(),
  /** The first refusal since it last worked. */
  refusedAt: z.int().nullable(),
});
export type ExposedLogin = z.infer<typeof ExposedLogin>;

export type Verdict = 'works' | 'refused' | 'unknown';

export const isDue = ({ triedAt }: ExposedLogin, now: number): boolean =>
  triedAt === null || Math.abs(now - triedAt) >= TRY_EVERY_MS;

/**
 * A refusal ends the warning. It may have been a proxy's, so the login is forgotten only after another a day later.
 *
 * @returns Null once the node need not keep the login.
 */
export function afterTry(login: ExposedLogin, verdict: Verdict, now: number): ExposedLogin | null {
  const tried = { ...login, triedAt: now };
  if (verdict === 'works') return { ...tried, workedAt: now, refusedAt: null };
  if (verdict === 'unknown') return now - (login.workedAt ?? login.notedAt) < GIVE_UP_MS ? tried : null;
  const refusedAt = login.refusedAt ?? now;
  return now - refusedAt < TRY_EVERY_MS ? { ...tried, refusedAt } : null;
}

/** A key file can be replaced under its name, so a saved configuration that names one would go on working with the new key. */
export const namesKeyFile = (config: string): boolean =>
  /^[ \t]*\w*(key|account|credentials|principal)_file[ \t]*=[ \t]*\S/m.test(config);
