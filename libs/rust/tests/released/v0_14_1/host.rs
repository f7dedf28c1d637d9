//! The items that are not generated: the client, its store and transport, errors, secrets and conversions.

use crate::{Data, resolves_to};
use serde::{Serialize, de::DeserializeOwned};
use serde_json::{Map, Value};
use std::{collections::HashMap, fmt::Debug, fmt::Display, hash::Hash, path::PathBuf};
use wardkeep::*;

implements!(Client: Clone + Debug);
method!(close() -> ());
method!(call(operation: &str, arguments: (u8,)) -> Result<Value, Error>);
method!(call_plain(function: &str, arguments: (u8,)) -> Result<Value, Error>);

fn open<S: Store, H: Http>(store: fn() -> S, http: fn() -> H, script: Option<String>) {
    resolves_to::<Result<Client, Error>>(Client::open(store()));
    resolves_to::<Result<Client, Error>>(Client::open_with_http(store(), http()));
    resolves_to::<Result<Client, Error>>(Client::open_with_script(store(), http(), script));
}

async fn call_with_any_types<T: DeserializeOwned, A: Serialize>(client: &Client, name: &str, arguments: fn() -> A) {
    let _: Result<T, Error> = client.call::<T>(name, arguments()).await;
    let _: Result<T, Error> = client.call_plain::<T>(name, arguments()).await;
}

/// A wallet's own implementations break if a trait gains a required method or a supertrait.
struct Own;

#[async_trait]
impl Store for Own {
    async fn load(&self) -> Result<Option<Secret>, BoxError> {
        Ok(None)
    }

    async fn save(&self, _: Secret) -> Result<(), BoxError> {
        Ok(())
    }
}

#[async_trait]
impl Http for Own {
    async fn send(&self, _: HttpRequest) -> Result<HttpResponse, BoxError> {
        Err("offline".into())
    }
}

implements!(Box<dyn Store>: Sized);
implements!(FileStore: Store + Debug);

async fn open_file_store(folder: impl Into<PathBuf>, key: &[u8; 32]) -> Result<FileStore, Error> {
    resolves_to::<Result<FileStore, Error>>(FileStore::open("folder", key));
    FileStore::open(folder, key).await
}

implements!(Box<dyn Http>: Sized);
implements!(RustlsHttp: Http + Clone);
const _: fn() -> Result<RustlsHttp, Error> = RustlsHttp::new;

implements!(HttpRequest: Clone + Debug);
fields!(HttpRequest {
    url: String, method: String, headers: HashMap<String, String>, body: Option<SecretBytes>, max_response_bytes: usize
});

implements!(HttpResponse: Clone + Debug);
fields!(HttpResponse { status: u16, headers: HashMap<String, String>, body: SecretBytes });
built_from!(HttpResponse: status, headers, body);

const _: Option<BoxError> = None::<Box<dyn std::error::Error + Send + Sync>>;

implements!(Error: Data + std::error::Error);
fields!(Error { code: ErrorCode, message: String, guesses_left: Option<u64>, causes: Vec<Error> });

implements!(ErrorCode: Data + Hash + Display + From<String>);
implements!(String: From<ErrorCode>);
const _: fn(String) -> ErrorCode = ErrorCode::Other;

implements!(Secret: Data + Default + From<String> + for<'a> From<&'a str>);
const _: fn(&Secret) -> &str = Secret::expose;

implements!(SecretBytes: Data + Default + From<Vec<u8>> + for<'a> From<&'a [u8]>);
const _: fn(&SecretBytes) -> &[u8] = SecretBytes::expose;

implements!(Invite: Data);
const _: fn(Secret) -> Invite = Invite::Code;
const _: fn(Map<String, Value>) -> Invite = Invite::Meta;

fn invite_from(text: impl Into<Secret>) -> Invite {
    Invite::from(text)
}

implements!(MinReceipts: Data + Copy);
variants!(MinReceipts: Fewest);
const _: fn(u64) -> MinReceipts = MinReceipts::Count;

implements!(FinishRecoveryInput: for<'a> From<&'a RestoredWallet> + for<'a> From<&'a OtherItem>);
