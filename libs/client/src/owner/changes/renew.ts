/** Renews a backup only with the owner's consent to what the new version may lose. */
import { cryptoReady, fromUtf8, type SigningKey } from '@wardkeep/crypto/internal';
import {
  DEFAULT_INHERITANCE,
  EMPTY_PLAN,
  findOwnerMail,
  isLockedByName,
  parseEnvelopeOf,
  requireWholeName,
} from '@wardkeep/protocol/internal';
import {
  readState,
  RefusedError,
  TooFewGuardiansError,
  type ClientContext,
  type StoredBackup,
} from '../../core/index.js';
import { oneSavingAtATime } from '../../core/one-at-a-time.js';
import { beginOperation } from '../../core/spare-time.js';
import { findActs, withPendingPolicy } from '../acts/pending-acts.js';
import { changeOtherItems, type OtherItemsReached } from '../change-contact-for-owner.js';
import { requireUndoubted } from '../doubted.js';
import { recoveryLockOf } from '../enrolment/recovery-lock.js';
import { requireChosen } from '../health/open-choice.js';
import { isDeletedElsewhere, requireNotTakenOver } from '../health/standing.js';
import { fetchBackupReport, withNewest } from '../enrolment/latest-version.js';
import { isKeyReported } from '../enrolment/refused-key.js';
import { requireSoundChanges } from '../enrolment/require-sound.js';
import { lookupIdOf, policyOf } from '../enrolment/seal-version.js';
import type { EnrolmentResult } from '../enrolment/stage-and-commit.js';
import { nameVaultShares } from '../inspect-vault-shares.js';
import { openOwnBackup } from '../owner-statement.js';
import { readPlan } from '../read-policy.js';
import { rehearseWith } from '../rehearse.js';
import { commitRenewal, inheritedSettings, type NewVersionRequest } from './commit-renewal.js';
import { testSecretPhrase } from '../test-secret-phrase.js';
import { comparePolicies } from './compare-policies.js';
import { compareSecrets } from './compare-secrets.js';
import { consentTo, needsConsent, notConfirmed, previewOf, type Consent } from './consent.js';
import { describeSecrets, identityCheckOf } from './contents.js';
import type { ChangePreview, Difference, UnknownReason } from './difference.js';
import { renewedLabel } from './renewed-label.js';

/** Input to {@link previewRenewal} and {@link renew}. */
export type RenewRequest = NewVersionRequest;

/** Result of {@link renew}. */
export interface RenewalResult extends EnrolmentResult {
  /** Set if the renewal has changed her warning address, which her other items then get too. */
  readonly otherItems?: OtherItemsReached;
  /**
   * Set if it has added memorable information to a backup that was locked by a name. Tell her that this protects only a new
   * seed: guardians keep the earlier versions, and t of them can open those.
   */
  readonly protectsOnlyNewSeed?: true;
}

/**
 * Compares a renewal with the newest version. It tests the memorable information with `rehearse`, so guardians mail
 * the owner, and another text costs one of the version's three rehearsal guesses. If the memorable information is among
 * the differences, have the owner type it twice. With `lock: 'name'`, before or after, nothing is rehearsed.
 *
 * @example
 * ```ts
 * const { differences } = await previewRenewal(context, { backupId, identity, secrets, memorable });
 * ```
 * @throws InputError NOT_JOINED, NOT_ENROLLED, INPUT_INVALID, VAULT_SHARE_REPLACED, SEED_DOUBTED; ClaimOpenError
 * @throws InputError SECRET_BROKEN as `enrol`, but never for a secret that the backup may already hold
 * @throws RefusedError OWNER_KEY_REPLACED; OWNER_KEY_OVERRIDDEN if guardians refuse the rehearsal with that code
 * @throws ProtocolError as `normalizeIdentity` and `normalizeMemorable`
 */
export async function previewRenewal(context: ClientContext, request: RenewRequest): Promise<ChangePreview> {
  context = await beginOperation(context);
  const renewal = await prepareRenewal(context, request);
  const differences = await compareRenewal(context, renewal);
  return previewOf(differences, renewal.consentFor(replacesMemorable(differences)));
}

/**
 * Replaces a backup with a new version that has new keys and shards, and optionally new secrets or memorable
 * information (docs/protocol/backups.md). This also repairs an under-replicated backup and completes the take-over of a
 * recovered one. The old version stays recoverable until the commit. Guardians then keep it closed until she has it erased
 * (`requestErasure`), and reinstate it only if they override the owner key.
 *
 * The owner must have agreed to the differences. Without `consent` it makes the preview itself, and continues only if
 * nothing can be lost. An omitted label, policy, plan or warning address is kept, even if another of her devices set it.
 * A backup that is locked by a name needs `lock: 'name'` each time, and may be renewed with `isUnattended`.
 * A new address goes to her other items too. For new memorable information or a new phrase, see `listUnfinishedChanges`.
 *
 * @example
 * ```ts
 * const request = { backupId, identity, secrets, memorable };
 * const { differences, consent } = await previewRenewal(context, request);
 * // Show the differences, and continue only if the owner agrees.
 * await renew(context, { ...request, consent });
 * ```
 * @throws InputError CHANGE_NOT_CONFIRMED, and as `previewRenewal` and `enrol`
 */
