/**
 * Merges the invites of a Fedimint federation. A guardian's invite names only that guardian, and is useless once he is
 * gone (docs/protocol/fedimint-wallet.md).
 */
import { encodeBech32m, encodeHex } from '@wardkeep/crypto/internal';
import {
  API_SECRET_PART,
  encodeParts,
  FEDERATION_ID_PART,
  findParts,
  GUARDIAN_PART,
  readNumber,
  type InvitePart,
} from './invite-parts.js';
import { findFedimintInviteBytes } from './invite.js';
import { parseFedimintInvites } from './wallet.js';

/** What fits into 1,023 characters. Fedimint neither reads nor writes a longer `fed1…` invite. */
const MAX_INVITE_BYTES = 632;
const MAX_PEER = 0xffff;
const MAX_USUAL_GUARDIANS = 40;
const ADDRESS = /^[a-z][a-z\d+.-]*:\/\/[!-~]+$/i;

/** One federation's invites, as {@link mergeFedimintInvites} returns them. */
export interface MergedFedimintInvite {
  /** The Fedimint federation's ID in hexadecimal, as `fedimint-cli` prints it. */
  readonly federationId: string;
  /** The `fed1…` invite to try first. It contains the federation's API secret, if there is one. */
  readonly invite: string;
  /** How many guardians `invite` names. */
  readonly guardians: number;
  /** The federation's given invites, other than `invite`. Try each if `invite` fails: it may have a newer address or secret. */
  readonly fallbacks: readonly string[];
}

/** What Fedimint reads from an invite. */
export interface DecodedFedimintInvite {
  readonly code: string;
  readonly federationId: string;
  readonly id: InvitePart;
  /** Each guardian's address, by his number in the federation. */
  readonly guardians: ReadonlyMap<number, InvitePart>;
  readonly secret: InvitePart | undefined;
  readonly unknown: readonly InvitePart[];
}

/** A guardian's part holds the length of his address, the address and his number. */
function findPeer({ content }: InvitePart): number | null {
  const length = readNumber(content, 0);
  const address = String.fromCharCode(...content.subarray(length.end, length.end + length.value));
  const peer = readNumber(content, length.end + length.value);
  return ADDRESS.test(address) && peer.end === content.length && peer.value <= MAX_PEER ? peer.value : null;
}

function isWholeText({ content }: InvitePart): boolean {
  const length = readNumber(content, 0);
  return length.end + length.value === content.length;
}

/**
 * Like Fedimint, takes the first ID, the first secret, and the last address of each guardian.
 *
 * @param code - in lower case
 * @returns null if it does not decode, which a stored invite need not: `isFedimintInvite` checks less
 */
export function findDecodedFedimintInvite(code: string): DecodedFedimintInvite | null {
  const bytes = findFedimintInviteBytes(code);
  const parts = (bytes && findParts(bytes)) ?? [];
  const id = parts.find(({ type }) => type === FEDERATION_ID_PART);
  const secret = parts.find(({ type }) => type === API_SECRET_PART);
  if (id === undefined || (secret !== undefined && !isWholeText(secret))) return null;
  const guardians = new Map<number, InvitePart>();
  for (const part of parts.filter(({ type }) => type === GUARDIAN_PART)) {
    const peer = findPeer(part);
    if (peer === null) return null;
    guardians.set(peer, part);
  }
  const unknown = parts.filter(({ type }) => type > API_SECRET_PART);
  return { code, federationId: encodeHex(id.content), id, guardians, secret, unknown };
}

/** The candidates that still fit into an invite with the required parts, earlier ones first. */
function fitting(candidates: Iterable<InvitePart>, required: readonly InvitePart[]): InvitePart[] {
  const taken: InvitePart[] = [];
  for (const part of candidates)
    if (encodeParts([...required, ...taken, part]).length <= MAX_INVITE_BYTES) taken.push(part);
  return taken;
}

function merge(invites: readonly DecodedFedimintInvite[], last: DecodedFedimintInvite): MergedFedimintInvite {
  const required = [last.id, ...invites.flatMap(({ secret }) => secret ?? []).slice(-1)];
  const byPeer = new Map(invites.flatMap(({ guardians }) => [...guardians]));
  const addresses = [...byPeer].sort(([a], [b]) => a - b).map(([, part]) => part);
  const named = fitting(addresses, required);
  const known = [...named, ...required];
  const unknown = new Map(invites.flatMap((each) => each.unknown).map((part) => [encodeHex(part.encoded), part]));
  const parts = [...known, ...fitting(unknown.values(), known)];
  // Only the `fedimint…` form can hold an address or secret that leaves no room.
  const [invite, guardians] =
    named.length === 0 ? [last.code, last.guardians.size] : [encodeBech32m('fed1', encodeParts(parts)), named.length];
  const fallbacks = [...new Set(invites.map(({ code }) => code))].filter((code) => code !== invite);
  return { federationId: last.federationId, invite, guardians, fallbacks };
}

/**
 * Makes one invite for each federation, with every guardian that fits into Fedimint's 1,023 characters, and its API secret.
 * Where invites disagree about a guardian's address or the secret, the later one wins.
 *
 * It accepts the invites of every stored wallet, and so leaves out one whose checksum is right but whose content does not decode.
 *
 * @param invites - at most 256, in either form
 * @returns sorted by federation ID
 * @throws ProtocolError FEDIMINT_WALLET_INVALID, which gives the position of a text that is no invite
 */
export function mergeFedimintInvites(invites: readonly string[]): MergedFedimintInvite[] {
  const decoded = parseFedimintInvites(invites).flatMap((code) => findDecodedFedimintInvite(code) ?? []);
  const ofFederation = (id: string) => decoded.filter(({ federationId }) => federationId === id);
  return [...new Map(decoded.map((each) => [each.federationId, each]))]
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([id, last]) => merge(ofFederation(id), last));
}

/**
 * The lists of invites by which programs usually name some of one federation's guardians: one of the given invites, one guardian,
 * the first few together, or each by himself.
 *
 * @param codes - of one federation, in lower case
 */
export function usualFedimintInvites(codes: readonly string[]): string[][] {
  const singles = codes
    .flatMap((code) => findDecodedFedimintInvite(code) ?? [])
    .flatMap((invite) => [...invite.guardians].map((guardian) => ({ invite, guardian })))
    .sort((a, b) => a.guardian[0] - b.guardian[0])
    .slice(0, MAX_USUAL_GUARDIANS)
    .map(({ invite, guardian }) => ({ ...invite, guardians: new Map([guardian]) }));
  const apart = new Set(singles.map((each) => merge([each], each).invite));
  const together = singles.map((each, at) => merge(singles.slice(0, at + 1), each).invite);
  return [...[...new Set([...codes, ...apart, ...together])].map((code) => [code]), [...apart]];
}
