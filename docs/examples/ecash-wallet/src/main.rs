//! An e-cash wallet for one federation. `backup.rs` has every call to Wardkeep, and `money.rs` every call to Fedimint.

mod backup;
mod money;

use std::{fs, io, num::NonZeroU64, path::PathBuf};

use anyhow::{Context, Result};
use clap::{Parser, Subcommand};
use fedimint_core::Amount;

use backup::Backup;
use money::Storage;

/// An example wallet. It stores its keys unencrypted, so use it only with test money.
#[derive(Parser)]
struct Arguments {
    /// Stands for the device's storage
    folder: PathBuf,
    #[command(subcommand)]
    command: Command,
}

#[derive(Subcommand)]
enum Command {
    /// Create a wallet in a federation, and back it up with the Wardkeep guardians that the federation names
    Create,
    /// Get the wallet back on a new device; repeat until it is restored
    Restore,
    /// Restore from the file that an heir has saved
    Import { file: PathBuf },
    /// Finish or update the backup, finish a restore, and show the balance
    Status,
    /// Take in e-cash
    Receive,
    /// Hand out e-cash
    Send { sats: NonZeroU64 },
}

/// Stands for the app's forms.
fn ask(question: &str) -> Result<String> {
    eprint!("{question}: ");
    let line = io::stdin().lines().next().context("no answer")??;
    Ok(line.trim().to_owned())
}

#[tokio::main]
async fn main() -> Result<()> {
    run(Arguments::parse()).await.map_err(backup::explained)
}

async fn run(Arguments { folder, command }: Arguments) -> Result<()> {
    fs::create_dir_all(&folder)?;
    let storage = Storage::open(&folder).await?;
    let mut backup = Backup::open(&folder).await?;

    if storage.is_empty().await? {
        match &command {
            Command::Create => storage.save_new(&ask("Fedimint invite")?).await?,
            Command::Import { file } => backup.import(fs::read(file)?, &storage).await?,
            Command::Restore if !backup.restore(&storage).await? => return Ok(()),
            _ => {}
        }
    } else if let Command::Create | Command::Restore | Command::Import { .. } = command {
        anyhow::bail!("this folder already has a wallet: run status, or use a new folder");
    }
    let wallet = storage.wallet().await?;
    match command {
        // An app that stays open does this at every start.
        Command::Create | Command::Status | Command::Restore => backup.check(&wallet).await?,
        Command::Receive => wallet.receive(&ask("E-cash")?).await?,
        Command::Send { sats } => println!("E-cash: {}", wallet.send(Amount::from_sats(sats.get())).await?),
        Command::Import { .. } => {}
    }
    let msats = wallet.settled_balance().await?;
    println!("Balance: {msats} msats");
    if msats > 0 && wallet.was_used && matches!(command, Command::Restore | Command::Import { .. }) {
        println!("If that is all your money, stop using the old device.");
        println!("If another copy of this wallet pays, this balance is wrong: restore again in a new folder.");
    }
    Ok(())
}