export function renew(context: ClientContext, request: RenewRequest & Consent): Promise<RenewalResult> {
  return oneSavingAtATime(context, ['renew', request], () => renewWithConsent(context, request));
}

async function renewWithConsent(
  context: ClientContext,
  { consent, ...request }: RenewRequest & Consent,
): Promise<RenewalResult> {
  context = await beginOperation(context);
  const renewal = await prepareRenewal(context, request);
  const isNewMemorable = await requireConsent(context, renewal, consent);
  const { stored, old, policy } = renewal;
  const addsWords = isLockedByName(old) && typeof request.memorable === 'string';
  const result = {
    ...(await commitRenewal(context, { ...renewal.request, isNewMemorable })),
    ...(addsWords && { protectsOnlyNewSeed: true as const }),
  };
  const [before, after] = [old.knownPlan ?? EMPTY_PLAN, policy.plan ?? EMPTY_PLAN];
  const mail = findOwnerMail(after);
  const sharesAddress = ({ keptMail }: StoredBackup): boolean => keptMail === undefined;
  if (mail === null || mail === findOwnerMail(before) || !sharesAddress(stored)) return result;
  // A change of her other items would be a sign of life.
  if (request.isUnattended === true) return result;
  const change = { mail, language: after.owner.language };
  return { ...result, otherItems: await changeOtherItems(context, { stored, before }, sharesAddress, change) };
}

const replacesMemorable = (differences: readonly Difference[]): boolean =>
  differences.some(({ subject, change }) => subject === 'memorable' && change === 'replaced');

/** @returns whether the preview found new memorable information. The consent says so, which saves a second rehearsal */
async function requireConsent(context: ClientContext, renewal: Renewal, consent: string | undefined): Promise<boolean> {
  if (consent === renewal.consentFor(true)) return true;
  if (
    consent === undefined ? needsConsent(await compareRenewal(context, renewal)) : consent !== renewal.consentFor(false)
  )
    throw notConfirmed();
  return false;
}

type Renewal = Awaited<ReturnType<typeof prepareRenewal>>;

/** Finds the version that a renewal replaces, and fills in what the request omits. */
async function prepareRenewal(context: ClientContext, asked: RenewRequest) {
  await cryptoReady();
  const { backupId, despite, identity, memorable, lock } = asked;
  const { federation, stored, owner } = await openOwnBackup(context, backupId, asked.federationId);
  const { federationId } = federation;
  requireUndoubted(stored);
  recoveryLockOf(asked, context.clock.now());
  const { secrets } = await nameVaultShares(context, asked.secrets, { federationId, backupId, despite });
  const report = await fetchBackupReport(context, federation, owner, stored);
  const { latest, standing } = report;
  requireNotTakenOver(standing);
  const state = await readState(context);
  const newest = withPendingPolicy(state, withNewest(stored, latest));
  requireChosen(report, newest, federation.config.size);
  const isDeleted =
    isDeletedElsewhere(standing, stored) && findActs(state, { type: 'deletion', backupId }).length === 0;
  // Whoever deleted it may have changed its conditions too, and she must see that before she brings them back.
  const known = isDeleted ? stored : newest;
  const old = {
    isDeleted,
    knownPolicy: parseEnvelopeOf(known.policy, 'policy').body,
    paths: parseEnvelopeOf(newest.manifest, 'manifest').body.header.paths,
    policy: parseEnvelopeOf(newest.policy, 'policy').body,
    knownPlan: await readPlan(known, owner),
    // Guardians may have committed a renewal whose response was lost.
    contents: [stored, ...state.enrolments].find(({ manifest }) => manifest === newest.manifest)?.contents,
  };
  const { inheritance: heirs, ...kept } = await inheritedSettings(newest, owner, asked);
  const inheritance = heirs && {
    ...heirs,
    policy: heirs.policy ?? old.policy.paths.inheritance ?? DEFAULT_INHERITANCE,
  };
  const label = asked.label ?? renewedLabel(state, stored, [...asked.secrets, ...secrets]);
  const request = { ...asked, ...kept, inheritance, label };
  const policy = policyOf(request, inheritance?.policy, old.policy.number + 1);
  const replaces = [newest.manifest, newest.policy, old.isDeleted];
  const change = { replaces, identity, memorable, lock, secrets, phrase: heirs?.phrase, policy };
  const consentFor = (isNewMemorable: boolean): string => consentTo(context, { ...change, isNewMemorable });
  return { federation, stored, old, request, secrets, policy, consentFor };
}

