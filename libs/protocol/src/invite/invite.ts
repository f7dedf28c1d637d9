/** The content of an invite and its bounds. */
import { ProtocolError } from '../errors.js';
import { isNodeUrl } from '../statements/fields.js';

/** The federation id is the trust anchor; everything else is a hint that must be verified. */
export interface Invite {
  /** 32 bytes: hash of the founding config, from which the client verifies the chain of configs. */
  readonly federationId: Uint8Array;
  /** The epoch at creation, from 1. A client accepts no config of a lower epoch. */
  readonly epoch: number;
  /** 32 bytes: hash of the config of that epoch. */
  readonly configHash: Uint8Array;
  /** The guardians' URLs at creation: 1 to 50, without duplicates. */
  readonly guardianUrls: readonly string[];
  /** A 16-byte token that allows enrolment. Absent if enrolment is open, or the invite is only for claims. */
  readonly enrolmentToken?: Uint8Array;
  /** Token expiry in seconds since 1970. For display only; guardians enforce it. */
  readonly expiresAt?: number;
  /** Unverified; for display before the config is fetched. */
  readonly federationName?: string;
}

export const INVITE_LIMITS = Object.freeze({
  guardianUrls: 50,
  urlBytes: 200,
  nameBytes: 100,
  highestEpoch: 0xffff_ffff,
  /** Maximum length of a code, in characters; the most that the bech32m codec accepts. */
  codeCharacters: 8192,
});

/** @throws ProtocolError INVITE_URL_INVALID for an invalid node URL, and INVITE_MALFORMED for any other violation */
export function requireInvite(invite: Invite): void {
  const reject = (message: string): never => {
    throw new ProtocolError('INVITE_MALFORMED', message);
  };
  const { federationId, epoch, configHash, guardianUrls, enrolmentToken, expiresAt, federationName } = invite;
  if (federationId.length !== 32) reject(`invite federationId must be 32 bytes, got ${federationId.length}`);
  if (!Number.isInteger(epoch) || epoch < 1 || epoch > INVITE_LIMITS.highestEpoch) {
    reject(`invite epoch must be 1 to ${INVITE_LIMITS.highestEpoch}`);
  }
  if (configHash.length !== 32) reject(`invite configHash must be 32 bytes, got ${configHash.length}`);
  if (guardianUrls.length < 1 || guardianUrls.length > INVITE_LIMITS.guardianUrls) {
    reject(`invite must have 1 to ${INVITE_LIMITS.guardianUrls} guardian urls, got ${guardianUrls.length}`);
  }
  if (new Set(guardianUrls).size !== guardianUrls.length) reject('invite must have each guardian url once');
  for (const url of guardianUrls) requireUrl(url);
  if (enrolmentToken !== undefined && enrolmentToken.length !== 16) {
    reject(`invite enrolmentToken must be 16 bytes, got ${enrolmentToken.length}`);
  }
  if (expiresAt !== undefined && (!Number.isSafeInteger(expiresAt) || expiresAt < 0)) {
    reject('invite expiresAt must be whole seconds since 1970');
  }
  if (federationName !== undefined && !isDisplayName(federationName)) {
    reject(`invite federationName must be one trimmed line of 1 to ${INVITE_LIMITS.nameBytes} bytes`);
  }
}

function requireUrl(url: string): void {
  const isShort = new TextEncoder().encode(url).length <= INVITE_LIMITS.urlBytes;
  // The URL parser forgives white space and control characters; two spellings of one URL would hide a repeat.
  if (!isShort || /[\p{White_Space}\p{Cc}]/u.test(url) || !isNodeUrl(url)) {
    throw new ProtocolError(
      'INVITE_URL_INVALID',
      `guardian url must be https, or http on loopback, without credentials, query or fragment, at most ${INVITE_LIMITS.urlBytes} bytes`,
    );
  }
}

/** Whether a name is one line without control or direction characters, which could disguise the surrounding text. */
function isDisplayName(name: string): boolean {
  const bytes = new TextEncoder().encode(name).length;
  const isLine =
    name === name.trim() && name === name.normalize('NFC') && !/[\p{Cc}\p{Cf}\p{Cs}\p{Zl}\p{Zp}]/u.test(name);
  return isLine && bytes >= 1 && bytes <= INVITE_LIMITS.nameBytes;
}
