//! The typed methods of the client.

use wardkeep::*;

method!(check_wallets(wallets: &[FedimintWallet]) -> Result<Vec<WalletNotice>, Error>);
method!(finish_recovery(input: &FinishRecoveryInput) -> Result<bool, Error>);
method!(withdraw_claim(claim_id: Option<&str>) -> Result<ClaimWithdrawn, Error>);
method!(drop_claim(claim_id: &str) -> Result<(), Error>);
method!(join(invite_text: &Secret) -> Result<JoinedFederation, Error>);
method!(name_executors(executors: &[ExecutorInput], options: Option<&NameExecutorsOptions>)
    -> Result<NamedExecutors, Error>);
method!(generate_secret_phrase() -> Result<Secret, Error>);
method!(protect_wallet(request: &ProtectWalletRequest) -> Result<ProtectedWallet, Error>);
method!(can_enrol_without_spare(federation_id: Option<&str>) -> Result<bool, Error>);
method!(check_in(backup_id: &str, federation_id: Option<&str>) -> Result<CheckInResult, Error>);
method!(veto(input: &VetoInput) -> Result<Vec<VetoOutcome>, Error>);
method!(fetch_conditions(backup_id: &str, federation_id: Option<&str>) -> Result<Vec<OfferedConditions>, Error>);
method!(choose_conditions(choice: &ConditionsChoice) -> Result<Vec<GuardianOutcome>, Error>);
method!(restore_wallet(request: &RestoreWalletRequest) -> Result<WalletRestore, Error>);
method!(parse_fedimint_wallet(bytes: &SecretBytes) -> Result<FedimintWallet, Error>);
method!(encode_fedimint_wallet(wallet: &FedimintWallet) -> Result<SecretBytes, Error>);
method!(merge_fedimint_invites(invites: &[Secret]) -> Result<Vec<MergedFedimintInvite>, Error>);
method!(find_fedimint_invite(meta: &serde_json::Map<String, serde_json::Value>) -> Result<Option<Secret>, Error>);
