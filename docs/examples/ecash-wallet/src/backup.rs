//! Every call to Wardkeep.

use std::time::{Duration, UNIX_EPOCH};
use std::{fs, io::Write, path::Path};

use anyhow::{Context, Result, bail, ensure};
use wardkeep::*;

use crate::ask;
use crate::money::{Storage, Wallet};

const APP: &str = "Example E-cash Wallet";

pub struct Backup(Client);

impl Backup {
    pub async fn open(folder: &Path) -> Result<Self> {
        let store = FileStore::open(folder.join("wardkeep"), &store_key(folder)?).await?;
        Ok(Self(Client::open(store).await?))
    }

    /// Makes the first backup, or brings it up to date.
    pub async fn protect(&self, wallet: &Wallet) -> Result<()> {
        let mut request = ProtectWalletRequest { wallet: describe(wallet).await, ..Default::default() };
        let notices = self.0.check_wallets(std::slice::from_ref(&request.wallet)).await?;
        if notices.iter().any(|notice| matches!(notice, WalletNotice::Unprotected { .. })) {
            self.ask_for_first_backup(wallet, &mut request).await?;
        } else {
            println!("This wallet has a backup. An update keeps its memorable information and heirs.");
            request.memorable = Some(ask("Its memorable information")?.into());
            let phrase = ask("Its phrase for heirs, if it has one")?;
            request.phrase = (!phrase.is_empty()).then(|| phrase.into());
        }
        let done = self.0.protect_wallet(&request).await?;
        println!("Backup: {} ({:?})", done.backup_id, done.status);
        Ok(())
    }

    async fn ask_for_first_backup(&self, wallet: &Wallet, request: &mut ProtectWalletRequest) -> Result<()> {
        let meta = wallet.consensus_meta().await?;
        let invite = self.0.find_fedimint_invite(&meta).await?;
        let invite = invite.context("this federation names no Wardkeep guardians")?;
        let meta = Invite::Meta(meta);
        let FederationGuardians { name, guardians, .. } = self.0.fetch_guardians(&meta).await?;
        let names: Vec<_> = guardians.into_iter().map(|guardian| guardian.name).collect();
        println!("The guardians of {name} will keep your backup: {}", names.join(", "));
        request.invite = Some(meta);
        request.identity = Some(ask_identity("Your")?);
        let memorable = ask("Memorable information")?;
        ensure!(ask("The same again")? == memorable, "the entries differ");
        request.memorable = Some(memorable.into());
        let phrase = ask("Phrase for your heir, or nothing for no heir")?;
        if !phrase.is_empty() {
            let identity = ask_identity("Your heir's")?;
            let heir = ExecutorInput::new(identity);
            self.0.join(&invite).await?;
            let heirs = self.0.name_executors(&[heir], None).await?;
            request.inheritance = Some(InheritanceToEnrol {
                phrase: Some(phrase.into()),
                policy: Some(InheritancePolicy { executors: heirs.named, ..Default::default() }),
            });
            request.plan = Some(Plan { executors: heirs.told, ..Default::default() });
        }
        Ok(())
    }

    /// Shows what needs the owner's attention. After a restore, it also confirms that the wallet is saved.
    pub async fn check(&self, wallet: &Wallet) -> Result<()> {
        for notice in self.0.check_wallets(&[describe(wallet).await]).await? {
            println!("Notice: {notice:?}");
            if let WalletNotice::Claim { claim_id, backup_id, federation_id, .. } = notice
                && ask("Someone claims your backup. Type veto to stop them")? == "veto"
            {
                let outcomes = self.0.veto(&VetoInput::new(federation_id, backup_id, claim_id)).await?;
                if outcomes.iter().any(|outcome| outcome.is_void) {
                    println!("NOT STOPPED: your guardians believe that this device is stolen. Call them today.");
                } else {
                    println!("The claim is stopped.");
                }
            }
        }
        Ok(())
    }

