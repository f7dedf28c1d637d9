/* Connects the portable client to the crate. Calls and results are JSON; the host's functions exchange plain values. */
const { Wardkeep } = globalThis;
const { clientContext, decodeBase64url, encodeBase64url, SecretBytes, setHost } = Wardkeep;

const failure = (code, message) => Object.assign(new Error(message), { code });
const hasCode = (error) => typeof error?.code === 'string';

/** Skips causes without a code, because a library's message may quote its input. */
const causesOf = (error) =>
  [error?.cause, ...(error?.outcomes ?? []).map((outcome) => outcome.error)]
    .filter((cause) => cause instanceof Error)
    .flatMap((cause) => (hasCode(cause) ? cause : causesOf(cause)));

const describe = (error) => ({
  code: hasCode(error) ? error.code : 'CALL_FAILED',
  message: String(error?.message ?? error),
  guessesLeft: error?.guessesLeft,
  retryAfterMs: error?.retryAfterMs && Math.ceil(error.retryAfterMs),
  isPending: error?.isPending,
  causes: causesOf(error),
});

function replacer(key, value) {
  const original = this[key];
  // Rust has no unpaired surrogates, and a guardian's text must not make a whole result unreadable.
  if (typeof original === 'string') return original.toWellFormed();
  if (original instanceof Error) return describe(original);
  if (original instanceof SecretBytes) return { $secret: encodeBase64url(original.reveal()) };
  if (original instanceof Uint8Array) return { $bytes: encodeBase64url(original) };
  if (original instanceof Map) return Object.fromEntries(original);
  return original instanceof Set ? [...original] : value;
}

function reviver(_key, value) {
  if (typeof value?.$secret === 'string') return SecretBytes.from(decodeBase64url(value.$secret));
  return typeof value?.$bytes === 'string' ? decodeBase64url(value.$bytes) : value;
}

export function connect(native, primitives, finish) {
  const waiting = new Map();
  let lastId = 0;

  function start(need, input, onEnd) {
    native[need](++lastId, input);
    waiting.set(lastId, onEnd);
    return lastId;
  }

  function cancel(id) {
    if (waiting.delete(id)) native.cancel(id);
  }

  const ask = (need, input) =>
    new Promise((resolve, reject) => {
      const id = start(need, input, (output, code) => (code ? reject(failure(code, output)) : resolve(output)));
      input.onCancel?.(() => cancel(id));
    });

  setHost({
    randomBytes: native.randomBytes,
    setTimeout: (callback, ms = 0) => start('timer', { ms }, () => callback()),
    clearTimeout: cancel,
    argon2id: (password, salt, params) => ask('argon2id', { password, salt, ...params }),
    http(request) {
      const response = ask('http', request);
      // The crate has copied the body, which may have megabytes.
      request.body?.buffer.transfer(0);
      return response;
    },
    primitives,
  });
  const attachments = {
    load: (name) => ask('attachment', { action: 'load', name }),
    save: (name, bytes) => ask('attachment', { action: 'save', name, bytes }),
    remove: (name) => ask('attachment', { action: 'remove', name }),
    list: () => ask('attachment', { action: 'list' }),
  };
  const store = { load: () => ask('load', {}), save: (text) => ask('save', { text }) };
  const plain = clientContext({ store: native.hasAttachments ? { ...store, attachments } : store });
  const context = { ...plain, clock: { ...plain.clock, now: native.now } };

  /** Not async, so that the JSON is freed while the call runs. */
  function run(name, withContext, json) {
    if (!Object.hasOwn(Wardkeep, name)) throw failure('INPUT_INVALID', `the client has no function ${name}`);
    // Serde writes both `()` and `None` as null.
    const given = JSON.parse(json, reviver) ?? [];
    if (!Array.isArray(given)) throw failure('INPUT_INVALID', 'arguments must be a tuple or an array');
    const args = given.map((each) => each ?? undefined);
    return Wardkeep[name](...(withContext ? [context, ...args] : args));
  }

  const answer = (id, outcome) =>
    outcome.then(
      (json) => finish(id, json),
      (error) => finish(id, JSON.stringify({ Err: describe(error) }, replacer)),
    );

  return {
    call(id, ...call) {
      const encode = (result) => JSON.stringify({ Ok: result ?? null }, replacer);
      answer(id, Promise.try(run, ...call).then(encode));
    },
    /** With a `code`, the output is an error's message. */
    settle(id, output, code) {
      const onEnd = waiting.get(id);
      waiting.delete(id);
      onEnd?.(output, code);
    },
  };
}
