/*
 * Connects wardkeep.js to a native program through JSON text. Evaluate it after that file.
 * The program defines `nativePost(json)` and `nativeRandom(length)` first, and calls `receive(json)` afterwards.
 */
(() => {
  const { clientContext, decodeBase64url, encodeBase64url, SecretBytes, setHost } = Wardkeep;

  function replacer(key, value) {
    const original = this[key];
    if (original instanceof SecretBytes) return { $secret: encodeBase64url(original.reveal()) };
    if (original instanceof Uint8Array) return { $bytes: encodeBase64url(original) };
    if (original instanceof Error) return { ...original, name: original.name, message: original.message };
    if (original instanceof Map) return Object.fromEntries(original);
    return original instanceof Set ? [...original] : value;
  }

  function reviver(_key, value) {
    if (typeof value?.$secret === 'string') return SecretBytes.from(decodeBase64url(value.$secret));
    return typeof value?.$bytes === 'string' ? decodeBase64url(value.$bytes) : value;
  }

  const post = (message) => nativePost(JSON.stringify(message, replacer));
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

  const ask = (need, input, onCancel) =>
    new Promise((resolve, reject) => {
      const id = request(need, input, (reply) =>
        'error' in reply ? reject(new Error(reply.error)) : resolve(reply.output),
      );
      onCancel?.(() => cancel(id));
    });

  setHost({
    randomBytes: (length) => decodeBase64url(nativeRandom(length)),
    setTimeout: (callback, ms) => request('timer', { ms }, () => callback()),
    clearTimeout: cancel,
    argon2id: (password, salt, params) => ask('argon2id', { password, salt, ...params }),
    http: ({ onCancel, ...input }) => ask('http', input, onCancel),
  });
  const context = clientContext({ store: { load: () => ask('load', {}), save: (text) => ask('save', { text }) } });

  globalThis.receive = (json) => {
    const message = JSON.parse(json, reviver);
    const { id, call, args = [], withContext = true } = message;
    if (call === undefined) {
      const onReply = waiting.get(id);
      waiting.delete(id);
      onReply?.(message);
      return;
    }
    new Promise((resolve) => resolve(Wardkeep[call](...(withContext ? [context, ...args] : args))))
      .then((result) => post({ id, result: result ?? null }))
      .catch((error) => post({ id, error }));
  };
})();
