//! The program of packaging.e2e.spec.ts. Its `readme` module is the example of the crate's README.

mod readme;

use serde_json::json;
use std::time::Duration;
use wardkeep::{BoxError, ProtectWalletRequest, WalletRestore};

#[tokio::main]
async fn main() -> Result<(), BoxError> {
    let (step, folder, request): (String, String, ProtectWalletRequest) = serde_json::from_reader(std::io::stdin())?;
    let ProtectWalletRequest { wallet, invite, identity, memorable, .. } = request;
    let owner = readme::Owner { invite: invite.unwrap(), identity: identity.unwrap(), memorable };
    let client = readme::start(&folder, &[7; 32]).await?;
    // The spec reads one file in place of a screen, and holds the loop with another.
    let wait = async |shown: &WalletRestore| {
        std::fs::write(format!("{folder}.next"), json!(shown).to_string()).unwrap();
        std::fs::rename(format!("{folder}.next"), format!("{folder}.screen")).unwrap();
        loop {
            tokio::time::sleep(Duration::from_millis(200)).await;
            if !std::fs::exists(format!("{folder}.hold")).unwrap() {
                break;
            }
        }
    };
    let result = match step.as_str() {
        "guardians" => json!(readme::guardians(&client, &owner.invite).await?),
        "protect" => {
            let request = readme::first_backup(wallet, owner, "ada@example.org".into(), false);
            json!(readme::protect(&client, request, |_| false).await?)
        }
        "check" => json!(readme::check(&client, &[wallet], |_| true).await?),
        _ => json!(readme::restore(&client, &wallet.app, owner, step == "start-again", wait).await?),
    };
    println!("{result}");
    Ok(())
}
