//! The requests and results of the typed methods.

use crate::Data;
use wardkeep::*;

implements!(ClaimKind: Data);
variants!(ClaimKind: Inheritance, Recovery);

implements!(NoWarningReason: Data);
variants!(NoWarningReason: NoAddress, NoSender);

implements!(WalletNotice: Data);
fields!(WalletNotice::ChooseConditions { backup_id: String, federation_id: String });
fields!(WalletNotice::Claim {
    approvals: u64, backup_id: String, claim_id: String, federation_id: String, kind: ClaimKind,
    releasable_at: Option<u64>, words: Vec<String>
});
fields!(WalletNotice::ClockWrong { ahead_ms: i64, federation_id: String });
fields!(WalletNotice::DeathNotice { answer_by: u64, backup_id: String, federation_id: String });
fields!(WalletNotice::Deleted { backup_id: String, federation_id: String, wallet: Option<usize> });
fields!(WalletNotice::Forgotten { backup_id: String, federation_id: String });
fields!(WalletNotice::HeirsBlocked { backup_id: String, federation_id: String });
fields!(WalletNotice::Invalid { message: String, wallet: usize });
fields!(WalletNotice::NoSpare { backup_id: String, federation_id: String });
fields!(WalletNotice::NoWarning { backup_id: String, federation_id: String, reason: NoWarningReason });
fields!(WalletNotice::Outdated {
    backup_id: String, federation_id: String, invites: Option<Vec<Secret>>, needs_phrase: bool, wallet: usize
});
fields!(WalletNotice::Overridden { backup_id: String, federation_id: String, from: u64 });
fields!(WalletNotice::Pending { backup_id: String, code: Option<ErrorCode>, federation_id: String, is_waiting: bool });
fields!(WalletNotice::Released { at: Option<u64>, backup_id: String, federation_id: String, wallet: Option<usize> });
fields!(WalletNotice::Replaced { backup_id: String, federation_id: String, wallet: Option<usize> });
fields!(WalletNotice::RestoreUnfinished { claim_id: String, federation_id: String });
fields!(WalletNotice::TakenOver { at: Option<u64>, backup_id: String, federation_id: String, wallet: Option<usize> });
fields!(WalletNotice::Unchecked { code: ErrorCode, federation_id: String });
fields!(WalletNotice::Unhealthy {
    backup_id: String, federation_id: String, guardians: u64, healthy: u64, is_lost: bool, is_recoverable: bool,
    wallet: Option<usize>
});
fields!(WalletNotice::Unprotected { wallet: usize });
fields!(WalletNotice::WindingDown { federation_id: String });

implements!(FinishRecoveryInput: Data + Default);
fields!(FinishRecoveryInput { backup_id: String, claim_id: Option<String>, manifest_id: String });
built_with_default!(FinishRecoveryInput);

implements!(ClaimWithdrawn: Data);
fields!(ClaimWithdrawn { claim_id: String, guardians: Vec<GuardianOutcome> });

implements!(JoinedFederation: Data);
fields!(JoinedFederation { federation_id: String });

implements!(CyrillicLanguage: Data);
variants!(CyrillicLanguage: Be, Bg, Mk, Sr, Uk);

implements!(IdentityInput: Data + Default);
fields!(IdentityInput {
    cyrillic_language: Option<CyrillicLanguage>, date_of_birth: String, given_names: String, surname: String
});
built_with_default!(IdentityInput);

implements!(ExecutorInput: Data + Default);
fields!(ExecutorInput {
    contact: Option<String>, guardian_index: Option<u64>, identity: IdentityInput, language: Option<String>,
    mail: Option<String>
});
built_with_default!(ExecutorInput);

implements!(PlanExecutor: Data);
fields!(PlanExecutor {
    contact: String, digest: String, identity: IdentityInput, language: String, mail: Option<String>, nonce: String
});
built_from!(PlanExecutor: contact, digest, identity, language, mail, nonce);

