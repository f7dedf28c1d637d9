//! Sample data, a store and a line that can fail, and the nodes that Jest has started.

use serde_json::{Value, json};
use std::sync::atomic::{AtomicBool, AtomicUsize, Ordering::SeqCst};
use std::sync::{Arc, Mutex};
use wardkeep::*;

pub const KEY: &[u8; 32] = &[7; 32];
pub const MEMORABLE: &str = "das weiße Boot 東京 🛶";

pub fn frozen_wallets() -> Vec<Value> {
    let file = include_str!("../../../../test/vectors/wardkeep/fedimint-wallet.json");
    serde_json::from_str::<Value>(file).unwrap()["vectors"].as_array().unwrap().clone()
}

pub fn wallet() -> FedimintWallet {
    serde_json::from_value(frozen_wallets()[0]["wallet"].clone()).unwrap()
}

#[track_caller]
pub fn code_of<T: std::fmt::Debug>(result: Result<T, Error>) -> ErrorCode {
    result.unwrap_err().code
}

#[derive(Clone, Default)]
pub struct MemoryStore {
    text: Arc<Mutex<Option<Secret>>>,
    saves_left: Arc<Mutex<Option<usize>>>,
}

impl MemoryStore {
    /// `None` lifts the limit.
    pub fn allow_saves(&self, count: Option<usize>) {
        *self.saves_left.lock().unwrap() = count;
    }
}

#[async_trait]
impl Store for MemoryStore {
    async fn load(&self) -> Result<Option<Secret>, BoxError> {
        Ok(self.text.lock().unwrap().clone())
    }

    async fn save(&self, text: Secret) -> Result<(), BoxError> {
        if let Some(left) = self.saves_left.lock().unwrap().as_mut() {
            *left = left.checked_sub(1).ok_or("the disk is full")?;
        }
        *self.text.lock().unwrap() = Some(text);
        Ok(())
    }
}

/// An app's own HTTP.
#[derive(Clone, Default)]
pub struct Line {
    pub is_cut: Arc<AtomicBool>,
    pub requests: Arc<AtomicUsize>,
}

#[async_trait]
impl Http for Line {
    async fn send(&self, request: HttpRequest) -> Result<HttpResponse, BoxError> {
        self.requests.fetch_add(1, SeqCst);
        if self.is_cut.load(SeqCst) {
            return Err("flight mode".into());
        }
        RustlsHttp::new()?.send(request).await
    }
}

pub async fn new_device() -> Client {
    Client::open(MemoryStore::default()).await.unwrap()
}

/// Runs the real glue and event loop on a stand-in for the client. `functions` are members of an object, and see `host`.
pub async fn scripted(store: impl Store, functions: &str) -> Result<Client, Error> {
    let script = format!(
        "let host; globalThis.Wardkeep = {{
           SecretBytes: class {{}}, setHost: (given) => (host = given), clientContext: (options) => options, {functions}
         }};"
    );
    Client::open_with_script(store, RustlsHttp::new()?, Some(script)).await
}

/// Has the Jest spec do something.
pub async fn ask(action: &str, input: Value) -> Value {
    let url = std::env::var("WARDKEEP_TEST_CONTROL").expect("run `npm run test:e2e -- rust/crate`");
    // The default client fails on a machine without root certificates.
    let client = reqwest::Client::builder().tls_certs_only([]).build().unwrap();
    let response = client.post(format!("{url}/{action}")).body(input.to_string()).send().await.unwrap();
    let (status, text) = (response.status(), response.text().await.unwrap());
    assert!(status.is_success(), "{action}: {text}");
    serde_json::from_str(&text).unwrap()
}

/// A new person's first request.
pub async fn first_request() -> ProtectWalletRequest {
    let told = ask("introduce", json!({})).await;
    let text = |pointer| told.pointer(pointer).unwrap().as_str().unwrap();
    let owner =
        IdentityInput::new(text("/identity/surname"), text("/identity/givenNames"), text("/identity/dateOfBirth"));
    let request = ProtectWalletRequest::new(wallet(), text("/invite"), owner, MEMORABLE);
    ProtectWalletRequest { mail: Some(text("/mail").into()), ..request }
}

/// Opens a claim on her backup and has it approved. Returns the request that opens it.
pub async fn claim(device: &Client, owner: &ProtectWalletRequest) -> RestoreWalletRequest {
    let ProtectWalletRequest { wallet, invite, identity, memorable, .. } = owner.clone();
    let request = RestoreWalletRequest::new(wallet.app, invite.unwrap(), identity.unwrap());
    let step = device.restore_wallet(&request).await.unwrap();
    let WalletRestore::Waiting { claim_id, approvals: 0, releasable_at: None, .. } = step else { panic!("{step:?}") };
    ask("approve", json!({ "claimId": claim_id, "identity": request.identity })).await;
    loop {
        match device.restore_wallet(&request).await.unwrap() {
            WalletRestore::Waiting { .. } => tokio::time::sleep(std::time::Duration::from_millis(200)).await,
            WalletRestore::Ready { .. } => return RestoreWalletRequest { memorable, ..request },
            other => panic!("{other:?}"),
        }
    }
}

/// Checks that the step has exactly the sample wallet.
pub fn restored(step: WalletRestore) -> (RestoredWallet, Vec<OtherItem>) {
    let WalletRestore::Restored { wallets, others, .. } = step else { panic!("{step:?}") };
    let [found] = wallets.try_into().unwrap();
    let FedimintWallet { mnemonic, invites, wallet_number, .. } = wallet();
    assert_eq!((&found.mnemonic, &found.invites, found.wallet_number), (&mnemonic, &invites, Some(wallet_number)));
    (found, others)
}

/// Leaves out that the test's nodes send no mail.
pub async fn notices(device: &Client) -> Vec<WalletNotice> {
    let all = device.check_wallets(&[wallet()]).await.unwrap();
    all.into_iter().filter(|each| !matches!(each, WalletNotice::NoWarning { .. })).collect()
}
