/** The operations that a page can call in the worker. */
import type { BackupId, FederationId, FedimintWallet, IdentityInput, Plan } from '@wardkeep/protocol/internal';
import type { ChangeOwnerContactInput } from '../owner/change-owner-contact.js';
import type { CheckedRotateRequest } from '../owner/changes/checked-rotation.js';
import type { Consent } from '../owner/changes/consent.js';
import type { ChangePreview } from '../owner/changes/difference.js';
import type { OwnerCheckInResult } from '../owner/check-in-for-owner.js';
import type { EnrolmentAttempt } from '../owner/finish-enrolments.js';
import type { CheckInResult } from '../owner/check-in.js';
import type { MailCodeSent } from '../owner/send-mail-code.js';
import type { PushInput } from '../owner/subscribe-to-push.js';
import type { CheckUpResult } from '../owner/check-up/result.js';
import type { ClaimStatusReport } from '../claimant/claim-status.js';
import type { GuardianOutcome } from '../internal/index.js';
import type { DeletionResult } from '../owner/delete-backup.js';
import type { EnrolRequest } from '../owner/enrol.js';
import type { FedimintMeta } from '../fedimint-invite.js';
import type { InspectVaultSharesInput, VaultShareInspection } from '../owner/inspect-vault-shares.js';
import type { ReceiptOptions, EnrolmentResult } from '../owner/enrolment/stage-and-commit.js';
import type { ClaimJoined, JoinClaimInput } from '../executor/join-claim.js';
import type { JoinStatusReport } from '../executor/join-status.js';
import type { BeneficiaryChange, BeneficiaryPreview } from '../owner/life-events/change-beneficiaries.js';
import type { InheritanceRequest, PreparedInheritance } from '../owner/life-events/leave-backup.js';
import type { NameChangeRequest } from '../owner/life-events/name-change.js';
import type { OwnerDefaults, OwnerDefaultsRequest } from '../owner/life-events/owner-defaults.js';
import type { NameChange } from '../owner/life-events/same-person.js';
import type { ExecutorInput, NamedExecutors } from '../owner/name-executors.js';
import type { ClaimOpened, OpenClaimInput } from '../claimant/open-claim.js';
import type { PolicyChange } from '../owner/change-policy.js';
import type { FetchedPolicy } from '../owner/fetch-policy.js';
import type { RehearsalRequest, RehearsalResult } from '../owner/rehearse.js';
import type { SecretPhraseMatch, SecretPhraseTest } from '../owner/test-secret-phrase.js';
import type { OwnPolicy } from '../owner/read-policy.js';
import type { EvidenceReport } from '../claimant/claim/documents.js';
import type { AddEvidenceInput } from '../claimant/add-evidence.js';
import type { FinishRecoveryInput } from '../claimant/finish-recovery.js';
import type { RecalledGuess, RecallGuessInput } from '../claimant/recall-guess.js';
import type { Recovered, RecoverInput } from '../claimant/recover.js';
import type { RotateRequest } from '../owner/rotate.js';
import type { VetoInput } from '../owner/veto.js';
import type { ClaimWithdrawn } from '../claimant/withdraw-claim.js';
import type { WalletNotice } from '../wallet/notices.js';
import type { ProtectedWallet, ProtectWalletRequest } from '../wallet/protection.js';
import type { RestoreWalletRequest, WalletRestore } from '../wallet/restoration.js';
import type { FederationView, FoundFederationView } from './federation-view.js';
import type { DeviceOverview } from './views.js';

/** Input to `joinAndEnrol` in the browser. */
interface JoinAndEnrolRequest extends Omit<EnrolRequest, 'federationId' | 'identity'> {
  /** The owner's identity, as written in their identity document. */
  readonly identity: IdentityInput;
  /** The invite code, or the meta of a Fedimint federation that names one. */
  readonly invite: string | FedimintMeta;
}

interface ImportOptions {
  readonly passphrase?: string;
  /** Overwrite the existing state of this device. */
  readonly replace?: boolean;
}

/**
 * The client's operations as a page calls them. Each behaves like the function of the same name, and can also throw
 * BrowserError. Long operations that change the state run one at a time across tabs: a second one waits five seconds,
 * then throws InputError STATE_BUSY.
 */
