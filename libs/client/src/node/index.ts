/** Node.js entry point: a file-based device store, and the removal of metadata from images. */
export { withoutMetadata } from '../claimant/image-metadata.js';
export { fileStore } from './file-store.js';
export { makeFolder } from './make-folder.js';
export type * from './deprecated.js';
