// Promise 10: with no further statement or fault, "ready" is followed by a release, and "lost" or "stopped" by none.
import { type ClaimStatusReport, opensNow, readState } from '@wardkeep/client/internal';
import { dayOf, type Life } from '../life.js';
import type { RealClaim, RealVersion } from '../people.js';
import { fetchCheckedStatus } from './seeds.js';

const ENDS = ['stopped', 'lost', 'not-found'];

/** What a claimant was last told, and how much had happened by then. */
export interface Forecast {
  readonly report: ClaimStatusReport;
  readonly at: number;
  readonly happenings: number;
}

export function noteForecast(life: Life, claim: RealClaim, report: ClaimStatusReport): void {
  // An end must last, so the first report of one stands until something happens.
  if (ENDS.includes(standingForecast(life, claim)?.report.outlook ?? '')) return;
  claim.forecast = { report, at: Date.now(), happenings: life.happenings };
}

const standingForecast = (life: Life, { forecast }: RealClaim): Forecast | undefined =>
  forecast?.happenings === life.happenings && life.isQuiet ? forecast : undefined;

/** The claimant looks at her claim. An owner with a will does not, because her device would take it over. */
export async function fetchForecast(life: Life, claim: RealClaim): Promise<void> {
  const { kind, owner, device, claimId } = claim;
  if (!life.isQuiet || claim.mayBeClosed || (kind === 'recovery' && owner.items.some(({ form }) => form === 'will')))
    return;
  if (life.federation.up.some(({ heldSince }) => heldSince > claim.openedAt) || life.federation.up.length === 0) return;
  const { claims } = await readState(device.context);
  if (claims.some((each) => each.claimId === claimId)) noteForecast(life, claim, await fetchCheckedStatus(life, claim));
}

function isToldReady(life: Life, claim: RealClaim, { manifestId }: RealVersion): boolean {
  const forecast = standingForecast(life, claim);
  if (forecast === undefined || Date.now() - forecast.at > 10_000) return false;
  return forecast.report.backups.some(
    (each) => each.manifestId === manifestId && opensNow(each) && each.guessesLeft > 0,
  );
}

/**
 * Compares the forecast with what happens when the claimant asks for a version.
 *
 * @param refusal - why she gets nothing; null if she gets it
 */
export function checkForecast(life: Life, claim: RealClaim, version: RealVersion, refusal: string | null): void {
  const forecast = standingForecast(life, claim);
  if (forecast === undefined) return;
  const told = `${claim.name} was told on ${dayOf(forecast.at)} that ${version.name} is`;
  if (refusal !== null) {
    if (isToldReady(life, claim, version)) life.fail('forecast', `${told} ready, but gets ${refusal}`);
    return;
  }
  const { outlook, backups } = forecast.report;
  const { status = outlook } = backups.find(({ manifestId }) => manifestId === version.manifestId) ?? {};
  if (ENDS.includes(outlook) || status === 'vetoed' || status === 'expired')
    life.fail('forecast', `${told} ${status}, but it opens`);
}
