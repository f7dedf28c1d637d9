//! An engine, a store or a runtime that fails.

use crate::support::*;
use std::task::{Context, Poll, Waker};
use std::time::Duration;
use wardkeep::*;

#[tokio::test]
async fn a_failed_engine_ends_every_call_finishes_its_save_and_frees_the_store() {
    for fault in ["host.setTimeout(() => { throw Error('bug') })", "queueMicrotask(() => { throw Error('bug') })", ""] {
        let folder = tempfile::tempdir().unwrap();
        let functions = format!("run: ({{ store }}) => new Promise(() => {{ store.save('keys'); {fault} }})");
        let client = scripted(FileStore::open(folder.path(), KEY).await.unwrap(), &functions).await.unwrap();
        let run = async || code_of(client.call::<()>("run", ()).await);
        assert_eq!(tokio::join!(run(), run()), (ErrorCode::EngineStopped, ErrorCode::EngineStopped));
        assert_eq!(run().await, ErrorCode::EngineStopped);
        client.close().await;
        assert_eq!(FileStore::open(folder.path(), KEY).await.unwrap().load().await.unwrap(), Some("keys".into()));
    }
}

#[tokio::test]
async fn an_engine_that_cannot_load_fails_the_opening_and_frees_the_store() {
    let folder = tempfile::tempdir().unwrap();
    for functions in ["not a script", "member: missing()", "setHost() { throw Error('bad host') }"] {
        let store = FileStore::open(folder.path(), KEY).await.unwrap();
        assert_eq!(code_of(scripted(store, functions).await), ErrorCode::EngineStopped);
    }
}

#[tokio::test]
async fn a_faulty_call_leaves_the_engine_usable() {
    let functions = r"
        recurse() { return 1 + this.recurse() },
        throwNull() { throw null },
        cycle() { const list = []; list.push(list); return list },
        shortKey: () => host.primitives.x25519PublicKey(new Uint8Array(31)),
        noPoint: () => host.primitives.ristrettoMultiply(new Uint8Array(32), new Uint8Array(32).fill(255)),
        noSalt: () => host.argon2id(new Uint8Array(), new Uint8Array(),
            { memoryKib: 8, passes: 1, parallelism: 1, outputBytes: 32 }),
        text: () => 'otter \ud800'";
    let client = scripted(MemoryStore::default(), functions).await.unwrap();
    for name in ["recurse", "throwNull", "cycle", "shortKey", "noPoint", "noSalt"] {
        assert_eq!(code_of(client.call::<serde_json::Value>(name, ()).await), ErrorCode::CallFailed, "{name}");
    }
    assert_eq!(code_of(client.call::<()>("toString", ()).await), ErrorCode::InputInvalid);
    assert_eq!(code_of(client.call::<()>("text", "no tuple").await), ErrorCode::InputInvalid);
    let mistyped = client.call::<u64>("text", ()).await.unwrap_err();
    assert_eq!(mistyped.to_string(), "CALL_FAILED: the result of text has an unexpected type");
    assert_eq!(client.call::<String>("text", ()).await.unwrap(), "otter \u{fffd}");
}

#[tokio::test]
async fn timers_fire_in_order_unless_cleared_and_do_not_delay_closing() {
    let functions = "run: () => new Promise((resolve) => {
        const fired = [];
        const timers = [-1, 0, 5, 10, Infinity].map((ms) => host.setTimeout(() => fired.push(ms), ms));
        host.clearTimeout(timers[2]);
        host.setTimeout(() => resolve(fired), 20);
    })";
    let client = scripted(MemoryStore::default(), functions).await.unwrap();
    assert_eq!(client.call::<Vec<i64>>("run", ()).await.unwrap(), [-1, 0, 10]);
    client.close().await;
    assert_eq!(code_of(client.call::<()>("run", ()).await), ErrorCode::EngineStopped);
}

#[tokio::test]
async fn a_dropped_client_finishes_its_call_and_then_frees_the_store() {
    let folder = tempfile::tempdir().unwrap();
    let functions = "run: ({ store }) => new Promise((go) => host.setTimeout(go, 100)).then(() => store.save('keys'))";
    let client = scripted(FileStore::open(folder.path(), KEY).await.unwrap(), functions).await.unwrap();
    assert!(poll_once(client.call::<()>("run", ())).is_pending());
    drop(client);
    let store = loop {
        match FileStore::open(folder.path(), KEY).await {
            Err(Error { code: ErrorCode::StateBusy, .. }) => tokio::time::sleep(Duration::from_millis(10)).await,
            opened => break opened.unwrap(),
        }
    };
    assert_eq!(store.load().await.unwrap(), Some("keys".into()));
}

struct PanickingStore;

#[async_trait]
impl Store for PanickingStore {
    async fn load(&self) -> Result<Option<Secret>, BoxError> {
        panic!("a fault in the app")
    }

    async fn save(&self, _: Secret) -> Result<(), BoxError> {
        panic!("a fault in the app")
    }
}

#[tokio::test]
async fn a_store_that_panics_fails_the_call() {
    let client = Client::open(PanickingStore).await.unwrap();
    let result = tokio::spawn(async move { client.check_wallets(&[]).await }).await.unwrap();
    assert_eq!(code_of(result), ErrorCode::StoreFailed);
}

#[tokio::test]
async fn a_malformed_state_is_reported_and_kept() {
    let store = MemoryStore::default();
    store.save("{ otter".into()).await.unwrap();
    let error = Client::open(store.clone()).await.unwrap().check_wallets(&[]).await.unwrap_err();
    assert_eq!(error.code, ErrorCode::StateMalformed);
    assert!(!format!("{error:?}").contains("otter"));
    assert_eq!(store.load().await.unwrap(), Some("{ otter".into()));
}

#[test]
fn calls_fail_once_the_runtime_has_shut_down() {
    let runtime = || tokio::runtime::Runtime::new().unwrap();
    let client = runtime().block_on(new_device());
    assert_eq!(code_of(runtime().block_on(client.check_wallets(&[]))), ErrorCode::StoreFailed);
    runtime().block_on(client.close());
}

#[test]
fn opening_fails_without_a_runtime() {
    assert_eq!(poll_once(Client::open(MemoryStore::default())).map(code_of), Poll::Ready(ErrorCode::HostInvalid));
}

fn poll_once<T>(future: impl Future<Output = T>) -> Poll<T> {
    std::pin::pin!(future).poll(&mut Context::from_waker(Waker::noop()))
}
