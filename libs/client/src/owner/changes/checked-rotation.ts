/** Renews a backup only with the owner's consent to what the new version may lose. */
import { cryptoReady, fromUtf8 } from '@wardkeep/crypto/internal';
import { DEFAULT_INHERITANCE, parseEnvelopeOf, type PathHeader } from '@wardkeep/protocol/internal';
import { RefusedError, TooFewGuardiansError, type ClientContext } from '../../internal/index.js';
import { fetchLatestVersion, withNewest } from '../enrolment/latest-version.js';
import { lookupIdOf, policyOf } from '../enrolment/seal-version.js';
import type { EnrolmentResult } from '../enrolment/stage-and-commit.js';
import { nameVaultShares } from '../inspect-vault-shares.js';
import { openOwnBackup } from '../owner-statement.js';
import { readPlan } from '../read-policy.js';
import { rehearse } from '../rehearse.js';
import { inheritedSettings, rotate, type RotateRequest } from '../rotate.js';
import { testSecretPhrase } from '../test-secret-phrase.js';
import { comparePolicies } from './compare-policies.js';
import { compareSecrets } from './compare-secrets.js';
import { contentsOf, type Contents } from './contents.js';
import { previewOf, requireConsent, type ChangePreview, type Consent, type Difference } from './difference.js';

type MemorableChange = 'replaced' | 'unknown' | null;

/**
 * Compares a renewal with the newest version. It tests the memorable information with `rehearse`, so another text costs
 * one of the version's three rehearsal guesses.
 *
 * @example
 * ```ts
 * const { differences } = await previewRotation(context, { backupId, identity, secrets, memorable });
 * ```
 * @throws InputError NOT_JOINED, NOT_ENROLLED, INPUT_INVALID, VAULT_SHARE_REPLACED
 */
export async function previewRotation(context: ClientContext, request: RotateRequest): Promise<ChangePreview> {
  const { previewWith } = await compare(context, request);
  return previewWith(await compareMemorable(context, request));
}

/**
 * Replaces a backup with a new version, if the owner has agreed to the differences.
 *
 * @example
 * ```ts
 * const request = { backupId, identity, secrets, memorable };
 * const { differences, consent } = await previewRotation(context, request);
 * // Show the differences, and continue only if the owner agrees.
 * await rotateChecked(context, { ...request, consent });
 * ```
 * @throws InputError CHANGE_NOT_CONFIRMED, and as `rotate`
 */
export async function rotateChecked(
  context: ClientContext,
  request: RotateRequest & Consent,
): Promise<EnrolmentResult> {
  const { previewWith, filled } = await compare(context, request);
  // A consent cannot name the text, or it would test guesses. So a text that was reported as unchanged is tested again.
  const accepted = [previewWith('replaced'), previewWith('unknown')].find(({ consent }) => consent === request.consent);
  requireConsent(accepted ?? previewWith(await compareMemorable(context, request)), request);
  return rotate(context, filled);
}

async function compare(context: ClientContext, request: RotateRequest) {
  await cryptoReady();
  const { backupId, despite } = request;
  const { federation, stored, owner } = await openOwnBackup(context, backupId, request.federationId);
  const { secrets } = await nameVaultShares(context, request.secrets, {
    federationId: stored.federationId,
    backupId,
    despite,
  });
  const newest = withNewest(stored, await fetchLatestVersion(context, federation, owner, backupId));
  const identity = await lookupIdOf(request.identity, federation, context.clock.now());
  const before = newest.manifest === stored.manifest ? stored.contents : undefined;
  const after = contentsOf(backupId, identity, secrets);
  // A backup that kept the name of a dropped secret would be reported as still holding it.
  const hasNamesake = (contents?: Contents) => contents?.secrets.some(({ label }) => label === stored.label) === true;
  const label = request.label ?? (hasNamesake(before) && !hasNamesake(after) ? secrets[0]?.label : undefined);
  const filled = { ...request, ...(await inheritedSettings(newest, owner, request)), label };
  const { paths } = parseEnvelopeOf(newest.manifest, 'manifest').body.header;
  const { body } = parseEnvelopeOf(newest.policy, 'policy');
  const forHeirs = filled.inheritance ?? undefined;
  const policy = policyOf(filled, forHeirs && (forHeirs.policy ?? DEFAULT_INHERITANCE), body.number + 1);
  const differences = compareContents(before, after);
  const change = await comparePhrase(context, paths.inheritance, filled);
  if (change !== null) differences.push({ change, subject: 'phrase' });
  differences.push(...comparePolicies(body, await readPlan(newest, owner), policy, federation));
  const previewWith = (memorable: MemorableChange): ChangePreview =>
    previewOf(
      backupId,
      body.number,
      memorable === null ? differences : [...differences, { change: memorable, subject: 'memorable' }],
    );
  return { filled, previewWith };
}

function compareContents(before: Contents | undefined, after: Contents): Difference[] {
  if (before === undefined)
    return [
      { change: 'unknown', subject: 'contents' },
      { change: 'unknown', subject: 'identity' },
    ];
  const secrets = compareSecrets(before.secrets, after.secrets);
  return before.identity === after.identity ? secrets : [...secrets, { change: 'replaced', subject: 'identity' }];
}

async function comparePhrase(
  context: ClientContext,
  before: PathHeader | undefined,
  { inheritance, backupId, federationId }: RotateRequest,
): Promise<Difference['change'] | null> {
  const given = inheritance?.phrase ?? null;
  if (before?.unlock !== 'phrase') return given === null ? null : 'added';
  if (given === null) return 'dropped';
  const phrase = typeof given === 'string' ? given : fromUtf8(given.reveal());
  const match = await testSecretPhrase(context, { backupId, federationId, phrase });
  return ({ match: null, mismatch: 'replaced', unknown: 'unknown' } as const)[match];
}

/** Rehearses the text. A backup that guardians cannot rehearse must still be renewable, since that repairs it. */
async function compareMemorable(
  context: ClientContext,
  { backupId, federationId, memorable }: RotateRequest,
): Promise<MemorableChange> {
  if (memorable === null) return null;
  try {
    const { outcome } = await rehearse(context, { backupId, federationId, memorable });
    if (outcome === 'right' || outcome === 'heirs-only') return null;
    return outcome === 'wrong' ? 'replaced' : 'unknown';
  } catch (error) {
    if (error instanceof TooFewGuardiansError || error instanceof RefusedError) return 'unknown';
    throw error;
  }
}
