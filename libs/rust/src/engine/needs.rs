//! What the script waits for: timers, which the engine's thread keeps, and tasks on the app's runtime.

use super::{Event, bytes::Bytes, primitives};
use crate::clock::ms_of;
use crate::{BoxError, Clock, Error, ErrorCode, Http, HttpRequest, HttpResponse, Secret, Store};
use rquickjs::{Ctx, IntoJs, Object, Value, prelude::Func};
use std::sync::mpsc::{Receiver, Sender};
use std::time::{Duration, Instant};
use std::{cell::RefCell, collections::HashMap, rc::Rc, sync::Arc};
use tokio::{runtime::Handle, sync::watch, task::AbortHandle};

pub(crate) struct Host {
    pub runtime: Handle,
    pub store: Arc<SharedStore>,
    pub http: Arc<dyn Http>,
    pub clock: Arc<dyn Clock>,
    pub events: Sender<Event>,
}

/// Fields are dropped in order, so `Client::close` returns only once the store has freed its lock.
pub(crate) struct SharedStore {
    pub store: Box<dyn Store>,
    pub _held: watch::Receiver<()>,
}

pub(crate) enum Output {
    Nothing,
    Text(Secret),
    Bytes(Bytes),
    Names(Vec<String>),
    Response(HttpResponse),
}