    /// Takes the restore as far as guardians allow. True once the wallet is saved.
    pub async fn restore(&self, storage: &Storage) -> Result<bool> {
        let mut request = RestoreWalletRequest::new(APP, ask("Wardkeep invite")?, ask_identity("Your")?);
        let mut step = self.0.restore_wallet(&request).await?;
        if let WalletRestore::Ready { .. } = step {
            request.memorable = Some(ask("Memorable information")?.into());
            step = self.0.restore_wallet(&request).await?;
        }
        match step {
            WalletRestore::Stopped { is_disputed: true, .. } => {
                println!("Disputed. Ask your guardians to override the stolen key for this claim, which takes 7 days.");
                Ok(false)
            }
            WalletRestore::Waiting { awaited_guardians: Some(awaited), .. } => {
                println!("There is no date yet. Ask {} of these guardians to restart all waits:", awaited.needed);
                for guardian in awaited.guardians {
                    println!("{}: {}", guardian.name, guardian.contact);
                }
                Ok(false)
            }
            WalletRestore::Waiting { is_disputed: true, releasable_at: Some(at), .. } => {
                let left = Duration::from_millis(at).saturating_sub(UNIX_EPOCH.elapsed()?);
                let hours = left.as_secs().div_ceil(3600);
                println!(
                    "Disputed, but your guardians have overridden the stolen key. Restore again in {hours} hours."
                );
                Ok(false)
            }
            WalletRestore::Waiting { words, .. } => {
                println!("Words: {}", words.join(" "));
                println!("Read them to your guardians. Restore again after their delay.");
                Ok(false)
            }
            WalletRestore::Restored { wallets, .. } => {
                let ours = wallets.iter().find(|wallet| wallet.is_same_app);
                let ours = ours.context("another app made this backup: restore it there")?;
                if let Some(error) = &ours.take_over_error {
                    println!("The lost device can still change the backup: {error:?}");
                }
                self.save(&ours.mnemonic, &ours.invites, storage).await?;
                Ok(true)
            }
            other => bail!("continue in the Wardkeep app: {other:?}"),
        }
    }

    pub async fn import(&self, file: Vec<u8>, storage: &Storage) -> Result<()> {
        let saved = self.0.parse_fedimint_wallet(&file.into()).await?;
        let is_ours = saved.app == APP && saved.wallet_number == 0;
        ensure!(is_ours, "use {}, or wardkeep fedimint find", saved.app);
        self.save(&saved.mnemonic, &saved.invites, storage).await
    }

    async fn save(&self, mnemonic: &Secret, invites: &[Secret], storage: &Storage) -> Result<()> {
        let [merged] = &self.0.merge_fedimint_invites(invites).await?[..] else {
            bail!("this app holds exactly one federation: use wardkeep fedimint find");
        };
        let in_order = [&merged.invite].into_iter().chain(&merged.fallbacks);
        let invites = in_order.map(|invite| invite.expose().to_owned()).collect();
        storage.save_restored(mnemonic.expose(), invites).await
    }
}

async fn describe(wallet: &Wallet) -> FedimintWallet {
    FedimintWallet {
        mnemonic: wallet.words.as_str().into(),
        invites: wallet.invites().await.into_iter().map(Into::into).collect(),
        app: APP.into(),
        wallet_number: 0,
    }
}

fn ask_identity(whose: &str) -> Result<IdentityInput> {
    Ok(IdentityInput {
        surname: ask(&format!("{whose} surname"))?,
        given_names: ask(&format!("{whose} given names"))?,
        date_of_birth: ask(&format!("{whose} date of birth (YYYY-MM-DD)"))?,
        ..Default::default()
    })
}

/// A real app keeps this key in the system's keychain.
fn store_key(folder: &Path) -> Result<[u8; 32]> {
    let (path, draft) = (folder.join("key"), folder.join("key.new"));
    if !path.try_exists()? {
        let mut file = fs::File::create(&draft)?;
        file.write_all(&rand::random::<[u8; 32]>())?;
        file.sync_all()?;
        fs::rename(draft, &path)?;
    }
    Ok(fs::read(path)?[..].try_into()?)
}
