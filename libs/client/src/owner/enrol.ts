/** Enrols a backup: encrypts it on the device, stages it with every guardian, then commits it. */
import { backupIdOf, type FederationId } from '@wardkeep/protocol/internal';
import { clockCorrection, TOLERANCE_MS } from '../core/clock-correction.js';
import {
  openFederation,
  readState,
  TooFewGuardiansError,
  type ClientContext,
  type JoinedFederation,
} from '../core/index.js';
import {
  stageAndCommit,
  clampReceipts,
  receiptsNeeded,
  type ReceiptOptions,
  type EnrolmentResult,
} from './enrolment/stage-and-commit.js';
import { itemsUnderNameOf } from './enrolment/claimed-name.js';
import { isUnattendedVersion } from './enrolment/stored-enrolment.js';
import { requireClaimsAnswered } from './open-claims.js';
import { InviteTurn } from './enrolment/invite-turn.js';
import { isKeyReported } from './enrolment/refused-key.js';
import { requireSoundBackup } from './enrolment/require-sound.js';
import { LATEST_NUMBER_FIELDS } from './enrolment/stage.js';
import {
  FIRST_NUMBERS,
  ownerOf,
  sealVersion,
  storeVersion,
  type VersionNumbers,
  type VersionToEnrol,
} from './enrolment/seal-version.js';
import { nameVaultShares } from './inspect-vault-shares.js';
import { lineageOf } from './life-events/lineage.js';
import type { DeviceOwnerKey } from './owner-key.js';
import { continueEnrolment } from './resume-enrolment.js';
import { refreshFederation, refreshIfStale } from '../core/refresh-federation.js';
import { hasChangedKeys, isEpochMismatch } from '../core/across-epochs.js';
import { oneSavingAtATime } from '../core/one-at-a-time.js';
import { preconnect } from '../core/transport.js';
import { beginOperation } from '../core/spare-time.js';

/** Input to {@link enrol}. */
export interface EnrolRequest extends VersionToEnrol, ReceiptOptions {
  /** Optional if the device has joined only one federation. */
  readonly federationId?: FederationId | undefined;
  /**
   * The owner agrees to a new owner key if guardians refuse a new backup with `OWNER_KEY_OVERRIDDEN`. That key is a separate
   * owner: its vetoes and check-ins do not count for her earlier items. Later backups use it too.
   */
  readonly mayMakeNewKey?: boolean | undefined;
}

interface VersionRequest extends EnrolRequest {
  /** Marks a recovery's own renewal. It saves nothing new, so no claim holds it up. */
  readonly isRecovered?: boolean;
  /** Leaves the version pending rather than wait long for a slow guardian. */
  readonly isBrief?: boolean;
  readonly isNewMemorable?: boolean | undefined;
}

/** Bounds resealing after guardians report a higher version number or a new epoch. */
const MAX_ATTEMPTS = 3;

/**
 * Enrols a new backup. The device encrypts and splits it, every guardian verifies and stores its parts, and the device
 * commits once it has enough signed receipts. `resumeEnrolment` continues an interrupted enrolment. Calls on one store run
 * one at a time, and a call that repeats a running one shares its result.
 *
 * @example
 * ```ts
 * const { backupId, isUnderHeld } = await enrol(context, {
 *   identity: { surname: 'Eriksson', givenNames: 'Anna Maria', dateOfBirth: '1974-08-12' },
 *   memorable: 'the boat we called Margit',
 *   secrets: [{ label: 'wallet', kind: 'bip39', bytes: SecretBytes.from(utf8(mnemonic)) }],
 * });
 * ```
 * @returns the guardians that hold parts; the backup is under-replicated until all of them do
 * @throws ClaimOpenError if a claim is open on the device's backups under this name; nothing is stored
 * @throws TooFewGuardiansError with every guardian's outcome; the pending enrolment stays stored
 * @throws RefusedError OWNER_KEY_OVERRIDDEN if the device's key is reported stolen; nothing stays stored. See `mayMakeNewKey`
 * @throws RefusedError INVITE_USED_UP, and nothing stays stored; INVITE_HELD while unfinished enrolments hold the last uses
 * @throws InputError NOT_JOINED, INPUT_INVALID, VAULT_SHARE_DAMAGED, VAULT_PASSWORD_WRONG, VAULT_SHARES_TOGETHER
 * @throws InputError SECRET_BROKEN if a checksum fails, or a file is blank or a shortcut. The kind `note` takes any text
 * @throws InputError MEMORABLE_MISSING without `memorable` or `lock`; GROUND_MISSING, UPDATE_PUT_OFF with `lock`
 * @throws InputError SECRET_UNCHECKED if a page cannot fetch the word lists for a seed
 * @throws ProtocolError as `normalizeIdentity`, `requireWholeName` and `sealBackup`
 */
