//! What 0.18.0 added: constructors, the guardians' names and other spellings.

use crate::Data;
use wardkeep::*;

method!(fetch_guardians(invite: &Invite) -> Result<FederationGuardians, Error>);
method!(joined_guardians(federation_id: Option<&str>) -> Result<FederationGuardians, Error>);
method!(other_spellings(identity: &IdentityInput) -> Result<Vec<IdentityInput>, Error>);

implements!(GuardianContact: Data);
fields!(GuardianContact { contact: String, index: i64, name: String });

implements!(FederationGuardians: Data);
fields!(FederationGuardians {
    federation_id: String, fingerprint: Vec<String>, guardians: Vec<GuardianContact>, name: String
});

/// Each constructor takes anything that converts.
fn constructors(
    (text, secret): (impl Into<String> + Copy, impl Into<Secret> + Copy),
    (invite, bytes): (impl Into<Invite> + Copy, impl Into<SecretBytes>),
    invites: impl IntoIterator<Item: Into<Secret>>,
    (conditions, will): (&OfferedConditions, &DeletedWill),
) {
    let wallet: FedimintWallet = FedimintWallet::new(secret, invites, text, 0u64);
    let identity: IdentityInput = IdentityInput::new(text, text, text);
    let _: ProtectWalletRequest = ProtectWalletRequest::new(wallet.clone(), invite, identity.clone(), secret);
    let _: ProtectWalletRequest = ProtectWalletRequest::update(wallet, secret);
    let _: RestoreWalletRequest = RestoreWalletRequest::new(text, invite, identity.clone());
    let _: VetoInput = VetoInput::new(text, text, text);
    let _: ConditionsChoice = ConditionsChoice::new(text, text, conditions);
    let _: RestoreDeletedWillInput = RestoreDeletedWillInput::new(text, will);
    let _: ExecutorInput = ExecutorInput::new(identity);
    let _: SecretToEnrol = SecretToEnrol::new(text, text, bytes);
}
