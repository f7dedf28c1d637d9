//! Values on their way between Rust and the script.

use crate::support::*;
use serde_json::json;
use wardkeep::*;

#[tokio::test]
async fn the_frozen_wallet_files_are_parsed_and_encoded() {
    let client = new_device().await;
    for frozen in frozen_wallets() {
        let file = frozen["text"].as_str().unwrap().as_bytes().into();
        let parsed = client.parse_fedimint_wallet(&file).await.unwrap();
        assert_eq!(json!(parsed), frozen["wallet"]);
        assert_eq!(client.encode_fedimint_wallet(&parsed).await.unwrap(), file);
    }
    assert_eq!(code_of(client.parse_fedimint_wallet(&vec![].into()).await), ErrorCode::FedimintWalletInvalid);
}

#[tokio::test]
async fn argon2id_matches_the_reference_implementation() {
    let functions = "async hash(memoryKib, parallelism) {
        const [password, salt] = ['password', 'somesalt'].map((text) => Uint8Array.from(text, (c) => c.charCodeAt(0)));
        return [...(await host.argon2id(password, salt, { memoryKib, parallelism, passes: 2, outputBytes: 32 }))];
    }";
    let client = scripted(MemoryStore::default(), functions).await.unwrap();
    for (cost, expected) in [
        ([65536, 1], "09316115d5cf24ed5a15a31a3ba326e5cf32edc24702987c02b6566f61913cf7"),
        ([256, 1], "9dfeb910e80bad0311fee20f9c0e2b12c17987b4cac90c2ef54d5b3021c68bfe"),
        ([256, 2], "6d093c501fd5999645e0ea3bf620d7b8be7fd2db59c20d9fff9539da2bf57037"),
    ] {
        let hash: [u8; 32] = client.call_plain("hash", cost).await.unwrap();
        assert_eq!(hash.map(|byte| format!("{byte:02x}")).concat(), expected);
    }
}

#[tokio::test]
async fn a_wallet_number_that_javascript_would_round_is_invalid() {
    let wallets = [wallet(), FedimintWallet { wallet_number: (1 << 53) + 1, ..wallet() }];
    let notices = new_device().await.check_wallets(&wallets).await.unwrap();
    assert!(matches!(
        notices[..],
        [WalletNotice::Unprotected { wallet: 0, .. }, WalletNotice::Invalid { wallet: 1, .. }]
    ));
}

#[tokio::test]
async fn notices_carry_negative_numbers_and_unknown_codes() {
    let functions = "checkWallets: () => [
        { type: 'clock-wrong', federationId: 'f', aheadMs: -9e12 }, { type: 'unchecked', federationId: 'f', code: 'NEW' }]";
    let notices = scripted(MemoryStore::default(), functions).await.unwrap().check_wallets(&[]).await.unwrap();
    assert!(matches!(notices[0], WalletNotice::ClockWrong { ahead_ms: -9_000_000_000_000, .. }));
    assert!(matches!(&notices[1], WalletNotice::Unchecked { code: ErrorCode::Other(code), .. } if code == "NEW"));
}

#[tokio::test]
async fn debug_shows_no_secret() {
    let request: ProtectWalletRequest = serde_json::from_value(json!({
        "wallet": wallet(), "memorable": "otter", "phrase": "otter", "inheritance": { "phrase": "otter" },
        "invite": { "wardkeep:invite": "otter" },
        "otherSecrets": [{ "label": "PIN", "kind": "note", "password": "otter", "bytes": { "$secret": "b3R0ZXI" } }],
    }))
    .unwrap();
    let client = new_device().await;
    let merged = client.merge_fedimint_invites(&request.wallet.invites).await.unwrap();
    let mistyped = FedimintWallet { mnemonic: "legal winner otter".into(), ..wallet() };
    let error = client.encode_fedimint_wallet(&mistyped).await.unwrap_err();
    let shown = format!("{request:?} {merged:?} {error:?}");
    assert!(shown.contains("PIN") && merged[0].invite.expose().starts_with("fed1"));
    for secret in ["otter", "111, 116", "winner", "fed1"] {
        assert!(!shown.contains(secret), "{shown}");
    }
}

#[tokio::test]
async fn a_name_has_its_other_spellings_at_the_current_time() {
    let client = new_device().await;
    let spellings = async |given_names, born| {
        json!(client.other_spellings(&IdentityInput::new("Uddin", given_names, born)).await.unwrap())
    };
    let other = json!([{ "surname": "Uddin", "givenNames": "Md. Jamal", "dateOfBirth": "2001-03-04" }]);
    assert_eq!(spellings("Md.Jamal", "2001-03-04").await, other);
    assert_eq!(spellings("Jamal", "2001-03-04").await, json!([]));
    assert_eq!(spellings("Md.Jamal", "2999-03-04").await, json!([]));
}

#[test]
fn constructors_put_each_value_into_its_field() {
    let FedimintWallet { mnemonic, invites, app, wallet_number } = wallet();
    let built = FedimintWallet::new(mnemonic.expose(), invites.iter().map(Secret::expose), app, wallet_number);
    assert_eq!(built, wallet());
    let will = serde_json::from_value(json!({ "backupId": "will", "deletedAt": 1 })).unwrap();
    assert_eq!(json!(RestoreDeletedWillInput::new("claim", &will)), json!({ "backupId": "will", "claimId": "claim" }));
}

#[tokio::test]
async fn bad_input_gives_the_errors_that_the_calls_document() {
    let client = new_device().await;
    assert_eq!(code_of(client.fetch_guardians(&"hello".into()).await), ErrorCode::InvitePrefix);
    assert_eq!(code_of(client.fetch_guardians(&Invite::Meta(Default::default())).await), ErrorCode::InputInvalid);
    assert_eq!(code_of(client.name_executors(&[], None).await), ErrorCode::NotJoined);
    assert_eq!(code_of(client.drop_claim("none").await), ErrorCode::NotClaimed);
}
