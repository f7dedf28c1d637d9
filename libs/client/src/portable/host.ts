/** Connects the portable build to its host. */
import {
  CryptoError,
  equalBytes,
  getHost,
  setCryptoHost,
  setHostPrimitives,
  takeHostBytes,
  type CryptoHost,
  type HostPrimitives,
} from '@wardkeep/crypto/internal';
import { clientContext as defaultContext, type ClientContext } from '../core/context.js';
import { hostTransport, type Http } from './host-transport.js';

/** The host functions of the portable build. Each context also needs a store. */
export interface Host extends CryptoHost {
  /** Resolves with any response, and rejects if none arrives. */
  readonly http: Http;
  /** Native cryptography, for speed. {@link setHost} tests each function that is present. */
  readonly primitives?: HostPrimitives;
}

const FUNCTIONS = ['randomBytes', 'setTimeout', 'clearTimeout', 'argon2id', 'http'] as const;

/**
 * Call this once, before anything else. The project's `docs/guides/native-wallets.md` has adapters.
 *
 * @throws CryptoError HOST_INVALID
 */
export function setHost(host: Host): void {
  const missing = FUNCTIONS.filter((name) => typeof (Object(host) as Partial<Host>)[name] !== 'function');
  if (missing.length > 0) throw new CryptoError('HOST_INVALID', `the host lacks ${missing.join(', ')}`);
  const draw = () => takeHostBytes(host.randomBytes(32), 32, 'randomBytes');
  const [first, second] = [draw(), draw()];
  if (equalBytes(first, second) || second.every((byte) => byte === second[0]))
    throw new CryptoError('HOST_INVALID', "the host's randomBytes repeats its output");
  // Some engines can be compiled without Unicode data, and then leave text unchanged.
  if ('\uff25\u0301\u1100\u1161'.normalize('NFKC').toLowerCase() !== '\u00e9\uac00')
    throw new CryptoError('HOST_INVALID', 'the JavaScript engine must support Unicode normalisation and case mapping');
  setHostPrimitives(host.primitives ?? {});
  setCryptoHost(host);
}

/**
 * Creates a context that sends requests through the host. Only the store is required.
 *
 * @throws CryptoError NOT_READY before {@link setHost}
 */
export function clientContext(options: Parameters<typeof defaultContext>[0]): ClientContext {
  const host = getHost() as Host;
  // React Native's own signals lack `throwIfAborted` and `reason`.
  const signal = options.signal && AbortSignal.any([options.signal]);
  return defaultContext({
    ...options,
    signal,
    transport: options.transport ?? hostTransport((request) => host.http(request)),
  });
}
