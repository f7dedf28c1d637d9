/**
 * What a wallet or a tool does with a federation of guardians, one function per operation. Runs in Node and in browsers.
 */
export * from './core/index.js';
export { join } from './join.js';
export { acrossEpochs, refreshFederation } from './refresh.js';
export { findFederation } from './find-federation.js';
export { earlierFingerprints, findFingerprint, type EpochFingerprint } from './fingerprints.js';
export { inviteVia } from './invite-via.js';
export { takePushes, type PushInput } from './take-pushes.js';
export { changeOwnerContact, type ChangeOwnerContactInput } from './change-owner-contact.js';
export { checkIn, type CheckInResult } from './check-in.js';
export { checkUp } from './check-up.js';
export type { AttendedRestores } from './enrolment/attended-restores.js';
export type { BackupHealth, CheckUpResult, Holding, Move, SeenDeath } from './enrolment/check-up-result.js';
export { confirmMail, mailOf, sendMailCode, type MailCodeSent, type OwnMail } from './confirm-mail.js';
export { deleteBackup, type DeletionResult } from './delete-backup.js';
export { dropClaim } from './drop-claim.js';
export { dropEnrolment, enrol, resumeEnrolment, type EnrolRequest } from './enrol.js';
export type { EnrolmentResult } from './enrolment/stage-and-commit.js';
export type { TakeOver } from './enrolment/take-over-report.js';
export type { InheritanceToEnrol, VersionToEnrol } from './enrolment/version-to-enrol.js';
export {
  lookAtVaultShares,
  type SecretsToLookAt,
  type SecretToEnrol,
  type VaultShareDoubt,
  type VaultShareLook,
} from './enrolment/vault-shares.js';
export type { VaultOfShare, VaultShare } from './vault-share/read-vault-share.js';
export { findFedimintInvite, type FedimintMeta } from './fedimint-invite.js';
export { joinAndEnrol } from './join-and-enrol.js';
export { rotate, type RotateRequest } from './rotate.js';
export { claimStatus, type ClaimedBackupStatus, type ClaimStatusReport } from './claim-status.js';
export type { ClaimStanding, GuardianDecision } from './recovery/claim-standing.js';
export { nameExecutors, type ExecutorInput, type NamedExecutors } from './name-executors.js';
export {
  changePolicy,
  fetchPolicy,
  readPolicy,
  type FetchedPolicy,
  type OwnPolicy,
  type PolicyChange,
} from './plan.js';
export { joinClaim, type ClaimJoined, type JoinClaimInput } from './join-claim.js';
export { joinStatus, type JoinStatusReport } from './join-status.js';
export type { HeirsBackupStatus, JoinedHeir } from './recovery/heirs-status.js';
export { openClaim, type ClaimOpened, type OpenClaimInput } from './open-claim.js';
export { addEvidence, sendEvidence, type AddEvidenceInput } from './send-evidence.js';
export type { DocumentInput, DocumentStatus, EvidenceReport } from './recovery/documents.js';
export { recover, type RecoverInput, type Recovered } from './recover.js';
export type { Ownership } from './take-over.js';
export { veto, type VetoInput } from './veto.js';
export { withdrawClaim, type ClaimWithdrawn } from './withdraw-claim.js';
export * from './deprecated.js';
// These also accept their early arguments. A named export takes precedence over a star export.
export { carry, federationOf, learnAnnouncements } from './deprecated.js';
