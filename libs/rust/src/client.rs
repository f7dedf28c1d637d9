//! The app's handle to the engine. Its typed calls are in `api`.

use crate::clock::ms_of;
use crate::engine::{self, Call, Event, Host, SharedStore};
use crate::{Clock, Error, ErrorCode, Http, RustlsHttp, Store};
use serde::{Serialize, de::DeserializeOwned};
use std::sync::{Arc, mpsc};
use std::time::SystemTime;
use tokio::runtime::Handle;
use tokio::sync::{oneshot, watch};

/// One device's client. Clones share its engine and store, and calls may overlap.
///
/// A call that has been polled runs to its end, even if its future or the client is dropped.
///
/// # Errors
///
/// Each call lists its likely errors. Guardians can refuse with other codes too, so show the `message` of one that you do
/// not expect. Every call can also fail with these:
///
/// - [`ErrorCode::StoreFailed`]: repeat the call once the store works.
/// - [`ErrorCode::StateMalformed`], [`ErrorCode::StateUnsupported`]: the store's text is damaged, or from a later release.
/// - [`ErrorCode::EngineStopped`]: close the client, open another, and repeat the call.
/// - [`ErrorCode::CallFailed`]: an error without a code, such as a lack of memory. The client remains usable.
#[derive(Clone, Debug)]
pub struct Client(Arc<Connection>);

#[derive(Debug)]
struct Connection {
    events: mpsc::Sender<Event>,
    /// Its receiver is dropped with the store.
    store_held: watch::Sender<()>,
}

impl Connection {
    /// An engine that has stopped drops the event, and with it any channel for a reply.
    fn send(&self, event: Event) {
        let _ = self.events.send(event);
    }
}

impl Drop for Connection {
    fn drop(&mut self) {
        self.send(Event::Close);
    }
}

impl Client {
    /// Starts the engine on a thread of its own. The store, HTTP and Argon2id run as tasks of the current tokio runtime,
    /// which needs I/O and time enabled, and must keep running.
    ///
    /// # Errors
    ///
    /// [`ErrorCode::HostInvalid`] outside a tokio runtime, [`ErrorCode::HttpFailed`] if TLS cannot be set up, and
    /// [`ErrorCode::EngineStopped`] if the engine cannot start. Only the first call reads the store.
    pub async fn open(store: impl Store) -> Result<Self, Error> {
        Self::open_with_http(store, RustlsHttp::new()?).await
    }

    /// As [`Client::open`], with another way to reach the guardians.
    ///
    /// # Errors
    ///
    /// As [`Client::open`], except for TLS.
    pub async fn open_with_http(store: impl Store, http: impl Http) -> Result<Self, Error> {
        Self::open_with_clock(store, http, SystemTime::now).await
    }

    /// As [`Client::open_with_http`], with another source of the time, such as a trial federation's.
    ///
    /// # Errors
    ///
    /// As [`Client::open_with_http`].
    pub async fn open_with_clock(store: impl Store, http: impl Http, clock: impl Clock) -> Result<Self, Error> {
        Self::start(store, Arc::new(http), Arc::new(clock), None).await
    }

    /// For this project's tests, which run `script` in place of the portable client.
    #[doc(hidden)]
    pub async fn open_with_script(store: impl Store, http: impl Http, script: Option<String>) -> Result<Self, Error> {
        Self::start(store, Arc::new(http), Arc::new(SystemTime::now), script).await
    }

    async fn start(
        store: impl Store,
        http: Arc<dyn Http>,
        clock: Arc<dyn Clock>,
        script: Option<String>,
    ) -> Result<Self, Error> {
        let (events, inbox) = mpsc::channel();
        let (store_held, held) = watch::channel(());
        let (ready, loaded) = oneshot::channel();
        let store = Arc::new(SharedStore { store: Box::new(store), _held: held });
        let host = Host { runtime: current_runtime()?, store, http, clock, events: events.clone() };
        let client = Self(Arc::new(Connection { events, store_held }));
        engine::start(host, inbox, script, ready)?;
        if let Err(error) = loaded.await.unwrap_or_else(|_| Err(stopped())) {
            client.close().await;
            return Err(error);
        }
        Ok(client)
    }

    /// Waits until running calls have ended and the store is dropped. Later calls fail with [`ErrorCode::EngineStopped`].
    /// Dropping the last clone does the same in the background.
    pub async fn close(&self) {
        self.0.send(Event::Close);
        self.0.store_held.closed().await;
    }

    /// Calls an operation that has no typed method, such as `renew`, by its TypeScript name. `arguments` is a tuple or
    /// array of those after the context, where `None` omits one. Use [`SecretBytes`](crate::SecretBytes) for its
    /// namesake, and `{"$bytes": base64url}` for a `Uint8Array`. Beware that a `serde_json::Value` prints its secrets.
    ///
    /// # Errors
    ///
    /// Those of the operation, [`ErrorCode::InputInvalid`] for an unknown operation or arguments that are no tuple or
    /// array, and [`ErrorCode::CallFailed`] if the result is no `T`. The operation has then run.
    pub async fn call<T: DeserializeOwned>(&self, operation: &str, arguments: impl Serialize) -> Result<T, Error> {
        self.run(operation, true, arguments).await
    }

    /// As [`Client::call`], for a function that takes no context, such as `normalizeIdentity`.
    ///
    /// # Errors
    ///
    /// As [`Client::call`].
    pub async fn call_plain<T: DeserializeOwned>(&self, function: &str, arguments: impl Serialize) -> Result<T, Error> {
        self.run(function, false, arguments).await
    }

    /// Serde's own messages are left out, because they quote values.
    async fn run<T: DeserializeOwned>(
        &self,
        name: &str,
        with_context: bool,
        input: impl Serialize,
    ) -> Result<T, Error> {
        let arguments = serde_json::to_string(&input)
            .map_err(|_| Error::new(ErrorCode::InputInvalid, format!("the arguments of {name} are not JSON")))?;
        let (reply, result) = oneshot::channel();
        self.0.send(Event::Call(Call { name: name.into(), with_context, arguments: arguments.into(), reply }));
        let json = result.await.map_err(|_| stopped())??;
        // With serde_json's `arbitrary_precision`, only a `Value` passes numbers on to a tagged enum in all versions.
        serde_json::from_str(json.expose())
            .and_then(serde_json::from_value::<Result<T, Error>>)
            .map_err(|_| Error::new(ErrorCode::CallFailed, format!("the result of {name} has an unexpected type")))?
    }
}

pub(crate) fn now_ms() -> u128 {
    ms_of(SystemTime::now())
}

fn stopped() -> Error {
    Error::new(ErrorCode::EngineStopped, "the client was closed, or its engine has failed")
}

pub(crate) fn current_runtime() -> Result<Handle, Error> {
    Handle::try_current().map_err(|_| Error::new(ErrorCode::HostInvalid, "this call needs a tokio runtime"))
}
