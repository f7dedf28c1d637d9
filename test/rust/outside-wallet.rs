//! The program of packaging.e2e.spec.ts. Its `readme` module is the example of the crate's README.

mod readme;

use serde_json::json;
use wardkeep::{BoxError, ProtectWalletRequest};

#[tokio::main]
async fn main() -> Result<(), BoxError> {
    let (step, folder, request): (String, String, ProtectWalletRequest) = serde_json::from_reader(std::io::stdin())?;
    let ProtectWalletRequest { wallet, invite, identity, memorable, .. } = request;
    let owner = readme::Owner { invite: invite.unwrap(), identity: identity.unwrap(), memorable: memorable.unwrap() };
    let client = readme::start(&folder, &[7; 32]).await?;
    let result = match step.as_str() {
        "protect" => json!(readme::protect(&client, wallet, owner, "ada@example.org".into()).await?),
        "check" => json!(readme::check(&client, &[wallet], |_| true).await?),
        _ => json!(readme::restore(&client, wallet.app, owner).await?),
    };
    println!("{result}");
    Ok(())
}
