/** The Wardkeep client for wallets and tools: one function per operation. */

// Context and device state
export { clientContext, type ClientContext, type Clock, type RetryPolicy } from './core/context.js';
export type { ProgressEvent, ProgressListener, ProgressStep } from './core/progress.js';
export {
  TransportError,
  type GuardianTransport,
  type TransferWatch,
  type TransportRequest,
  type TransportResponse,
} from './core/transport.js';
export { readState, type AttachmentStore, type DeviceStore } from './core/state/store.js';
export type { DeviceState } from './core/state/device-state.js';
export type { StoredBackup } from './core/state/enrolment-state.js';
export { exportState, importState } from './transfer/export-state.js';

// Errors and outcomes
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
} from './core/errors.js';
export { ClientError, InvalidAnswerError, MovedError, RefusedError, UnreachableError } from './core/guardian-errors.js';
export type { OkOutcome, Outcome, OutcomeKind } from './core/outcome.js';
export type { GuardianOutcome } from './core/rejections.js';

// Federations, for every role
export { findFedimintInvite, type FedimintMeta } from './federation/fedimint-invite.js';
export { findFederation } from './federation/find-federation.js';
export { findFingerprint, type EpochFingerprint } from './federation/fingerprints.js';
export { openFederation, type JoinedFederation } from './core/federation.js';
export { inviteVia } from './federation/invite-via.js';
export { join } from './federation/join.js';
export { refreshFederation } from './core/refresh-federation.js';

// Secret phrases, for owners and executors
export { checkSecretPhrase, generateSecretPhrase, type SecretPhraseCheck } from './secrets/secret-phrase.js';

// Owners
export {
  changeContactForOwner,
  type OtherItemsReached,
  type OwnerContactRequest,
} from './owner/change-contact-for-owner.js';
export { changeOwnerContact, type ChangeOwnerContactInput } from './owner/change-owner-contact.js';
export type { PolicyChange } from './owner/change-policy.js';
export { checkInvite } from './federation/check-invite.js';
export { listUnreachableGuardians } from './federation/list-unreachable-guardians.js';
export { canEnrolWithoutSpare } from './owner/can-enrol-without-spare.js';
export { checkInForOwner, type OwnerCheckInResult } from './owner/check-in-for-owner.js';
export { checkIn, type CheckInResult } from './owner/check-in.js';
export { checkUp, checkUpFully } from './check-up/check-up.js';
export type {
  AttendedRestores,
  BackupHealth,
  CheckUpResult,
  DeathReport,
  EpochTransition,
  HoldingStatus,
  TakeOver,
} from './owner/health/result.js';
export { confirmMail } from './owner/confirm-mail.js';
export { answerDoubt } from './claimant/answer-doubt.js';
export { recordKit } from './device/printed-papers.js';
export { deleteBackup, type DeletionResult } from './owner/delete-backup.js';
export { requestErasure } from './owner/request-erasure.js';
export { dropEnrolment } from './owner/drop-enrolment.js';
export { enrol, type EnrolRequest } from './owner/enrol.js';
export type { InheritanceToEnrol, VersionToEnrol } from './owner/enrolment/seal-version.js';
export type { EnrolmentResult } from './owner/enrolment/stage-and-commit.js';
export {
  chooseConditions,
  fetchConditions,
  type ConditionsChoice,
  type OfferedConditions,
} from './owner/choose-conditions.js';
export { fetchPolicy, type FetchedPolicy } from './owner/fetch-policy.js';
export {
  inspectVaultShares,
  type InspectVaultSharesInput,
  type SecretToEnrol,
  type VaultShareConflict,
  type VaultShareInspection,
} from './owner/inspect-vault-shares.js';
export type { OwnItem, OwnItemStatus } from './items/own-item.js';
export { adoptItems, fetchOwnItems } from './items/own-items.js';
export { removeBeneficiary, type BeneficiaryRemoval, type RemovalResult } from './items/remove-beneficiary.js';
export { joinAndEnrol } from './owner/join-and-enrol.js';
export type { BeneficiaryEffects } from './owner/life-events/beneficiary-effects.js';
export {
  previewBeneficiaryChange,
  type BeneficiaryChange,
  type BeneficiaryPreview,
} from './owner/life-events/change-beneficiaries.js';
export {
  prepareInheritance,
  type InheritanceRequest,
  type PreparedInheritance,
} from './owner/life-events/leave-backup.js';
export {
  endNameChange,
  listNameChanges,
  startNameChange,
  type NameChangeRequest,
} from './owner/life-events/name-change.js';
export { ownerDefaults, type OwnerDefaults, type OwnerDefaultsRequest } from './owner/life-events/owner-defaults.js';
export { namesOwnerAsHeir } from './owner/life-events/own-heir.js';
export type { NameChange } from './owner/life-events/same-person.js';
export { keepUnchanged } from './owner/life-events/keep-unchanged.js';
export { listUnfinishedChanges, type UnfinishedChange } from './owner/life-events/unfinished-changes.js';
export { nameExecutors, type ExecutorInput, type NamedExecutors } from './owner/name-executors.js';
export { rehearse, type RehearsalRequest, type RehearsalResult } from './owner/rehearse.js';
export { testSecretPhrase, type SecretPhraseMatch, type SecretPhraseTest } from './owner/test-secret-phrase.js';
export { readPolicy, type OwnPolicy } from './owner/read-policy.js';
export type { RenewalObstacle } from './owner/enrolment/stored-enrolment.js';
export { finishEnrolments, type EnrolmentAttempt } from './owner/finish-enrolments.js';
export { resumeEnrolment, type ResumeOptions } from './owner/resume-enrolment.js';
export { previewRenewal, renew, type RenewalResult, type RenewRequest } from './owner/changes/renew.js';
export { previewPolicyChange, changePolicyChecked } from './owner/changes/checked-policy.js';
export type { Consent } from './owner/changes/consent.js';
export type { ChangePreview, Difference, UnknownReason } from './owner/changes/difference.js';
export { checkSecret, type SecretToCheck } from './secrets/check-secret.js';
export type { SecretWarning } from './secrets/secret-warning.js';
export { sendMailCode, type MailCodeSent } from './owner/send-mail-code.js';
export { fetchPushKeys, subscribeToPush, type PushInput, type PushKeys } from './owner/subscribe-to-push.js';
export type { VaultOfShare, VaultShare } from './owner/vault-share/read-vault-share.js';
export { answerRelease, confirmOwnClaim } from './owner/answers.js';
export { pendingActsOf, type ActType, type PendingAct } from './owner/acts/pending-acts.js';
export { resendAct } from './device/resend-act.js';
export { undoChange } from './owner/undo-change.js';
export { veto, vetoFromWarning, type VetoInput, type VetoOutcome } from './owner/veto.js';

