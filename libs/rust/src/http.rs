//! How requests reach the guardians.

use crate::{BoxError, Error, ErrorCode, SecretBytes, async_trait};
use reqwest::{Certificate, redirect::Policy};
use std::collections::HashMap;
use webpki_root_certs::TLS_SERVER_ROOT_CERTS;

/// Sends requests to guardians. Implement it for Tor, or for other root certificates.
#[async_trait]
pub trait Http: Send + Sync + 'static {
    /// Returns a response of any status unchanged, because guardians sign them. Use no cookies, cache or redirects.
    /// It needs no timeout: the client drops the future when it stops waiting.
    async fn send(&self, request: HttpRequest) -> Result<HttpResponse, BoxError>;
}

/// A request to one guardian.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct HttpRequest {
    /// The whole address, with any query.
    pub url: String,
    /// `GET` or `POST`.
    pub method: String,
    /// Send all of them.
    pub headers: HashMap<String, String>,
    /// `None` if the request has none.
    pub body: Option<SecretBytes>,
    /// Stop reading a longer body, and fail.
    pub max_response_bytes: usize,
}

/// A response with any status.
#[derive(Clone, Debug)]
pub struct HttpResponse {
    /// The HTTP status code.
    pub status: u16,
    /// At least `Content-Type` and `Retry-After`, if the response has them. The case of names does not matter.
    pub headers: HashMap<String, String>,
    /// The whole body, which may be empty.
    pub body: SecretBytes,
}

/// The default [`Http`]: reqwest with rustls and Mozilla's root certificates. It obeys `HTTPS_PROXY` and its relatives.
#[derive(Clone)]
pub struct RustlsHttp(reqwest::Client);

impl RustlsHttp {
    /// Sets up a pool of connections, which clones share.
    ///
    /// # Errors
    ///
    /// [`ErrorCode::HttpFailed`] if TLS cannot be set up.
    pub fn new() -> Result<Self, Error> {
        let builder = reqwest::Client::builder().tls_backend_rustls().redirect(Policy::none());
        // By default, reqwest asks the platform's verifier, which an Android app would first have to set up.
        let roots: Result<Vec<_>, _> = TLS_SERVER_ROOT_CERTS.iter().map(|root| Certificate::from_der(root)).collect();
        let client = roots.and_then(|roots| builder.tls_certs_only(roots).build());
        client.map(Self).map_err(|error| Error::wrap(ErrorCode::HttpFailed, error))
    }
}

#[async_trait]
impl Http for RustlsHttp {
    async fn send(&self, request: HttpRequest) -> Result<HttpResponse, BoxError> {
        let mut outgoing = self.0.request(request.method.parse()?, request.url).headers((&request.headers).try_into()?);
        if let Some(body) = request.body {
            outgoing = outgoing.body(body.into_vec());
        }
        let mut response = outgoing.send().await.map_err(reqwest::Error::without_url)?;
        let mut body = Vec::new();
        while let Some(chunk) = response.chunk().await.map_err(reqwest::Error::without_url)? {
            if body.len() + chunk.len() > request.max_response_bytes {
                return Err(format!("response must be at most {} bytes", request.max_response_bytes).into());
            }
            body.extend_from_slice(&chunk);
        }
        let headers = response.headers().iter();
        let headers = headers.map(|(name, value)| (name.to_string(), String::from_utf8_lossy(value.as_bytes()).into()));
        Ok(HttpResponse { status: response.status().as_u16(), headers: headers.collect(), body: body.into() })
    }
}