implements!(PlanInformed: Data);
fields!(PlanInformed { contact: String, language: String, mail: Option<String>, name: String });
built_from!(PlanInformed: contact, language, mail, name);

implements!(PlanOwner: Data);
fields!(PlanOwner { contact: String, language: String, mail: Option<String> });
built_from!(PlanOwner: contact, language, mail);

implements!(Plan: Data + Default);
fields!(Plan {
    executors: Vec<PlanExecutor>, facts: Secret, informed: Vec<PlanInformed>, instruction: Secret, owner: PlanOwner
});
built_with_default!(Plan);

implements!(NameExecutorsOptions: Data + Default);
fields!(NameExecutorsOptions { before: Option<Plan>, federation_id: Option<String> });
built_with_default!(NameExecutorsOptions);

implements!(PolicyExecutor: Data + Default);
fields!(PolicyExecutor { digest: String, guardian_index: Option<u64> });
built_with_default!(PolicyExecutor);

implements!(NamedExecutors: Data);
fields!(NamedExecutors { named: Vec<PolicyExecutor>, told: Vec<PlanExecutor> });

implements!(Paper: Data);
variants!(Paper: Appointment, CourtOrder, Other);

implements!(InheritancePolicy: Data + Default);
fields!(InheritancePolicy {
    approvals: Option<u64>, executors: Vec<PolicyExecutor>, not_before: Option<u64>, papers: Vec<Paper>,
    silence_seconds: u64, stand_in: bool, together: u64, waiting_seconds: Option<u64>
});
built_with_default!(InheritancePolicy);

implements!(InheritanceToEnrol: Data);
fields!(InheritanceToEnrol { phrase: Option<Secret>, policy: Option<InheritancePolicy> });
built_from!(InheritanceToEnrol: phrase, policy);

implements!(SecretToEnrol: Data + Default);
fields!(SecretToEnrol {
    bytes: SecretBytes, file_name: Option<String>, kind: String, label: String, password: Option<Secret>
});
built_with_default!(SecretToEnrol);

implements!(RecoveryPolicy: Data + Default);
fields!(RecoveryPolicy { approvals: Option<u64>, delay_seconds: Option<u64>, heirs: Option<bool> });
built_with_default!(RecoveryPolicy);

implements!(ProtectWalletRequest: Data + Default);
fields!(ProtectWalletRequest {
    identity: Option<IdentityInput>, inheritance: Option<InheritanceToEnrol>, instead_of: Option<String>,
    invite: Option<Invite>, label: Option<String>, language: Option<String>, mail: Option<String>,
    may_drop_invites: bool, memorable: Option<Secret>, min_receipts: Option<MinReceipts>,
    other_secrets: Option<Vec<SecretToEnrol>>, phrase: Option<Secret>, plan: Option<Plan>,
    policy: Option<RecoveryPolicy>, wallet: FedimintWallet, without_spare: bool
});
built_with_default!(ProtectWalletRequest);

implements!(ProtectedWalletStatus: Data);
variants!(ProtectedWalletStatus: Enrolled, Unchanged, Updated);

implements!(ProtectedWallet: Data);
fields!(ProtectedWallet {
    backup_id: String, backup_version: u64, federation_id: String, has_no_spare: bool, status: ProtectedWalletStatus
});

implements!(OutcomeKind: Data);
variants!(OutcomeKind: Invalid, Moved, Ok, Refused, Skipped, Unreachable);

implements!(GuardianOutcome: Data);
fields!(GuardianOutcome { code: Option<ErrorCode>, index: i64, outcome: OutcomeKind });

implements!(CheckInResult: Data);
fields!(CheckInResult { at: u64, outcomes: Vec<GuardianOutcome> });

implements!(VetoInput: Data + Default);
fields!(VetoInput { backup_id: String, claim_id: String, federation_id: Option<String> });
built_with_default!(VetoInput);

implements!(VetoOutcome: Data);
fields!(VetoOutcome { code: Option<ErrorCode>, index: i64, is_void: bool, outcome: OutcomeKind });

