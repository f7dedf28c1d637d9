//! Operations that are interrupted, against real nodes.

use crate::support::*;
use serde_json::json;
use std::sync::atomic::Ordering::SeqCst;
use wardkeep::*;

async fn drop_midway<T: std::fmt::Debug>(line: &Line, call: impl Future<Output = T>) {
    let before = line.requests.load(SeqCst);
    let has_sent = async {
        while line.requests.load(SeqCst) == before {
            tokio::time::sleep(std::time::Duration::from_millis(1)).await;
        }
    };
    tokio::select! {
        result = call => panic!("the call has ended: {result:?}"),
        () = has_sent => {}
    }
}

#[tokio::test]
#[ignore = "needs nodes"]
async fn a_dropped_protect_completes_and_node_js_restores_it() {
    let (store, line, request) = (MemoryStore::default(), Line::default(), first_request().await);
    let phone = Client::open_with_http(store.clone(), line.clone()).await.unwrap();
    drop_midway(&line, phone.protect_wallet(&request)).await;
    phone.close().await;
    assert_eq!(notices(&Client::open(store).await.unwrap()).await, []);
    restored(serde_json::from_value(ask("restore", json!(request)).await).unwrap());
}

#[tokio::test]
#[ignore = "needs nodes"]
async fn a_wallet_from_node_js_is_returned_again_after_a_dropped_restore() {
    let (line, request) = (Line::default(), first_request().await);
    ask("protect", json!(request)).await;
    let device = Client::open_with_http(MemoryStore::default(), line.clone()).await.unwrap();
    let restore = claim(&device, &request).await;
    drop_midway(&line, device.restore_wallet(&restore)).await;
    assert_eq!(restored(device.restore_wallet(&restore).await.unwrap()).0.take_over_error, None);
}

#[tokio::test]
#[ignore = "needs nodes"]
async fn a_store_that_fills_up_again_and_again_loses_nothing() {
    let (store, request) = (MemoryStore::default(), first_request().await);
    let phone = Client::open(store.clone()).await.unwrap();
    for saves in 0.. {
        store.allow_saves(Some(saves));
        let Err(error) = phone.protect_wallet(&request).await else {
            assert!(saves > 1);
            break;
        };
        assert_eq!(error.to_string(), "STORE_FAILED: the disk is full");
    }

    let store = MemoryStore::default();
    let next = Client::open(store.clone()).await.unwrap();
    let restore = claim(&next, &request).await;
    for saves in 0.. {
        store.allow_saves(Some(saves));
        let failure = next.restore_wallet(&restore).await.map_or_else(Some, |step| restored(step).0.take_over_error);
        let Some(error) = failure else {
            assert!(saves > 1);
            break;
        };
        assert_eq!(error.code, ErrorCode::StoreFailed);
    }
    store.allow_saves(None);
    assert_eq!(notices(&next).await, []);
}

#[tokio::test]
#[ignore = "needs nodes"]
async fn an_offline_device_gets_a_notice_and_the_reason() {
    let (line, request) = (Line::default(), first_request().await);
    let phone = Client::open_with_http(MemoryStore::default(), line.clone()).await.unwrap();
    phone.protect_wallet(&request).await.unwrap();
    line.is_cut.store(true, SeqCst);
    assert!(matches!(notices(&phone).await[..], [WalletNotice::Unchecked { code: ErrorCode::TooFewGuardians, .. }]));
    let error = phone.protect_wallet(&request).await.unwrap_err();
    assert_eq!((&error.code, &error.causes[0].code), (&ErrorCode::TooFewGuardians, &ErrorCode::GuardianUnreachable));
    assert_eq!(error.causes[0].causes[0].to_string(), "HTTP_FAILED: flight mode");
}
