//! Every call to Fedimint, for both generations of its mint.

use std::{path::Path, time::Duration};

use anyhow::{Context, Result, bail};
use fedimint_bip39::{Bip39RootSecretStrategy, Mnemonic};
use fedimint_client::secret::RootSecretStrategy;
use fedimint_client::{Client, ClientBuilder, ClientHandle, ClientPreview, RootSecret};
use fedimint_connectors::ConnectorRegistry;
use fedimint_core::base32::{FEDIMINT_PREFIX, decode_prefixed, encode_prefixed};
use fedimint_core::{Amount, db::Database, db::mem_impl::MemDatabase};
use fedimint_meta_client::{MetaClientInit, MetaClientModule, common::DEFAULT_META_KEY};
use serde_json::{Map, Value};
use tokio::time::timeout;
use {fedimint_mint_client as mint, fedimint_mintv2_client as mintv2};

/// Fedimint's client waits for ever if too few guardians answer.
const PATIENCE: Duration = Duration::from_secs(180);
const UNKNOWN: &str = "the balance is not known yet: run status to continue";

/// The words, the invites to try in turn, and whether the words have been used before.
type Saved = (String, Vec<String>, bool);

pub struct Storage(Database);

impl Storage {
    pub async fn open(folder: &Path) -> Result<Self> {
        let file = fedimint_cursed_redb::MemAndRedb::new(folder.join("wallet.db")).await?;
        Ok(Self(file.into()))
    }

    async fn load(&self) -> Result<Option<Saved>> {
        Ok(Client::load_decodable_client_secret_opt(&self.0).await?)
    }

    async fn save(&self, saved: Saved) -> Result<()> {
        Ok(Client::store_encodable_client_secret(&self.0, saved).await?)
    }

    pub async fn is_empty(&self) -> Result<bool> {
        Ok(self.load().await?.is_none())
    }

    pub async fn save_new(&self, invite: &str) -> Result<()> {
        let invites = vec![invite.to_owned()];
        preview(&invites).await?;
        let words = Mnemonic::from_entropy(&rand::random::<[u8; 16]>())?;
        self.save((words.to_string(), invites, false)).await
    }

    pub async fn save_restored(&self, words: &str, invites: Vec<String>) -> Result<()> {
        self.save((words.to_owned(), invites, true)).await
    }

    /// Opens the wallet. If its first start or its recovery was interrupted, this continues it.
    pub async fn wallet(&self) -> Result<Wallet> {
        timeout(PATIENCE, self.open_wallet()).await.context(UNKNOWN)?
    }

    async fn open_wallet(&self) -> Result<Wallet> {
        let saved = self.load().await?;
        let (words, invites, was_used) = saved.context("create or restore a wallet first")?;
        let root = Bip39RootSecretStrategy::<12>::to_root_secret(&words.parse()?);
        loop {
            let (db, secret) = (self.0.clone(), RootSecret::StandardDoubleDerive(root.clone()));
            let client = if Client::is_initialized(&db).await {
                builder().await.open(connectors().await, db, secret).await?
            } else if was_used {
                eprintln!("Looking for your money, which can take minutes");
                // Joining with used words can lose the money.
                preview(&invites).await?.recover(db, secret, None).await?
            } else {
                preview(&invites).await?.join(db, secret).await?
            };
            client.wait_for_all_recoveries().await?;
            if client.all_modules_usable() {
                return Ok(Wallet { words, was_used, client });
            }
            // After a recovery, the earlier mint works only in a newly opened client.
            client.shutdown().await;
        }
    }
}

async fn builder() -> ClientBuilder {
    let mut builder = Client::builder().await;
    builder.with_module(mint::MintClientInit);
    builder.with_module(mintv2::MintClientInit);
    builder.with_module(MetaClientInit);
    builder
}

async fn connectors() -> ConnectorRegistry {
    ConnectorRegistry::build_from_client_defaults().bind().await
}

