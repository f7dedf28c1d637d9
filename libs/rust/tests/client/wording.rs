//! The wording, which runs without `Intl` here.

use crate::support::*;
use serde_json::json;
use wardkeep::*;

/// Noon on 15 June 2031.
const NOW: u64 = 1_939_291_200_000;

fn spanish() -> WordingOptions {
    WordingOptions { language: "es-MX".into(), federation_name: Some("Río Azul".into()), now: Some(NOW) }
}

fn said(mut notice: serde_json::Value, options: &WordingOptions) -> String {
    (notice["federationId"], notice["backupId"]) = (json!("f"), json!("b"));
    describe_notice(&serde_json::from_value(notice).unwrap(), options).unwrap().to_string()
}

#[test]
fn a_notice_has_its_date_count_and_names() {
    let claim = json!({
        "type": "claim", "claimId": "c", "kind": "recovery", "words": ["apple", "river"], "approvals": 2,
        "releasableAt": NOW + 86_400_000,
    });
    let text = said(claim, &spanish());
    for part in ["Alguien intenta recuperar su copia. ", "hasta el 2031-06-1", "ahora: 2.", "apple river."] {
        assert!(text.contains(part), "{text}");
    }
    assert!(said(json!({ "type": "replaced" }), &spanish()).ends_with("los guardianes de Río Azul."));
}

#[test]
fn an_absent_member_adds_no_sentence() {
    assert_eq!(
        said(json!({ "type": "sweep-unfinished", "doubt": "contact-only" }), &WordingOptions::default()),
        "Move your funds to a new wallet. Someone else may know the seed that you recovered."
    );
}

#[tokio::test]
async fn an_error_has_its_wait_also_once_the_client_is_closed() {
    let limited = "limited() { throw Object.assign(new Error(), { code: 'RATE_LIMITED', retryAfterMs: 60000.5 }) }";
    let client = scripted(MemoryStore::default(), limited).await.unwrap();
    let error = client.call::<()>("limited", ()).await.unwrap_err();
    client.close().await;
    let text = describe_error(&error, &spanish()).unwrap().text;
    assert!(text.ends_with("dentro de 2 minutos."), "{text}");
}
