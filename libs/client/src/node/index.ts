/** Stores for programs that run in Node. */
export { fileStore } from './file-store.js';
export { makeFolder } from './make-folder.js';
export type * from './deprecated.js';