// Claimants: an owner on a new device, or the executor who opens an inheritance claim
export { addEvidence, type AddEvidenceInput } from './claimant/add-evidence.js';
export { backupStatus, type BackupStatusInput, type VersionReport } from './claimant/backup-status.js';
export { claimStatus, type ClaimedBackupStatus, type ClaimStatusReport } from './claimant/claim-status.js';
export type { ClaimSummary, GuardianDecision } from './claimant/claim/claim-summary.js';
export type { DocumentStatus, EvidenceReport } from './claimant/claim/documents.js';
export type { DocumentInput } from './claimant/claim/save-documents.js';
export type { HeirsBackupStatus, JoinedHeir } from './claimant/claim/heirs-status.js';
export { waitForClaimNews } from './claimant/claim-news.js';
export { finishRecovery, type FinishRecoveryInput } from './claimant/finish-recovery.js';
export { dropClaim } from './claimant/drop-claim.js';
export { openClaim, type ClaimOpened, type OpenClaimInput } from './claimant/open-claim.js';
export { recover, type Recovered, type RecoverInput } from './claimant/recover.js';
export { recallGuess, type RecalledGuess, type RecallGuessInput } from './claimant/recall-guess.js';
export { openItems, type InheritedItem, type OpenedItems, type OpenItemsInput } from './executor/open-items.js';
export { restoreBackups, type RestoreBackupsInput, type RestoredBackups } from './claimant/restore-backups.js';
export { restoreDeletedWill, type RestoreDeletedWillInput, takeOverWills } from './claimant/wills/take-over-wills.js';
export type { ClaimedWill } from './claimant/wills/will-status.js';
export type { RestoreItem, RestoreProgress } from './claimant/claim/restore-progress.js';
export type { Ownership } from './claimant/recovery/take-over.js';
export { sendEvidence } from './claimant/send-evidence.js';
export { withdrawClaim, type ClaimWithdrawn } from './claimant/withdraw-claim.js';

// Executors who join an open inheritance claim
export { joinClaim, type ClaimJoined, type JoinClaimInput } from './executor/join-claim.js';
export { estateRecord } from './executor/estate-record.js';
export { joinStatus, type JoinStatusReport } from './executor/join-status.js';

// Fedimint wallets
export { checkWallets, checkWalletsFully } from './wallet/check-wallets.js';
export { fetchGuardianWarning, type GuardianWarning } from './wallet/guardian-warning.js';
export { fetchGuardians, joinedGuardians, type FederationGuardians, type GuardianContact } from './wallet/guardians.js';
export { protectWallet } from './wallet/protect-wallet.js';
export { restoreWallet } from './wallet/restore-wallet.js';
export type { WalletNotice } from './wallet/notices.js';
export type { ProtectedWallet, ProtectWalletRequest } from './wallet/protection.js';
export type { DoubtedBackup, RestoredWallet, RestoreWalletRequest, WalletRestore } from './wallet/restoration.js';