impl<'js> IntoJs<'js> for Output {
    fn into_js(self, ctx: &Ctx<'js>) -> rquickjs::Result<Value<'js>> {
        match self {
            Self::Nothing => Ok(Value::new_null(ctx.clone())),
            Self::Text(text) => text.expose().into_js(ctx),
            Self::Bytes(bytes) => bytes.into_js(ctx),
            Self::Names(names) => names.into_js(ctx),
            Self::Response(HttpResponse { status, headers, body }) => {
                let response = Object::new(ctx.clone())?;
                response.set("status", status)?;
                response.set("headers", headers)?;
                response.set("body", Bytes(body))?;
                Ok(response.into_value())
            }
        }
    }
}

enum Pending {
    Timer(Instant),
    /// Aborted when the script cancels it, or the engine stops.
    Request(AbortHandle),
    /// Always runs to its end, so that no save is cut short.
    Work,
}

impl Drop for Pending {
    fn drop(&mut self) {
        if let Self::Request(task) = self {
            task.abort();
        }
    }
}

/// Reports when it is dropped, so the script also hears of a task that panics or whose runtime shuts down.
struct Report {
    events: Sender<Event>,
    id: u64,
    code: ErrorCode,
    result: Option<Result<Output, BoxError>>,
}

impl Report {
    fn finish(mut self, result: Result<Output, BoxError>) {
        self.result = Some(result);
    }
}

impl Drop for Report {
    fn drop(&mut self) {
        let result =
            self.result.take().unwrap_or_else(|| Err("the task panicked, or its runtime has shut down".into()));
        // An engine that has stopped waits for nothing.
        let _ = self.events.send(Event::Served(self.id, result.map_err(|error| Error::wrap(self.code.clone(), error))));
    }
}

type Start = fn(&Needs, u64, Object<'_>) -> rquickjs::Result<Pending>;

pub(super) struct Needs {
    pending: RefCell<HashMap<u64, Pending>>,
    host: Host,
}

impl Needs {
    pub fn new(host: Host) -> Self {
        Self { pending: RefCell::default(), host }
    }

    /// The `native` argument of `glue.js`.
    pub fn functions<'js>(self: &Rc<Self>, ctx: &Ctx<'js>) -> rquickjs::Result<Object<'js>> {
        let native = Object::new(ctx.clone())?;
        let starts: [(&str, Start); 6] = [
            ("timer", Self::timer),
            ("http", Self::http),
            ("argon2id", Self::argon2id),
            ("load", Self::load),
            ("save", Self::save),
            ("attachment", Self::attachment),
        ];
        for (name, start) in starts {
            let needs = self.clone();
            let function = move |id: u64, input: Object<'js>| {
                start(&needs, id, input).map(|pending| drop(needs.pending.borrow_mut().insert(id, pending)))
            };
            native.set(name, Func::from(function))?;
        }
        let needs = self.clone();
        native.set("cancel", Func::from(move |id: u64| drop(needs.pending.borrow_mut().remove(&id))))?;
        let clock = self.host.clock.clone();
        native.set("now", Func::from(move || ms_of(clock.now()) as f64))?;
        native.set("hasAttachments", self.host.store.store.attachments().is_some())?;
        native.set("randomBytes", Func::from(primitives::random_bytes))?;
        Ok(native)
    }

    pub fn is_idle(&self) -> bool {
        self.pending.borrow().is_empty()
    }

    /// Blocks until something happens. A response that has arrived comes before its overdue timeout.
    pub fn next_event(&self, inbox: &Receiver<Event>) -> Event {
        let mut pending = self.pending.borrow_mut();
        let timers = pending.iter().filter_map(|(id, each)| match each {
            Pending::Timer(due) => Some((*due, *id)),
            _ => None,
        });
        let event = match timers.min() {
            Some((due, id)) => inbox
                .recv_timeout(due.saturating_duration_since(Instant::now()))
                .unwrap_or(Event::Served(id, Ok(Output::Nothing))),
            None => inbox.recv().unwrap_or(Event::Close),
        };
        if let Event::Served(id, _) = &event {
            pending.remove(id);
        }
        event
    }

    fn report(&self, id: u64, code: ErrorCode) -> Report {
        Report { events: self.host.events.clone(), id, code, result: None }
    }

    fn timer(&self, _: u64, input: Object<'_>) -> rquickjs::Result<Pending> {
        // The cast saturates, so no delay overflows an `Instant`.
        let ms = input.get::<_, f64>("ms")?.ceil() as u32;
        Ok(Pending::Timer(Instant::now() + Duration::from_millis(ms.into())))
    }

    fn http(&self, id: u64, input: Object<'_>) -> rquickjs::Result<Pending> {
        let request = HttpRequest {
            url: input.get("url")?,
            method: input.get("method")?,
            headers: input.get("headers")?,
            body: input.get::<_, Option<Bytes>>("body")?.map(|bytes| bytes.0),
            max_response_bytes: input.get("maxResponseBytes")?,
        };
        let (http, report) = (self.host.http.clone(), self.report(id, ErrorCode::HttpFailed));
        let task =
            self.host.runtime.spawn(async move { report.finish(http.send(request).await.map(Output::Response)) });
        Ok(Pending::Request(task.abort_handle()))
    }

    fn argon2id(&self, id: u64, input: Object<'_>) -> rquickjs::Result<Pending> {
        let (password, salt) = (input.get("password")?, input.get("salt")?);
        let cost = [input.get("memoryKib")?, input.get("passes")?, input.get("parallelism")?];
        let length = input.get("outputBytes")?;
        let report = self.report(id, ErrorCode::CallFailed);
        let hash = move || report.finish(primitives::argon2id(password, salt, cost, length).map(Output::Bytes));
        self.host.runtime.spawn_blocking(hash);
        Ok(Pending::Work)
    }

    fn load(&self, id: u64, _: Object<'_>) -> rquickjs::Result<Pending> {
        let (shared, report) = (self.host.store.clone(), self.report(id, ErrorCode::StoreFailed));
        let output = |text: Option<Secret>| text.map_or(Output::Nothing, Output::Text);
        self.host.runtime.spawn(async move { report.finish(shared.store.load().await.map(output)) });
        Ok(Pending::Work)
    }

    fn attachment(&self, id: u64, input: Object<'_>) -> rquickjs::Result<Pending> {
        let (action, name): (String, Option<String>) = (input.get("action")?, input.get("name")?);
        let bytes: Option<Bytes> = input.get("bytes")?;
        let (shared, report) = (self.host.store.clone(), self.report(id, ErrorCode::StoreFailed));
        let work = async move {
            let store = shared.store.attachments().ok_or("the store no longer has attachments")?;
            match (action.as_str(), name, bytes) {
                ("load", Some(name), _) => {
                    let found = store.load_attachment(name).await?;
                    Ok(found.map_or(Output::Nothing, |bytes| Output::Bytes(Bytes(bytes))))
                }
                ("save", Some(name), Some(bytes)) => {
                    store.save_attachment(name, bytes.0).await.map(|()| Output::Nothing)
                }
                ("remove", Some(name), _) => store.remove_attachment(name).await.map(|()| Output::Nothing),
                ("list", ..) => store.list_attachments().await.map(Output::Names),
                _ => Err("unknown action on attachments".into()),
            }
        };
        self.host.runtime.spawn(async move { report.finish(work.await) });
        Ok(Pending::Work)
    }

    fn save(&self, id: u64, input: Object<'_>) -> rquickjs::Result<Pending> {
        let text = input.get::<_, String>("text")?.into();
        let (shared, report) = (self.host.store.clone(), self.report(id, ErrorCode::StoreFailed));
        self.host.runtime.spawn(async move { report.finish(shared.store.save(text).await.map(|()| Output::Nothing)) });
        Ok(Pending::Work)
    }
}