export interface Operations {
  /** Summarises the stored state. Makes no request. */
  overview(): Promise<DeviceOverview>;
  join(invite: string): Promise<FederationView>;
  /** Compare the fingerprint with a guardian's before joining with the invite. */
  findFederation(url: string): Promise<FoundFederationView>;
  /** Reads a joined federation from the stored state. Makes no request. */
  federation(federationId?: FederationId): Promise<FederationView>;
  refreshFederation(federationId?: FederationId): Promise<FederationView>;
  /** Indexes of the guardians that do not respond now. */
  listUnreachableGuardians(federationId?: FederationId): Promise<readonly number[]>;
  joinAndEnrol(request: JoinAndEnrolRequest): Promise<EnrolmentResult>;
  /** Runs `inspectVaultShares`. */
  lookAtVaultShares(input: InspectVaultSharesInput): Promise<readonly VaultShareInspection[]>;
  enrol(request: EnrolRequest): Promise<EnrolmentResult>;
  resumeEnrolment(backupId?: BackupId, options?: ReceiptOptions): Promise<EnrolmentResult>;
  finishEnrolments(): Promise<readonly EnrolmentAttempt[]>;
  dropEnrolment(backupId?: BackupId): Promise<void>;
  previewRotation(request: CheckedRotateRequest): Promise<ChangePreview>;
  rotateChecked(request: CheckedRotateRequest & Consent): Promise<EnrolmentResult>;
  previewPolicyChange(change: PolicyChange): Promise<ChangePreview>;
  changePolicyChecked(change: PolicyChange & Consent): Promise<readonly GuardianOutcome[]>;
  rotate(request: RotateRequest): Promise<EnrolmentResult>;
  checkUp(federationId?: FederationId): Promise<CheckUpResult>;
  checkIn(backupId: BackupId, federationId?: FederationId): Promise<CheckInResult>;
  checkInForOwner(backupIds: readonly BackupId[], federationId?: FederationId): Promise<OwnerCheckInResult>;
  /** Runs `subscribeToPush`. */
  takePushes(input: PushInput): Promise<number>;
  sendMailCode(backupId: BackupId, federationId?: FederationId): Promise<MailCodeSent>;
  confirmMail(code: string): Promise<string | null>;
  veto(input: VetoInput): Promise<readonly GuardianOutcome[]>;
  nameExecutors(
    executors: readonly ExecutorInput[],
    options?: { readonly federationId?: FederationId; readonly before?: Plan | null },
  ): Promise<NamedExecutors>;
  previewBeneficiaryChange(request: BeneficiaryChange): Promise<BeneficiaryPreview>;
  prepareInheritance(request: InheritanceRequest): Promise<PreparedInheritance>;
  ownerDefaults(request: OwnerDefaultsRequest): Promise<OwnerDefaults>;
  startNameChange(request: NameChangeRequest): Promise<void>;
  listNameChanges(): Promise<readonly NameChange[]>;
  endNameChange(identity: IdentityInput): Promise<void>;
  readPolicy(backupId: BackupId, federationId?: FederationId): Promise<OwnPolicy>;
  fetchPolicy(backupId: BackupId, federationId?: FederationId): Promise<FetchedPolicy>;
  testSecretPhrase(test: SecretPhraseTest): Promise<SecretPhraseMatch>;
  rehearse(request: RehearsalRequest): Promise<RehearsalResult>;
  changePolicy(change: PolicyChange): Promise<readonly GuardianOutcome[]>;
  changeOwnerContact(input: ChangeOwnerContactInput): Promise<readonly GuardianOutcome[]>;
  deleteBackup(backupId: BackupId, federationId?: FederationId): Promise<DeletionResult>;
  openClaim(input: OpenClaimInput): Promise<ClaimOpened>;
  joinClaim(input: JoinClaimInput): Promise<ClaimJoined>;
  joinStatus(claimId?: string): Promise<JoinStatusReport>;
  claimStatus(claimId?: string): Promise<ClaimStatusReport>;
  addEvidence(input: AddEvidenceInput): Promise<EvidenceReport>;
  sendEvidence(claimId?: string): Promise<EvidenceReport>;
  /** Calls `onSecrets` on the page once the secrets are decrypted, before it ends. The result has the same objects. */
  recover(input: RecoverInput): Promise<Recovered>;
  finishRecovery(input: FinishRecoveryInput): Promise<boolean>;
  recallGuess(input: RecallGuessInput): Promise<readonly RecalledGuess[]>;
  withdrawClaim(claimId: string): Promise<ClaimWithdrawn>;
  dropClaim(claimId: string): Promise<void>;
  protectWallet(request: ProtectWalletRequest): Promise<ProtectedWallet>;
  restoreWallet(request: RestoreWalletRequest): Promise<WalletRestore>;
  checkWallets(wallets: readonly FedimintWallet[]): Promise<readonly WalletNotice[]>;
  exportState(passphrase: string): Promise<string>;
  exportPlainState(): Promise<string>;
  importState(text: string, options?: ImportOptions): Promise<DeviceOverview>;
  /** Deletes this origin's stored state and its encryption key. */
  forgetDevice(): Promise<void>;
}

export type OperationName = keyof Operations;

/** Number of arguments of each operation. On the page, the call options follow them. */
export const ARGUMENT_COUNTS: Readonly<Record<OperationName, number>> = Object.freeze({
  overview: 0,
  join: 1,
  findFederation: 1,
  federation: 1,
  refreshFederation: 1,
  listUnreachableGuardians: 1,
  joinAndEnrol: 1,
  lookAtVaultShares: 1,
  enrol: 1,
  resumeEnrolment: 2,
  finishEnrolments: 0,
  dropEnrolment: 1,
  previewRotation: 1,
  rotateChecked: 1,
  previewPolicyChange: 1,
  changePolicyChecked: 1,
  rotate: 1,
  checkUp: 1,
  checkIn: 2,
  checkInForOwner: 2,
  takePushes: 1,
  sendMailCode: 2,
  confirmMail: 1,
  veto: 1,
  nameExecutors: 2,
  previewBeneficiaryChange: 1,
  prepareInheritance: 1,
  ownerDefaults: 1,
  startNameChange: 1,
  listNameChanges: 0,
  endNameChange: 1,
  readPolicy: 2,
  fetchPolicy: 2,
  rehearse: 1,
  testSecretPhrase: 1,
  changePolicy: 1,
  changeOwnerContact: 1,
  deleteBackup: 2,
  openClaim: 1,
  joinClaim: 1,
  joinStatus: 1,
  claimStatus: 1,
  addEvidence: 1,
  sendEvidence: 1,
  recover: 1,
  finishRecovery: 1,
  recallGuess: 1,
  withdrawClaim: 1,
  dropClaim: 1,
  protectWallet: 1,
  restoreWallet: 1,
  checkWallets: 1,
  exportState: 1,
  exportPlainState: 0,
  importState: 2,
  forgetDevice: 0,
});
