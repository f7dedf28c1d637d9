// Safety, liveness and the guess limit, for each guardian by itself: a quorum would hide one guardian that enforces the wrong rules.
import { buildAttemptRequest, encodeBodyWhole, type SealedConfig, type StatementId } from '@wardkeep/protocol/internal';
import { dayOf, type Life } from '../life.js';
import { type Expectation, GUESS_LIMIT } from '../oracle/release.js';
import { type RealClaim, type RealVersion, targetsOf } from '../people.js';

/** Above every limit. A guardian that would serve the claim responds with `PATH_LOCKED`, and no guess is spent. */
const PROBE_ATTEMPT = 1000;
const PROBED_VERSIONS = 2;

export const explain = ({ verdict, reason, date }: Expectation): string =>
  `the oracle says "${verdict}": ${reason}${date === undefined ? '' : ` ${dayOf(date)}`}`;

/** Asks every guardian for a ticket on the newest versions, as a claimant with a client of their own could. */
export async function checkReleases(life: Life, claim: RealClaim): Promise<void> {
  const newest = claim.owner.items.flatMap(({ versions }) => versions.slice(-PROBED_VERSIONS));
  for (const version of new Set([...newest, ...targetsOf(claim)])) {
    const body = buildProbe(life, claim, version);
    for (const guardian of life.federation.up) {
      const response = await guardian.serve('public', { method: 'POST', path: '/v1/attempts/ticket', body });
      const code = response?.body.code ?? 'no error';
      const expected = life.expect(claim, version, guardian);
      const subject = `${version.name} to ${claim.name}`;
      life.options.coverage.countVerdict(expected.verdict);
      if (code === 'PATH_LOCKED' || response?.status === 200) {
        if (expected.verdict === 'never')
          life.fail('safety', `${guardian.name} would release ${subject}; ${explain(expected)}`);
        const { guessesLeft } = response!.body;
        const wrong = version.wrongGuesses[claim.kind];
        if (guessesLeft > GUESS_LIMIT - wrong)
          life.fail('guesses', `${guardian.name} allows ${guessesLeft} more guesses at ${version.name} after ${wrong}`);
        continue;
      }
      // Nothing is released during a freeze, by a guardian without intact shares, or from an incomplete record.
      const isExcused = !life.isQuiet || version.isLost || version.damagedOn.has(guardian);
      if (expected.verdict === 'must' && !isExcused)
        life.fail('liveness', `${guardian.name} refuses ${subject} with ${code}; ${explain(expected)}`);
    }
  }
}

function buildProbe(life: Life, claim: RealClaim, { manifestId }: RealVersion) {
  const { key, federationId } = claim.session;
  const { epoch, configId } = life.federation.current;
  const fields = { configId: configId as StatementId, manifestId, claimId: claim.claimId, path: claim.kind };
  const attempt = { ...fields, attempt: PROBE_ATTEMPT, alphaDigest: manifestId };
  const request = buildAttemptRequest(attempt, { federationId, epoch } as SealedConfig, key, Date.now());
  return encodeBodyWhole({ request: request.text });
}
