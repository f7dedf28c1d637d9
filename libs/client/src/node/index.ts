/** Node.js entry point: a device store in a folder. */
export { fileStore } from './file-store.js';