implements!(OfferedConditionsPaths: Data);
fields!(OfferedConditionsPaths { inheritance: Option<InheritancePolicy>, recovery: Option<RecoveryPolicy> });

implements!(OfferedConditions: Data);
fields!(OfferedConditions {
    id: String, is_of_version: bool, is_void: bool, issued_at: u64, number: u64, paths: OfferedConditionsPaths,
    plan: Option<Plan>
});

implements!(ConditionsChoice: Data + Default);
fields!(ConditionsChoice { backup_id: String, conditions: String, federation_id: Option<String> });
built_with_default!(ConditionsChoice);

implements!(RestoreWalletRequest: Data + Default);
fields!(RestoreWalletRequest {
    admission_code: Option<Secret>, app: String, backup: Option<String>, claim_id: Option<String>,
    conditions: Option<String>, contact: Option<String>, identity: Option<IdentityInput>, invite: Option<Invite>,
    is_own_version: bool, memorable: Option<Secret>, starts_again: bool, takes_over: bool
});
built_with_default!(RestoreWalletRequest);

implements!(ReleaseStatus: Data);
variants!(ReleaseStatus: Releasable, Released, Vetoed, Waiting);

implements!(Unlock: Data);
variants!(Unlock: Memorable, Phrase, Quorum);

implements!(ClaimedBackupStatus: Data);
fields!(ClaimedBackupStatus {
    backup_id: String, backup_version: u64, committed_at: u64, deleted_at: Option<u64>, device: u64, guesses_left: u64,
    is_meant: bool, is_older: bool, is_void: bool, manifest_id: String, releasable_at: Option<u64>,
    status: ReleaseStatus, unlock: Option<Unlock>
});

implements!(StopReason: Data);
variants!(StopReason:
    AfterRelease, Damaged, Deleted, Expired, Finished, LeftBehind, Locked, NotFound, Rejected, Renamed, Vetoed,
    Withdrawn
);

implements!(BackupSecret: Data);
fields!(BackupSecret { bytes: SecretBytes, kind: String, label: String });

implements!(OtherItem: Data);
fields!(OtherItem {
    backup_id: String, claim_id: String, conditions: Option<Vec<OfferedConditions>>, is_of_other_app: bool,
    label: String, manifest_id: String, secrets: Vec<BackupSecret>, take_over_error: Option<Error>
});

implements!(RestoredWallet: Data);
fields!(RestoredWallet {
    app: Option<String>, backup_id: String, claim_id: String, conditions: Option<Vec<OfferedConditions>>,
    federations: Vec<MergedFedimintInvite>, invites: Vec<Secret>, is_of_other_app: bool, is_same_app: bool,
    label: String, manifest_id: String, mnemonic: Secret, take_over_error: Option<Error>, wallet_number: Option<u64>
});

implements!(WalletRestore: Data);
fields!(WalletRestore::Choose { backups: Vec<ClaimedBackupStatus>, claim_id: String, words: Vec<String> });
fields!(WalletRestore::Ready { backups: Vec<ClaimedBackupStatus>, claim_id: String, words: Vec<String> });
fields!(WalletRestore::Restored {
    claim_id: String, error: Option<Error>, from_other_devices: Option<u64>, others: Vec<OtherItem>,
    remaining: Option<u64>, wallets: Vec<RestoredWallet>, words: Vec<String>
});
fields!(WalletRestore::Stopped { claim_id: String, reason: StopReason, words: Vec<String> });
fields!(WalletRestore::Waiting {
    approvals: u64, approvals_needed: u64, claim_id: String, releasable_at: Option<u64>, words: Vec<String>
});

implements!(FedimintWallet: Data + Default);
fields!(FedimintWallet { app: String, invites: Vec<Secret>, mnemonic: Secret, wallet_number: u64 });
built_with_default!(FedimintWallet);

implements!(MergedFedimintInvite: Data);
fields!(MergedFedimintInvite { fallbacks: Vec<Secret>, federation_id: String, guardians: u64, invite: Secret });
