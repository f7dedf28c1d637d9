//! Prints the secrets that Fedimint's own crates derive. `test/vectors/fedimint-derivation.json` freezes the output.

use fedimint_bip39::{Bip39RootSecretStrategy, Mnemonic};
use fedimint_client::secret::{RootSecretStrategy, get_default_client_secret};
use fedimint_core::{config::FederationId, encoding::Encodable};
use fedimint_derive_secret::ChildId;
use serde_json::json;

fn main() -> anyhow::Result<()> {
    let mut vectors = Vec::new();
    for (entropy, id_bytes) in [(vec![0x7f; 16], 0..32), (vec![0x80; 32], 200..232)] {
        let mnemonic = Mnemonic::from_entropy(&entropy)?;
        let hex: String = id_bytes.map(|byte| format!("{byte:02x}")).collect();
        let id: FederationId = hex.parse()?;
        let root = Bip39RootSecretStrategy::<12>::to_root_secret(&mnemonic);
        let standard = get_default_client_secret(&root, &id);
        let web = get_default_client_secret(&standard, &id);
        let numbered = [1, 258, (1 << 53) - 1].map(|number| {
            let federation = root.child_key(ChildId(0)).federation_key(&id);
            let wallet = federation.child_key(ChildId(number));
            (json!(number), wallet.child_key(ChildId(0)))
        });
        for (path, secret) in [(json!(0), standard), (json!("web"), web)]
            .into_iter()
            .chain(numbered)
        {
            vectors.push(json!({
                "mnemonic": mnemonic.to_string(),
                "federationId": id,
                "path": path,
                "secret": secret.consensus_encode_to_hex(),
            }));
        }
    }
    println!("{:#}", json!(vectors));
    Ok(())
}