export function enrol(context: ClientContext, request: EnrolRequest): Promise<EnrolmentResult> {
  return oneSavingAtATime(context, ['enrol', request], async () => {
    context = await beginOperation(context);
    await requireSoundBackup(request);
    return enrolVersion(context, request, FIRST_NUMBERS);
  });
}

/** Enrols one version of a backup with the federation that the request names. */
export async function enrolVersion(
  context: ClientContext,
  request: VersionRequest,
  numbers: VersionNumbers,
): Promise<EnrolmentResult> {
  return sealAndEnrol(context, await openFederation(context, request.federationId), request, numbers);
}

/**
 * Seals a version for the current guardians, stores it, then stages and commits it. It is resealed with higher numbers
 * after an epoch transition, or if guardians know a version that this device has lost track of.
 *
 * @param joining - a join in progress, which replaces the freshness check
 */
export async function sealAndEnrol(
  context: ClientContext,
  federation: JoinedFederation,
  request: VersionRequest,
  numbers: VersionNumbers,
  joining?: Promise<JoinedFederation>,
): Promise<EnrolmentResult> {
  // Awaited later; this prevents an unhandled rejection in the meantime.
  joining?.catch(() => undefined);
  const owner = ownerOf(context, await readState(context), federation, numbers);
  const turn = new InviteTurn(context, owner);
  try {
    return await enrolWithKey(context, federation, request, numbers, { joining, owner, turn });
  } catch (error) {
    await turn.leave();
    throw error;
  }
}

async function enrolWithKey(
  context: ClientContext,
  federation: JoinedFederation,
  request: VersionRequest,
  numbers: VersionNumbers,
  { joining, owner, turn }: { joining: Promise<JoinedFederation> | undefined; owner: DeviceOwnerKey; turn: InviteTurn },
): Promise<EnrolmentResult> {
  receiptsNeeded(federation, request);
  const backupId = numbers.origin === null ? null : backupIdOf(numbers.origin);
  const named = await nameVaultShares(context, request.secrets, {
    federationId: federation.federationId,
    backupId,
    despite: request.despite,
  });
  // Connections open while Argon2id runs. A join contacts every guardian itself.
  if (joining === undefined)
    for (const [url] of federation.urls.values()) if (url !== undefined) preconnect(context.transport, url);
  const lineage = request.isRecovered === true ? {} : await lineageOf(context, request, backupId);
  // The join stores whether the invite was her slip.
  if (request.lock === 'name') await joining;
  let next: NextTry = { federation, numbers: { ...numbers, lineage } };
  let confirming = joining;
  // Resealing asks about claims no second time, or a new one for each attempt could keep her from saving.
  let mustAsk = request.isRecovered !== true;
  const mayMakeNewKey = request.mayMakeNewKey === true && numbers.origin === null && numbers.hasNewKey !== true;
  for (let attempt = 1; ; attempt++) {
    const correction = clockCorrection(context, federation);
    // The freshness check and the turn overlap with Argon2id, and finish before anything is stored.
    const confirmed = confirming ?? refreshIfStale(context, next.federation);
    const isFirst = attempt === 1 && numbers.origin === null;
    const [current, sealed] = await Promise.all([
      confirmed,
      sealVersion(context, next.federation, request, named, next.numbers, owner),
      isFirst && confirmed.then((fresh) => turn.take(fresh)),
    ]);
    confirming = undefined;
    const isMisdated = attempt === 1 && Math.abs(clockCorrection(context, current) - correction) > TOLERANCE_MS;
    if (isMisdated || current.config.id !== next.federation.config.id) {
      next = { ...next, federation: current };
      continue;
    }
    const beforeCommit: Check | undefined = mustAsk ? await askAboutClaims(context, current, sealed) : undefined;
    mustAsk = beforeCommit !== undefined;
    const stored = await storeVersion(context, sealed, numbers);
    const used = { ...next.numbers, origin: sealed.origin };
    const options = { ...clampReceipts(current, request), isUnattended: request.isUnattended };
    try {
      return await stageAndCommit(context, current, stored, { ...options, isBrief: request.isBrief, beforeCommit });
    } catch (error) {
      if (isKeyReported(error) && mayMakeNewKey)
        return sealAndEnrol(context, current, request, { ...FIRST_NUMBERS, hasNewKey: true });
      if (attempt >= MAX_ATTEMPTS) throw error;
      const latest = isEpochMismatch(error) ? await refreshFederation(context, current.federationId) : current;
      const isMoved = latest.config.id !== current.config.id;
      // A restored guardian signs with a new key, but still opens its parcel, so the version needs no resealing.
      if (!isMoved && hasChangedKeys(latest.membership, current.membership))
        return continueEnrolment(
          context,
          stored.backupId,
          { ...options, undoesDeletion: true },
          beforeCommit === undefined,
        );
      const higher = isMoved ? nextNumbers(used) : higherNumbers(error, used);
      if (higher === null) throw error;
      next = { federation: latest, numbers: higher };
    }
  }
}

