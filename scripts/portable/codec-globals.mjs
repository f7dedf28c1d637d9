/* All that @exodus/bytes sees of the global object. It would otherwise use an app's Buffer or TextDecoder. */
const { decodeURIComponent, escape, HermesInternal } = globalThis;

export const codecGlobals = { decodeURIComponent, escape, HermesInternal };
