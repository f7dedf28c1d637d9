/** The Wardkeep client for wallets and tools: one function per operation. Runs in Node.js and in browsers. */
export * from './current.js';
export * from './deprecated.js';