type Check = () => Promise<void>;

/**
 * Asks before anything is stored. With too few guardians the version is stored all the same, so that it can be resumed.
 *
 * @returns the check that must then pass before the commit
 */
async function askAboutClaims(
  context: ClientContext,
  federation: JoinedFederation,
  { entry, lookupId }: Awaited<ReturnType<typeof sealVersion>>,
): Promise<Check | undefined> {
  const items = itemsUnderNameOf(await readState(context), entry, lookupId, context.clock.now());
  const act = isUnattendedVersion(entry) ? 'unattended' : 'saving';
  const check = () => requireClaimsAnswered(context, federation, { act, items });
  try {
    await check();
    return undefined;
  } catch (error) {
    if (error instanceof TooFewGuardiansError) return check;
    throw error;
  }
}

interface NextTry {
  readonly federation: JoinedFederation;
  readonly numbers: VersionNumbers;
}

/** A staged version number is never reused, because two signed manifests with one number would be an equivocation. */
const nextNumbers = (numbers: VersionNumbers): VersionNumbers => ({
  ...numbers,
  backupVersion: numbers.backupVersion + 1,
  policyNumber: numbers.policyNumber + 1,
});

/** Numbers above those that guardians reported in their rejections; null if they reported nothing higher. */
function higherNumbers(error: unknown, numbers: VersionNumbers): VersionNumbers | null {
  if (!(error instanceof TooFewGuardiansError)) return null;
  const known = { latestVersion: 0, latestPolicy: 0 };
  for (const outcome of error.outcomes) {
    if (outcome.kind !== 'refused') continue;
    for (const name of LATEST_NUMBER_FIELDS) {
      const value = outcome.error.extras[name];
      if (Number.isSafeInteger(value)) known[name] = Math.max(known[name], value as number);
    }
  }
  if (known.latestVersion < numbers.backupVersion && known.latestPolicy < numbers.policyNumber) return null;
  // Both rise, because the other guardians may have staged this attempt.
  const backupVersion = Math.max(numbers.backupVersion, known.latestVersion) + 1;
  const policyNumber = Math.max(numbers.policyNumber, known.latestPolicy) + 1;
  // A Byzantine guardian must not be able to exhaust the number range.
  if (backupVersion > numbers.backupVersion + 1000 || policyNumber > numbers.policyNumber + 1000) return null;
  return { ...numbers, backupVersion, policyNumber };
}
