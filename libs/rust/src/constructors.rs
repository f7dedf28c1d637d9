//! Constructors that take what a request cannot do without. `Default` compiles with any of it missing.

use crate::*;

impl FedimintWallet {
    /// `app` is the name by which an heir finds your app, and `wallet_number` is 0 in most apps.
    pub fn new(
        mnemonic: impl Into<Secret>,
        invites: impl IntoIterator<Item: Into<Secret>>,
        app: impl Into<String>,
        wallet_number: u64,
    ) -> Self {
        let invites = invites.into_iter().map(Into::into).collect();
        Self { mnemonic: mnemonic.into(), invites, app: app.into(), wallet_number }
    }
}

impl IdentityInput {
    /// The surname comes first, as in a passport. `date_of_birth` is `YYYY-MM-DD`.
    pub fn new(surname: impl Into<String>, given_names: impl Into<String>, date_of_birth: impl Into<String>) -> Self {
        let (surname, given_names, date_of_birth) = (surname.into(), given_names.into(), date_of_birth.into());
        Self { surname, given_names, date_of_birth, ..Default::default() }
    }
}

impl ProtectWalletRequest {
    /// Makes a first backup that is locked by her name. `contact` is her phone number as she types it, or her mail address.
    /// Also set `is_new_seed` if that is true, and the `consent` of any [`Client::fetch_guardian_warning`].
    pub fn by_name(
        wallet: FedimintWallet,
        invite: impl Into<Invite>,
        identity: IdentityInput,
        contact: impl Into<String>,
    ) -> Self {
        let (invite, identity, contact) = (Some(invite.into()), Some(identity), Some(contact.into()));
        Self { wallet, invite, identity, contact, lock: Some(Lock::Name), ..Default::default() }
    }

    /// Makes a first backup with a sentence, or updates the one that the wallet has. Also set `mail`, or no mail warns her of a claim.
    pub fn new(
        wallet: FedimintWallet,
        invite: impl Into<Invite>,
        identity: IdentityInput,
        memorable: impl Into<Secret>,
    ) -> Self {
        Self { invite: Some(invite.into()), identity: Some(identity), ..Self::update(wallet, memorable) }
    }

    /// Updates the backup that this device has made or restored. Also set `phrase` if the notice `needs_phrase`.
    pub fn update(wallet: FedimintWallet, memorable: impl Into<Secret>) -> Self {
        Self { wallet, memorable: Some(memorable.into()), ..Default::default() }
    }
}

impl RestoreWalletRequest {
    /// Opens or continues the claim for this identity. Set `memorable` if the restore is `Ready`.
    pub fn new(app: impl Into<String>, invite: impl Into<Invite>, identity: IdentityInput) -> Self {
        Self { app: app.into(), invite: Some(invite.into()), identity: Some(identity), ..Default::default() }
    }
}

impl VetoInput {
    /// Takes the members of a [`WalletNotice::Claim`] that have these names.
    pub fn new(federation_id: impl Into<String>, backup_id: impl Into<String>, claim_id: impl Into<String>) -> Self {
        Self { federation_id: Some(federation_id.into()), backup_id: backup_id.into(), claim_id: claim_id.into() }
    }
}

impl ConditionsChoice {
    /// Takes the members of a [`WalletNotice::ChooseConditions`], and the conditions that the user has picked.
    pub fn new(federation_id: impl Into<String>, backup_id: impl Into<String>, picked: &OfferedConditions) -> Self {
        Self { federation_id: Some(federation_id.into()), backup_id: backup_id.into(), conditions: picked.id.clone() }
    }
}

impl RestoreDeletedWillInput {
    /// Takes the `claim_id` of a [`WalletRestore::Stopped`], and one of its `deleted_wills`.
    pub fn new(claim_id: impl Into<String>, will: &DeletedWill) -> Self {
        Self { claim_id: Some(claim_id.into()), backup_id: will.backup_id.clone() }
    }
}

impl ExecutorInput {
    /// Also set `mail` or `contact`, so that guardians can reach the executor.
    pub fn new(identity: IdentityInput) -> Self {
        Self { identity, ..Default::default() }
    }
}

impl SecretToEnrol {
    /// `label` is the user's name for the secret, and `kind` a type such as "bip39", "note" or "file".
    pub fn new(label: impl Into<String>, kind: impl Into<String>, bytes: impl Into<SecretBytes>) -> Self {
        Self { label: label.into(), kind: kind.into(), bytes: bytes.into(), ..Default::default() }
    }
}
