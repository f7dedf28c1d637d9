/**
 * NOT PUBLIC: the entry point of Wardkeep's own programs, which may change in any release. It has the current functions as
 * they are written, without compatibility wrappers, and every export that wallets do not need.
 *
 * @packageDocumentation
 */
export * from './current.js';
export {
  findSlip39Share,
  hasMoneroCheckWord,
  isAezeed,
  isBech32Of,
  isCodex32,
  isDescriptorChecksum,
  isExtendedKey,
  isPolyseed,
} from './wallet-checksums.js';
