/* The globals inside the client's portable build. Those of the crypto package come from its own portable build. */
export {
  clearTimeout,
  crypto,
  performance,
  RegExp,
  setTimeout,
  TextDecoder,
  TextEncoder,
} from '@wardkeep/crypto/internal';
export { default as URL } from 'core-js-pure/stable/url/index.js';
export { AbortController, AbortSignal } from '../../libs/client/dist/portable/abort.js';

/** Compiling a schema takes an interpreter longer than it saves. An app's own Zod keeps its settings. */
export const zodConfig = { jitless: true };