async function compareRenewal(context: ClientContext, renewal: Renewal): Promise<Difference[]> {
  const { federation, old, request, secrets, policy } = renewal;
  // These reject unusable input before it costs a rehearsal.
  const identity = await compareIdentity(context, renewal);
  const phrase = await comparePhrase(context, renewal);
  const rehearsed = await rehearseRenewal(context, renewal);
  const [claimKey, reason] = typeof rehearsed === 'string' ? [null, rehearsed] : [rehearsed, null];
  const held = old.contents?.secrets;
  const described = await describeSecrets(request.backupId, secrets, claimKey);
  if (held !== undefined) await requireSoundChanges(request.secrets, described, held);
  return [
    ...(old.isDeleted ? [{ change: 'dropped', subject: 'deletion' } as const] : []),
    ...(held === undefined ? [notRecorded('contents')] : compareSecrets(held, described, reason ?? 'not-recorded')),
    ...identity,
    ...compareLocks(renewal, reason),
    ...phrase,
    ...comparePolicies(old.knownPolicy, old.knownPlan, policy, federation),
  ];
}

const notRecorded = (subject: Difference['subject']): Difference => ({
  change: 'unknown',
  subject,
  reason: 'not-recorded',
});

async function compareIdentity(context: ClientContext, { federation, old, request }: Renewal): Promise<Difference[]> {
  const lookupId = await lookupIdOf(request.identity, federation, context.clock.now());
  if (old.contents === undefined) return [notRecorded('identity')];
  const isSame = old.contents.identity === identityCheckOf(request.backupId, lookupId);
  if (isSame) return [];
  if (!(request.identity instanceof Uint8Array)) requireWholeName(request.identity);
  return [{ change: 'replaced', subject: 'identity' }];
}

async function comparePhrase(context: ClientContext, { old, request }: Renewal): Promise<Difference[]> {
  const { inheritance, backupId, federationId } = request;
  const given = inheritance?.phrase ?? null;
  if (old.paths.inheritance?.unlock !== 'phrase') return given === null ? [] : [{ change: 'added', subject: 'phrase' }];
  if (given === null) return [{ change: 'dropped', subject: 'phrase' }];
  const phrase = typeof given === 'string' ? given : fromUtf8(given.reveal());
  const match = await testSecretPhrase(context, { backupId, federationId, phrase });
  if (match === 'unknown') return [notRecorded('phrase')];
  return match === 'match' ? [] : [{ change: 'replaced', subject: 'phrase' }];
}

/** @param reason - null after a right rehearsal */
function compareLocks({ old, request }: Renewal, reason: UnknownReason | null): Difference[] {
  const subject = 'memorable';
  if (request.lock === 'name')
    return old.paths.recovery?.unlock === 'memorable' ? [{ change: 'dropped', subject }] : [];
  if (request.memorable === null || reason === null || reason === 'heirs-only') return [];
  if (reason === 'locked-by-name') return [{ change: 'added', subject }];
  return [reason === 'other-memorable' ? { change: 'replaced', subject } : { change: 'unknown', subject, reason }];
}

/** @returns the old version's claim key if the memorable information is unchanged, otherwise why there is none */
async function rehearseRenewal(context: ClientContext, { old, request }: Renewal): Promise<SigningKey | UnknownReason> {
  const { backupId, federationId, memorable, isNewMemorable } = request;
  if (old.paths.recovery === undefined) return 'heirs-only';
  if (isLockedByName(old)) return 'locked-by-name';
  if (typeof memorable !== 'string' || isNewMemorable === true) return 'other-memorable';
  try {
    const keys: SigningKey[] = [];
    const rehearsal = { backupId, federationId, memorable, mayBeDeleted: true, isForSaving: true } as const;
    const { outcome } = await rehearseWith(context, rehearsal, (key) => keys.push(key));
    return outcome === 'right' || outcome === 'wrong' ? (keys[0] ?? 'other-memorable') : outcome;
  } catch (error) {
    // Guardians would refuse the renewal for the same reason.
    if (isKeyReported(error)) throw error;
    // A backup that guardians cannot rehearse must still be renewable, since that repairs it.
    if (error instanceof TooFewGuardiansError) return 'unavailable';
    if (error instanceof RefusedError) return error.code === 'REHEARSALS_TOO_MANY' ? 'used-up' : 'unavailable';
    throw error;
  }
}
