/** Shared by all operations. The package's public names are listed in `../current.ts`. */
export { groupByAgreement, median, thresholdTime } from './agree.js';
export { learnAnnouncements } from './announcements.js';
export { collect, type Collected } from './collect.js';
export { clientContext, systemClock, withProgress, type ClientContext } from './context.js';
export { findClockSkew } from './device-clock.js';
export {
  ClaimClosedError,
  ClaimOpenError,
  type OpenClaim,
  type Dispute,
  FederationSplitError,
  InputError,
  NotApprovedError,
  PathLockedError,
  SeveralVersionsError,
  TooFewGuardiansError,
  WrongMemorableError,
  type ClaimableVersion,
} from './errors.js';
export {
  federationOf,
  getFederationState,
  guardiansOf,
  openFederation,
  requireNotSplit,
  type JoinedFederation,
} from './federation.js';
export { GuardianApi, type RequestOptions } from './guardian-api.js';
export { ClientError, InvalidAnswerError, MovedError, RefusedError, UnreachableError } from './guardian-errors.js';
export { requireManifestMac } from './manifest-mac.js';
export { mergeMemberships, verifiedMembership } from './merge-memberships.js';
export { culpritsOf, hasEpochMismatch, outcomeOfError, type OkOutcome, type Outcome } from './outcome.js';
export { type ProgressEvent, type ProgressListener } from './progress.js';
export { quorumError, rejectionsWith, summarizeOutcomes, type GuardianOutcome } from './rejections.js';
export { isBusyCode, isPassingCode } from './passing-codes.js';
export { findSharedReason, type SharedReason } from './shared-reason.js';
export { type StoredAct } from './state/act-state.js';
export {
  type StoredAttempt,
  type StoredClaim,
  type StoredDocument,
  type StoredEvidenceList,
  type StoredJoin,
} from './state/claim-state.js';
export { encodeDeviceState, parseDeviceState, type DeviceState, type FederationState } from './state/device-state.js';
export {
  type StoredBackup,
  type StoredEnrolment,
  type StoredOwner,
  type StoredVaultShare,
} from './state/enrolment-state.js';
export { storedFormOf } from './state/attachment-state.js';
export { releaseBytes } from './state/release-bytes.js';
export {
  changeState,
  changeStateAttaching,
  findStoredBytes,
  memoryStore,
  readState,
  withDropped,
  withEntry,
  type DeviceStore,
} from './state/store.js';
export { Transfer } from './transfer.js';
export { type GuardianTransport } from './transport.js';
export { membershipForSealing } from './kem-keys.js';