async fn preview(invites: &[String]) -> Result<ClientPreview> {
    for invite in invites {
        match builder().await.preview(connectors().await, &invite.parse()?).await {
            Ok(preview) => return Ok(preview),
            Err(error) => eprintln!("An invite failed: {error}"),
        }
    }
    bail!("the federation cannot be reached, so the balance is unknown")
}

pub struct Wallet {
    pub words: String,
    /// False only if this app generated the words on this device.
    pub was_used: bool,
    client: ClientHandle,
}

impl Wallet {
    /// One for each guardian, so that the backup outlives any of them.
    pub async fn invites(&self) -> Vec<String> {
        let mut invites = Vec::new();
        for peer in self.client.get_peer_urls().await.into_keys() {
            invites.extend(self.client.invite_code(peer).await.map(|invite| invite.to_string()));
        }
        invites
    }

    /// Unlike `meta_service`, this gives only what a threshold of guardians has agreed on.
    pub async fn consensus_meta(&self) -> Result<Map<String, Value>> {
        let meta = self.client.get_first_module::<MetaClientModule>()?;
        let agreed = timeout(PATIENCE, meta.get_consensus_value(DEFAULT_META_KEY)).await??;
        let agreed = agreed.context("this federation has no meta")?;
        Ok(serde_json::from_slice(agreed.value.as_slice())?)
    }

    /// In millisatoshis. When a recovery or a payment reports completion, its notes have yet to arrive.
    pub async fn settled_balance(&self) -> Result<u64> {
        let settled = timeout(PATIENCE, self.client.wait_for_all_active_state_machines());
        settled.await.context(UNKNOWN)?;
        Ok(self.client.get_balance_for_btc().await?.msats)
    }

    pub async fn receive(&self, ecash: &str) -> Result<()> {
        let before = self.settled_balance().await?;
        if let Ok(mint) = self.client.get_first_module::<mintv2::MintClientModule>() {
            mint.receive(decode_prefixed(FEDIMINT_PREFIX, ecash)?, Value::Null).await?;
        } else {
            let mint = self.client.get_first_module::<mint::MintClientModule>()?;
            mint.reissue_external_notes(ecash.parse()?, ()).await?;
        }
        anyhow::ensure!(self.settled_balance().await? > before, "the e-cash was rejected");
        Ok(())
    }

    /// Moves all that other words hold in this federation into this wallet.
    ///
    /// Nothing of those words is saved. Until the federation has reissued their notes, a new recovery finds them again, and
    /// from then on this wallet's database has the transaction. So after a crash, call it again.
    pub async fn sweep(&self, words: &str, invites: Vec<String>) -> Result<()> {
        // An interrupted sweep ends first.
        self.settled_balance().await?;
        let storage = Storage(MemDatabase::new().into());
        storage.save_restored(words, invites).await?;
        let old = storage.wallet().await?;
        let amount = Amount::from_msats(old.settled_balance().await?);
        if amount > Amount::ZERO {
            let ecash = match old.client.get_first_module::<mint::MintClientModule>() {
                // `send` would round the amount up.
                Ok(mint) => {
                    let all =
                        mint.spend_notes_with_selector(&mint::SelectNotesWithExactAmount, amount, None, false, ());
                    all.await?.1.to_string()
                }
                Err(_) => old.send(amount).await?,
            };
            eprintln!("Moving {} msats", amount.msats);
            self.receive(&ecash).await?;
        }
        old.client.shutdown().await;
        Ok(())
    }

    pub async fn send(&self, amount: Amount) -> Result<String> {
        if let Ok(mint) = self.client.get_first_module::<mintv2::MintClientModule>() {
            let (_, ecash) = mint.send(amount, Value::Null, false).await?;
            return Ok(encode_prefixed(FEDIMINT_PREFIX, &ecash));
        }
        let mint = self.client.get_first_module::<mint::MintClientModule>()?;
        Ok(mint.send_oob_notes(amount, ()).await?.to_string())
    }
}
