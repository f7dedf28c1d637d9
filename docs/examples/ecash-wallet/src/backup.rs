//! Every call to Wardkeep.

use std::time::{Duration, UNIX_EPOCH};
use std::{fs, io::Write, path::Path};

use anyhow::{Context, Result, bail, ensure};
use wardkeep::*;

use crate::ask;
use crate::money::{Storage, Wallet};

const APP: &str = "Example E-cash Wallet";

pub struct Backup {
    client: Client,
    /// What she has typed in this run, so that she is asked only once.
    identity: Option<IdentityInput>,
}

impl Backup {
    pub async fn open(folder: &Path) -> Result<Self> {
        let store = FileStore::open(folder.join("wardkeep"), &store_key(folder)?).await?;
        Ok(Self { client: Client::open(store).await?, identity: None })
    }

    /// Shows what needs the owner's attention, and keeps the backup current. After a restore, it also confirms that the wallet is saved.
    pub async fn check(&mut self, wallet: &Wallet) -> Result<()> {
        let mut has_sweep = false;
        for notice in self.client.check_wallets(&[describe(wallet).await]).await? {
            let wording = describe_notice(&notice, &WordingOptions::default())?;
            match notice {
                WalletNotice::Unprotected { .. } => self.protect(wallet).await?,
                WalletNotice::Outdated { is_locked_by_name: false, needs_phrase, .. } => {
                    println!("{wording}");
                    let mut request = ProtectWalletRequest::update(describe(wallet).await, ask("Your sentence")?);
                    if needs_phrase {
                        request.phrase = Some(ask("Your phrase for heirs")?.into());
                    }
                    self.client.protect_wallet(&request).await?;
                }
                WalletNotice::Claim { claim_id, backup_id, federation_id, .. } => {
                    println!("{wording}");
                    self.offer_veto(&VetoInput::new(federation_id, backup_id, claim_id)).await?;
                }
                WalletNotice::DeathNotice { backup_id, federation_id, .. } => {
                    println!("{wording}");
                    if ask("Type alive if you are the owner")? == "alive" {
                        self.client.check_in(&backup_id, Some(&federation_id)).await?;
                    }
                }
                WalletNotice::SweepUnfinished { .. } | WalletNotice::RestoreUnfinished { .. } if !wallet.was_used => {
                    has_sweep = true;
                }
                _ => println!("{wording}"),
            }
        }
        // By now the new seed has its backup, so the money is never without one.
        if has_sweep { self.sweep(wallet).await } else { Ok(()) }
    }

    /// Makes the first backup. For a wallet that this app has just created, she gives only her name, birth date and number.
    async fn protect(&mut self, wallet: &Wallet) -> Result<()> {
        let meta = wallet.consensus_meta().await?;
        ensure!(
            self.client.find_fedimint_invite(&meta).await?.is_some(),
            "this federation names no Wardkeep guardians"
        );
        let (identity, contact) = (self.identity()?, ask("Your phone number or email")?);
        let mut request = ProtectWalletRequest::by_name(describe(wallet).await, Invite::Meta(meta), identity, contact);
        // This app never joins a second federation.
        request.is_new_seed = !wallet.was_used;
        if let Some(warning) = self.client.fetch_guardian_warning(&request).await? {
            println!(
                "{} would keep your backup. They could take all the money in this wallet.",
                names(&warning.guardians)
            );
            if ask("Type yes to trust them, or nothing to add a sentence that they do not know")? == "yes" {
                request.consent = Some(warning.consent);
            } else {
                let sentence = ask("A sentence that you will never forget")?;
                ensure!(ask("The same again")? == sentence, "the entries differ");
                (request.lock, request.memorable) = (None, Some(sentence.into()));
            }
        }
        let done = self.client.protect_wallet(&request).await?;
        let kept_by = self.client.joined_guardians(Some(&done.federation_id)).await?;
        println!("Backup: {} (kept by {})", done.backup_id, names(&kept_by.guardians));
        Ok(())
    }

    async fn offer_veto(&self, claim: &VetoInput) -> Result<()> {
        if ask("Type veto to stop the claim")? != "veto" {
            return Ok(());
        }
        if self.client.veto(claim).await?.iter().any(|outcome| outcome.is_void) {
            println!("NOT STOPPED: your guardians believe that this device is stolen. Call them today.");
        } else {
            println!("The claim is stopped.");
        }
        Ok(())
    }

