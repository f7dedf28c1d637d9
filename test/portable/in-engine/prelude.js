/* Leaves only ECMAScript in an engine's shell, and defines what the example bridge expects of a native program. */
((scope) => {
  const { print } = scope;
  const extras =
    'Intl SharedArrayBuffer WebAssembly atob btoa console performance queueMicrotask clearTimeout setTimeout';
  for (const name of extras.split(' ')) delete scope[name];

  const toEscape = (unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`;
  scope.nativePost = (json) => print(`\n@${json.replace(/[^ -~]/g, toEscape)}`);

  // A shell cannot call out synchronously, so it gets its randomness in advance, as base64url.
  let used = 0;
  scope.nativeRandom = (length) => {
    const text = scope.randomPool.slice(used, (used += 4 * Math.ceil(length / 3)));
    return scope.Wardkeep.encodeBase64url(scope.Wardkeep.decodeBase64url(text).subarray(0, length));
  };

  let start = 0;
  scope.beginTurn = (work) => {
    start = Date.now();
    try {
      work();
    } catch (error) {
      scope.nativePost(JSON.stringify({ crash: `${error}\n${error.stack}` }));
    }
  };
  scope.endTurn = () => scope.nativePost(JSON.stringify({ busyMs: Date.now() - start }));
})(globalThis);
