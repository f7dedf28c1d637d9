/** The portal's wording of notices and errors, for wallets. It needs no context, and imports nothing else of the client. */
export { describeError } from './describe-error.js';
export { describeNotice } from './describe-notice.js';
export type { Wording, WordingOptions } from './phrases.js';
