/** The Wardkeep client for wallets and tools: one function per operation. */
export * from './current.js';
export * from './deprecated.js';
