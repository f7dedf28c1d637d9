// Safety, liveness and the guess limit, for each guardian by itself: a quorum would hide one guardian that enforces the wrong rules.
import { buildAttemptRequest, encodeBodyWhole, type SealedConfig, type StatementId } from '@wardkeep/protocol/internal';
import { dayOf, type Life } from '../life.js';
import { DAY, type Kind } from '../oracle/history.js';
import { type Expectation, guessLimitOf, pathOf } from '../oracle/release.js';
import { fits, type RealClaim, targetsOf } from '../people.js';
import { checkToldOfExpiry } from './deadlines.js';
import { checkForecast } from './forecast.js';

/** Above every limit. A guardian that would serve the claim responds with `PATH_LOCKED`, and no guess is spent. */
const PROBE_ATTEMPT = 1000;
/** The second is the response on a path without a phrase. */
const WOULD_SERVE = ['PATH_LOCKED', 'ATTEMPTS_TOO_MANY'];
const PROBED_VERSIONS = 2;

export const explain = ({ verdict, reason, date }: Expectation): string =>
  `the oracle says "${verdict}": ${reason}${date === undefined ? '' : ` ${dayOf(date)}`}`;

/** Asks every guardian for a ticket on the newest versions, as a claimant with a client of their own could. */
export async function checkReleases(life: Life, claim: RealClaim): Promise<void> {
  const newest = claim.owner.items.flatMap(({ versions }) => versions.slice(-PROBED_VERSIONS));
  for (const version of new Set([...newest, ...targetsOf(claim)])) {
    const body = buildProbe(life, claim, version.manifestId, pathOf(claim, version.item));
    const codes = new Set<string>();
    let serving = 0;
    for (const guardian of life.federation.guardians.filter(({ isUp, isCutOff }) => isUp || isCutOff)) {
      const response = await guardian.serve('public', { method: 'POST', path: '/v1/attempts/ticket', body });
      const code = response?.body.code ?? 'no error';
      if (guardian.isUp) codes.add(code);
      const expected = life.expect(claim, version, guardian);
      const subject = `${version.name} to ${claim.name}`;
      life.options.coverage.countVerdict(expected.verdict);
      if (WOULD_SERVE.includes(code) || response?.status === 200) {
        if (expected.verdict === 'never')
          life.fail('safety', `${guardian.name} would release ${subject}; ${explain(expected)}`);
        if (guardian.isUp) serving++;
        const { guessesLeft } = response!.body;
        const wrong = version.wrongGuesses[pathOf(claim, version.item)];
        if (!version.isByName && guessesLeft > Math.max(0, guessLimitOf(claim, version.item) - wrong))
          life.fail('guesses', `${guardian.name} allows ${guessesLeft} more guesses at ${version.name} after ${wrong}`);
        continue;
      }
      // Nothing is released during a freeze, by a guardian without intact shares, or from an incomplete record.
      const isExcused = !life.isQuiet || guardian.isCutOff || version.isLost || version.damagedOn.has(guardian);
      if (expected.verdict === 'must' && !isExcused)
        life.fail('liveness', `${guardian.name} refuses ${subject} with ${code}; ${explain(expected)}`);
    }
    // A ticket for a version that is lost opens nothing.
    if (serving < life.federation.size.q) checkForecast(life, claim, version, [...codes].join());
    else if (!version.isLost) checkForecast(life, claim, version, null);
    if ([...codes].join() === 'CLAIM_EXPIRED') await checkToldOfExpiry(life, claim, version);
  }
  await checkLookalikes(life, claim);
}

/** Somebody else's backup under her name opens only to a claimant whom it fits, and after a week (promises 1 and 2). */
async function checkLookalikes(life: Life, claim: RealClaim): Promise<void> {
  for (const each of claim.owner.lookalikes) {
    if (fits(claim, each) && Date.now() >= claim.openedAt + 7 * DAY) continue;
    const body = buildProbe(life, claim, each.manifestId, each.hasHeir ? claim.kind : 'recovery');
    for (const guardian of life.federation.up) {
      const response = await guardian.serve('public', { method: 'POST', path: '/v1/attempts/ticket', body });
      if (WOULD_SERVE.includes(response?.body.code) || response?.status === 200)
        life.fail('safety', `${guardian.name} would release ${each.name} to ${claim.name}`);
    }
  }
}

function buildProbe(life: Life, claim: RealClaim, manifestId: StatementId, path: Kind) {
  const { key, federationId } = claim.session;
  const { epoch, configId } = life.federation.current;
  const fields = { configId: configId as StatementId, manifestId, claimId: claim.claimId, path };
  const attempt = { ...fields, attempt: PROBE_ATTEMPT, alphaDigest: manifestId };
  const request = buildAttemptRequest(attempt, { federationId, epoch } as SealedConfig, key, Date.now());
  return encodeBodyWhole({ request: request.text });
}
