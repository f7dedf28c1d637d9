/**
 * The client for any JavaScript engine, such as React Native's. It has the operations of the main entry point, and takes
 * randomness, timers, Argon2id and HTTP from {@link setHost}.
 */
export * from '../index.js';
export { clientContext, setHost, type Host } from './host.js';
export type { HostPrimitives } from '@wardkeep/crypto/internal';
export type { HttpRequest, HttpResponse } from './host-transport.js';
// The protocol package has no portable build, and a host that embeds the single file cannot import anything.
export { CryptoError, decodeBase64url, encodeBase64url, fromUtf8, SecretBytes, utf8 } from '@wardkeep/crypto/internal';
export {
  DEFAULT_INHERITANCE,
  EMPTY_PLAN,
  encodeFedimintWallet,
  FEDIMINT_WALLET_KIND,
  mergeFedimintInvites,
  normalizeIdentity,
  otherSpellings,
  parseFedimintWallet,
  ProtocolError,
} from '@wardkeep/protocol/internal';
