/* Evaluates each line of the standard input and then its promise jobs. */
(() => {
  const evaluate = globalThis.eval;
  if ('HermesInternal' in globalThis) {
    // The other end is hermes-shell.mjs.
    const jobs = [];
    globalThis.setImmediate = (job) => jobs.push(job);
    globalThis.loadApp = () => require('./bundle.js');
    for (let count = 10_000_001, rest = ''; ; count++) {
      loadSegment(require.context, 2 + (count % 2));
      const lines = (rest + require(`./input-${count}.js`).split('\0', 1)[0]).split('\n');
      rest = lines.pop();
      for (const line of lines) for (evaluate(line); jobs.length > 0;) jobs.shift()();
    }
  } else if (typeof drainMicrotasks === 'function') {
    // JavaScriptCore
    for (let line = readline(); line; line = readline()) {
      evaluate(line);
      drainMicrotasks();
    }
  } else {
    // QuickJS
    const next = () => {
      std.out.flush();
      const line = std.in.getline();
      if (line === null) return;
      evaluate(line);
      os.setTimeout(next, 0);
    };
    next();
  }
})();