    /// Moves the money of each doubted backup into this wallet, and closes that backup. Every step is safe to repeat.
    ///
    /// A real app saves `wallets_to_sweep` durably, apart from her own wallet, until `answer_doubt`. This one fetches them again,
    /// which works only until the notice's `opens_until`. Later she needs a new claim: pass `backup` and `starts_again`.
    async fn sweep(&self, wallet: &Wallet) -> Result<()> {
        let home = self.only_federation(&describe(wallet).await.invites).await?;
        let step = self.client.restore_wallet(&RestoreWalletRequest { app: APP.into(), ..Default::default() }).await?;
        let WalletRestore::Restored { doubted, .. } = step else {
            println!("A restore is not finished. Continue in the Wardkeep app: {step:?}");
            return Ok(());
        };
        for backup in doubted {
            let is_reachable = |old: &WalletToSweep| {
                let is_home = old.federations.iter().all(|each| each.federation_id == home.federation_id);
                old.is_same_app && old.wallet_number == Some(0) && is_home
            };
            if !backup.secrets.is_empty() || !backup.wallets_to_sweep.iter().all(is_reachable) {
                println!("A backup has money that this app cannot move. Continue in the Wardkeep app.");
                continue;
            }
            for old in &backup.wallets_to_sweep {
                wallet.sweep(old.mnemonic.expose(), invites_of(&home)).await?;
            }
            self.client.answer_doubt(&backup.backup_id, &DoubtAnswer::Moved).await?;
            println!("Closed: {}", backup.backup_id);
        }
        Ok(())
    }

    /// Takes the restore as far as guardians allow. True once a wallet is saved.
    pub async fn restore(&mut self, storage: &Storage) -> Result<bool> {
        let mut request = RestoreWalletRequest::new(APP, ask("Wardkeep invite")?, self.identity()?);
        let mut step = self.client.restore_wallet(&request).await?;
        if let WalletRestore::Ready { .. } = step {
            request.memorable = Some(ask("Your sentence")?.into());
            step = self.client.restore_wallet(&request).await?;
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
                println!("Read them to your guardians, and tell them your number. Restore again after their delay.");
                Ok(false)
            }
            WalletRestore::Restored { wallets, doubted, .. }
                if wallets.is_empty() && doubted.iter().any(|each| !each.is_of_other_app) =>
            {
                let is_taken_over = doubted.iter().any(|each| !each.is_of_other_app && each.take_over_error.is_none());
                ensure!(is_taken_over, "the guardians have not confirmed this device: restore again");
                println!("Someone else may know the words in your backup, so your money moves to a new wallet.");
                // The backup's invites may lead to a planter's federation.
                storage.save_new(&ask("Fedimint invite, from your guardians")?).await?;
                Ok(true)
            }
            WalletRestore::Restored { wallets, .. } => {
                let ours = wallets.iter().find(|wallet| wallet.is_same_app);
                let ours = ours.context("another app made this backup: restore it there")?;
                if let Some(error) = &ours.take_over_error {
                    println!("The lost device may still control the backup: {error:?}");
                }
                self.save(&ours.mnemonic, &ours.invites, storage).await?;
                Ok(true)
            }
            other => bail!("continue in the Wardkeep app: {other:?}"),
        }
    }

    pub async fn import(&self, file: Vec<u8>, storage: &Storage) -> Result<()> {
        let saved = self.client.parse_fedimint_wallet(&file.into()).await?;
        let is_ours = saved.app == APP && saved.wallet_number == 0;
        ensure!(is_ours, "use {}, or wardkeep fedimint find", saved.app);
        self.save(&saved.mnemonic, &saved.invites, storage).await
    }

    async fn save(&self, mnemonic: &Secret, invites: &[Secret], storage: &Storage) -> Result<()> {
        storage.save_restored(mnemonic.expose(), invites_of(&self.only_federation(invites).await?)).await
    }

    async fn only_federation(&self, invites: &[Secret]) -> Result<MergedFedimintInvite> {
        let [merged] = &self.client.merge_fedimint_invites(invites).await?[..] else {
            bail!("this app holds exactly one federation: use wardkeep fedimint find");
        };
        Ok(merged.clone())
    }

    fn identity(&mut self) -> Result<IdentityInput> {
        let identity = match self.identity.take() {
            Some(typed) => typed,
            None => IdentityInput::new(
                ask("Your surname")?,
                ask("Your given names")?,
                ask("Your date of birth (YYYY-MM-DD)")?,
            ),
        };
        Ok(self.identity.insert(identity).clone())
    }
}

/// Puts what she should read above an error of Wardkeep's. Its code and message follow as the cause.
pub fn explained(error: anyhow::Error) -> anyhow::Error {
    match error.downcast_ref::<Error>().map(|own| describe_error(own, &WordingOptions::default())) {
        Some(Ok(wording)) => error.context(wording),
        _ => error,
    }
}

fn invites_of(merged: &MergedFedimintInvite) -> Vec<String> {
    [&merged.invite].into_iter().chain(&merged.fallbacks).map(|invite| invite.expose().to_owned()).collect()
}

fn names(guardians: &[GuardianContact]) -> String {
    guardians.iter().map(|guardian| guardian.name.as_str()).collect::<Vec<_>>().join(", ")
}

async fn describe(wallet: &Wallet) -> FedimintWallet {
    FedimintWallet {
        mnemonic: wallet.words.as_str().into(),
        invites: wallet.invites().await.into_iter().map(Into::into).collect(),
        app: APP.into(),
        wallet_number: 0,
    }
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
