import type { Life } from '../life.js';
import { checkVersionColumns } from './columns.js';
import { fetchForecast } from './forecast.js';
import { checkHoldings } from './holdings.js';
import { checkHome } from './home.js';
import { checkClaimantIsTold, checkMail } from './mail.js';
import { checkPersonalData } from './personal-data.js';
import { checkReleases } from './releases.js';
import { checkConfigSuite } from './suites.js';
import { checkCases } from './truth.js';

/** Compares every guardian that is up with the oracle. It runs whenever time has passed or a guardian has changed. */
export async function audit(life: Life): Promise<void> {
  life.noteClosedClaims();
  if (life.reshare === null) {
    await checkHoldings(life);
    await checkPersonalData(life);
    await checkConfigSuite(life);
    await checkHome(life);
  }
  await checkVersionColumns(life);
  for (const claim of life.owners.flatMap(({ claims }) => claims)) {
    if (claim.closedAt !== null && claim.auditsLeft-- <= 0) continue;
    await fetchForecast(life, claim);
    await checkReleases(life, claim);
    await checkCases(life, claim);
    checkClaimantIsTold(life, claim);
  }
  checkMail(life);
}
