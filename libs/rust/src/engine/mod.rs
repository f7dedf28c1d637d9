//! The thread that runs the portable client in QuickJS, and its event loop. `glue.js` is the other half.

mod bytes;
mod needs;
mod primitives;

pub(crate) use needs::{Host, SharedStore};

use crate::{Error, ErrorCode, Secret};
use needs::{Needs, Output};
use rquickjs::{CaughtError, Context, Ctx, Exception, Function, Module, Object, Runtime, prelude::Func};
use std::{cell::RefCell, collections::HashMap, rc::Rc, sync::mpsc::Receiver, thread};
use tokio::sync::oneshot;

static BYTECODE: &[u8] = include_bytes!(concat!(env!("OUT_DIR"), "/wardkeep.bytecode"));
/// Scripts may use half, so that deep recursion throws before the thread's stack overflows.
const STACK_BYTES: usize = 8 << 20;

type Reply<T> = oneshot::Sender<Result<T, Error>>;

pub(crate) struct Call {
    pub name: String,
    pub with_context: bool,
    /// A JSON array.
    pub arguments: Secret,
    /// Gets the JSON of a `Result`.
    pub reply: Reply<Secret>,
}

pub(crate) enum Event {
    Call(Call),
    /// A timer or task of the script has ended.
    Served(u64, Result<Output, Error>),
    Close,
}

/// If the thread panics, it drops every [`Reply`], which callers also take as a stopped engine.
pub(crate) fn start(host: Host, inbox: Receiver<Event>, script: Option<String>, ready: Reply<()>) -> Result<(), Error> {
    let run = move || {
        // An app's store may need its runtime when it is dropped.
        let runtime = host.runtime.clone();
        let _entered = runtime.enter();
        let mut engine = Engine { inbox, needs: Rc::new(Needs::new(host)), calls: Rc::default(), ready: Some(ready) };
        if let Err(reason) = engine.run(script) {
            engine.fail(Error::new(ErrorCode::EngineStopped, format!("the engine has failed: {}", reason.trim())));
        }
    };
    let spawned = thread::Builder::new().name("wardkeep".into()).stack_size(STACK_BYTES).spawn(run);
    spawned.map(drop).map_err(|error| Error::wrap(ErrorCode::EngineStopped, error))
}

struct Engine {
    inbox: Receiver<Event>,
    needs: Rc<Needs>,
    calls: Rc<RefCell<HashMap<u64, Reply<Secret>>>>,
    ready: Option<Reply<()>>,
}

impl Engine {
    fn run(&mut self, script: Option<String>) -> Result<(), String> {
        let runtime = Runtime::new().map_err(|error| error.to_string())?;
        runtime.set_max_stack_size(STACK_BYTES / 2);
        Context::full(&runtime).map_err(|error| error.to_string())?.with(|ctx| {
            let ended = self.load(&ctx, script).and_then(|glue| self.serve(&ctx, &glue));
            ended.map_err(|error| CaughtError::from_error(&ctx, error).to_string())
        })
    }

    fn load<'js>(&mut self, ctx: &Ctx<'js>, script: Option<String>) -> rquickjs::Result<Object<'js>> {
        let client = match script {
            Some(source) => Module::declare(ctx.clone(), "script.js", source)?,
            // SAFETY: build.rs wrote these bytes with the same QuickJS, and they are never freed.
            #[allow(unsafe_code)]
            None => unsafe { Module::load(ctx.clone(), BYTECODE)? },
        };
        client.eval()?.1.finish::<()>()?;
        let (module, evaluated) = Module::declare(ctx.clone(), "glue.js", include_str!("glue.js"))?.eval()?;
        evaluated.finish::<()>()?;

        let calls = self.calls.clone();
        let finish = Func::from(move |id: u64, json: String| answer(calls.borrow_mut().remove(&id), Ok(json.into())));
        let connect: Function = module.get("connect")?;
        let glue = connect.call((self.needs.functions(ctx)?, primitives::functions(ctx)?, finish))?;
        answer(self.ready.take(), Ok(()));
        Ok(glue)
    }

    fn serve<'js>(&self, ctx: &Ctx<'js>, glue: &Object<'js>) -> rquickjs::Result<()> {
        let (call, settle): (Function, Function) = (glue.get("call")?, glue.get("settle")?);
        let (mut last_call, mut is_closing) = (0_u64, false);
        loop {
            ctx.drain_jobs().map_err(|_| Exception::throw_message(ctx, "a promise job has failed"))?;
            let has_calls = !self.calls.borrow().is_empty();
            if is_closing && !has_calls {
                return Ok(());
            }
            if has_calls && self.needs.is_idle() {
                return Err(Exception::throw_message(ctx, "a call waits for something that cannot happen"));
            }
            match self.needs.next_event(&self.inbox) {
                Event::Call(refused) if is_closing => drop(refused),
                Event::Call(Call { name, with_context, arguments, reply }) => {
                    last_call += 1;
                    self.calls.borrow_mut().insert(last_call, reply);
                    // Megabytes of arguments are freed here before the script parses its own copy.
                    let json = rquickjs::String::from_str(ctx.clone(), arguments.expose())?;
                    drop(arguments);
                    call.call((last_call, name, with_context, json))?
                }
                Event::Served(id, Ok(output)) => settle.call((id, output))?,
                Event::Served(id, Err(error)) => settle.call((id, error.message, error.code.to_string()))?,
                Event::Close => is_closing = true,
            }
        }
    }

    fn fail(self, error: Error) {
        for reply in self.calls.take().into_values() {
            answer(Some(reply), Err(error.clone()));
        }
        answer(self.ready, Err(error));
    }
}

/// The caller may have dropped its future, which is no fault.
fn answer<T>(reply: Option<Reply<T>>, result: Result<T, Error>) {
    if let Some(reply) = reply {
        let _ = reply.send(result);
    }
}
