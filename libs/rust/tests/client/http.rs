//! The default HTTP, against servers on loopback.

use crate::support::*;
use serde_json::{Value, json};
use std::io::{BufRead, BufReader, Write};
use std::net::{TcpListener, TcpStream};
use tokio::task::{JoinHandle, spawn_blocking};
use wardkeep::*;

const FUNCTIONS: &str = "
    send(url) {
        const onCancel = (cancel) => (this.cancel = cancel);
        return host.http({ url, method: 'GET', headers: {}, body: null, maxResponseBytes: 4, onCancel });
    },
    get(url) { return this.send(url).then(({ status, headers, body }) => [status, headers['retry-after'], body.length]) },
    begin(url) { this.send(url) }";

/// Answers one request, and leaves the connection open.
fn serve(response: &'static str) -> (String, JoinHandle<TcpStream>) {
    let listener = TcpListener::bind("127.0.0.1:0").unwrap();
    let url = format!("http://{}/", listener.local_addr().unwrap());
    let served = spawn_blocking(move || {
        let (mut stream, _) = listener.accept().unwrap();
        BufReader::new(&stream).lines().map(Result::unwrap).find(String::is_empty);
        stream.write_all(response.as_bytes()).unwrap();
        stream
    });
    (url, served)
}

async fn get(url: &str) -> Result<Value, Error> {
    scripted(MemoryStore::default(), FUNCTIONS).await?.call_plain("get", [url]).await
}

#[tokio::test]
async fn passes_on_a_redirect_with_its_headers_and_body() {
    let (url, _open) = serve("HTTP/1.1 307 Moved\r\nLocation: /x\r\nRetry-After: 9\r\nContent-Length: 4\r\n\r\nfour");
    assert_eq!(get(&url).await.unwrap(), json!([307, "9", 4]));
}

#[tokio::test]
async fn stops_reading_an_endless_response() {
    let (url, _open) = serve("HTTP/1.1 200 OK\r\n\r\nfive.");
    assert_eq!(get(&url).await.unwrap_err().to_string(), "HTTP_FAILED: response must be at most 4 bytes");
}

#[tokio::test]
async fn closes_the_connection_of_a_cancelled_request() {
    let (url, served) = serve("");
    let client = scripted(MemoryStore::default(), FUNCTIONS).await.unwrap();
    client.call_plain::<()>("begin", [url]).await.unwrap();
    let stream = served.await.unwrap();
    client.call_plain::<()>("cancel", ()).await.unwrap();
    assert_eq!(spawn_blocking(move || stream.peek(&mut [0]).unwrap()).await.unwrap(), 0);
}

#[tokio::test]
#[ignore = "needs the spec's TLS server"]
async fn refuses_a_self_signed_certificate() {
    let error = get(ask("selfSignedUrl", Value::Null).await.as_str().unwrap()).await.unwrap_err();
    assert_eq!(error.code, ErrorCode::HttpFailed);
    assert!(error.message.contains("invalid peer certificate"), "{error}");
}
