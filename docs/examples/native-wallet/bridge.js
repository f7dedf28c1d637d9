/*
 * Connects wardkeep.js to a native program through JSON text. Evaluate it after that file.
 * The program defines `nativePost(json)`, `nativeRandom(length)` and optionally `nativePrimitives` first,
 * and calls `receive(json)` afterwards.
 */
(() => {
  const { clientContext, decodeBase64url, encodeBase64url, SecretBytes, setHost } = Wardkeep;

  function replacer(key, value) {
    const original = this[key];
    if (original instanceof SecretBytes) return { $secret: encodeBase64url(original.reveal()) };
    if (original instanceof Uint8Array) return { $bytes: encodeBase64url(original) };
    if (original instanceof Error)
      return { ...original, name: original.name, message: original.message, cause: original.cause };
    if (original instanceof Map) return Object.fromEntries(original);
    return original instanceof Set ? [...original] : value;
  }

  function reviver(_key, value) {
    if (typeof value?.$secret === 'string') return SecretBytes.from(decodeBase64url(value.$secret));
    return typeof value?.$bytes === 'string' ? decodeBase64url(value.$bytes) : value;
  }

  function decode(json) {
    try {
      return JSON.parse(json, reviver);
    } catch (error) {
      throw failure('HOST_INVALID', error.message);
    }
  }

  const post = (message) => nativePost(JSON.stringify(message, replacer));
  const failure = (code, message) => Object.assign(new Error(message), { code });
  const waiting = new Map();
  let lastId = 0;

  function request(need, input, onReply) {
    const id = ++lastId;
    waiting.set(id, onReply);
    post({ id, need, input });
    return id;
  }

  function cancel(id) {
    if (waiting.delete(id)) post({ cancel: id });
  }

  async function ask(need, input, onCancel) {
    const reply = await new Promise((resolve) => {
      const id = request(need, input, resolve);
      onCancel?.(() => cancel(id));
    });
    const { output, error = null } = decode(reply);
    if (error !== null) throw failure('HOST_FAILED', `${need}: ${error}`);
    return output;
  }

  setHost({
    randomBytes: (length) => decodeBase64url(nativeRandom(length)),
    setTimeout: (callback, ms) => request('timer', { ms }, () => callback()),
    clearTimeout: cancel,
    argon2id: (password, salt, params) => ask('argon2id', { password, salt, ...params }),
    http: ({ onCancel, ...input }) => ask('http', input, onCancel),
    primitives: globalThis.nativePrimitives,
  });
  const context = clientContext({ store: { load: () => ask('load', {}), save: (text) => ask('save', { text }) } });

  async function run(json) {
    const { call, args = [], withContext = true } = decode(json);
    if (typeof Wardkeep[call] !== 'function') throw failure('HOST_INVALID', 'there is no such call');
    return Wardkeep[call](...(withContext ? [context, ...args] : args));
  }

  globalThis.receive = (json) => {
    const { id, call } = JSON.parse(json);
    if (typeof call === 'string') {
      run(json)
        .then((result) => post({ id, result: result ?? null }))
        .catch((error) => post({ id, error }));
      return;
    }
    const onReply = waiting.get(id);
    waiting.delete(id);
    onReply?.(json);
  };
})();
