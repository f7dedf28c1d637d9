/**
 * Eight bytes by which a device compares a wallet's federations with its backup's, whichever invites name them
 * (docs/protocol/backups.md). Four identify the federations and API secrets, two count guardians, and two identify addresses.
 */
import { concatBytes, decodeBase64url, encodeBase64url, encodeHex, equalBytes } from '@wardkeep/crypto/internal';
import { findDecodedFedimintInvite, type FedimintWallet } from '@wardkeep/protocol/internal';
import { findChanges, TAG_BYTES, tagOf, xor } from './wallet-tags.js';

/** Two bytes hold four counts. A fifth federation shares the count of the first. */
const COUNTS = 4;
const MAX_COUNT = 15;
const MAX_TRIES = 2048;

/** What an invite says, as texts that do not depend on its form. */
export interface InviteFacts {
  readonly code: string;
  /** Its ID. An invite that does not decode counts as a federation of its own. */
  readonly federation: string;
  /** The federation and its API secret. Without either, the money cannot be found. */
  readonly essentials: readonly string[];
  readonly guardians: readonly number[];
  /** The guardians' addresses, and any unknown parts. */
  readonly details: readonly string[];
}

export interface InviteDifference {
  /** The wallet's invites that would add to the backup; null if the device cannot tell which. */
  readonly added: readonly string[] | null;
  /** What an update may lose. `federation` includes an API secret. */
  readonly loses: 'nothing' | 'guardians' | 'federation';
}

export function factsOf(code: string): InviteFacts {
  const decoded = findDecodedFedimintInvite(code);
  if (decoded === null) return { code, federation: code, essentials: [code], guardians: [], details: [] };
  const { federationId: federation, secret, guardians, unknown } = decoded;
  const textOf = ({ encoded }: { encoded: Uint8Array }): string => federation + encodeHex(encoded);
  const essentials = secret === undefined ? [federation] : [federation, textOf(secret)];
  const details = [...guardians.values(), ...unknown].map(textOf);
  return { code, federation, essentials, guardians: [...guardians.keys()], details };
}

const distinct = (texts: readonly string[]): string[] => [...new Set(texts)].sort();

/** Groups invites by federation, in the order of the IDs. */
export const byFederation = (invites: readonly InviteFacts[]): InviteFacts[][] =>
  distinct(invites.map(({ federation }) => federation)).map((id) => invites.filter((each) => each.federation === id));

function countGuardians(invites: readonly InviteFacts[]): number[] {
  const sizes = byFederation(invites).map((group) => new Set(group.flatMap(({ guardians }) => guardians)).size);
  const sumAt = (at: number) => sizes.filter((_, each) => each % COUNTS === at).reduce((sum, size) => sum + size, 0);
  return Array.from({ length: COUNTS }, (_, at) => Math.min(MAX_COUNT, sumAt(at)));
}

const essentialTags = (backupId: string, wallet: FedimintWallet, invites: readonly InviteFacts[]) =>
  distinct(invites.flatMap(({ essentials }) => essentials)).map((value) => ({
    value,
    tag: tagOf(backupId, wallet, ['essential', value]),
  }));

const detailsTag = (backupId: string, wallet: FedimintWallet, invites: readonly InviteFacts[]): Uint8Array =>
  tagOf(backupId, wallet, ['details', ...distinct(invites.flatMap(({ details }) => details))]).subarray(0, 2);

/** Hides or reveals the counts, and whether there is any federation. */
const masked = (backupId: string, wallet: FedimintWallet, bytes: Uint8Array): Uint8Array =>
  xor(bytes, concatBytes(tagOf(backupId, wallet, ['essentials']), tagOf(backupId, wallet, ['counts'])));

export function summariseInvites(backupId: string, wallet: FedimintWallet): string {
  const invites = wallet.invites.map(factsOf);
  const tags = essentialTags(backupId, wallet, invites).map(({ tag }) => tag);
  const [a = 0, b = 0, c = 0, d = 0] = countGuardians(invites);
  const summary = concatBytes(
    tags.reduce(xor, new Uint8Array(TAG_BYTES)),
    Uint8Array.of((a << 4) | b, (c << 4) | d),
    detailsTag(backupId, wallet, invites),
  );
  return encodeBase64url(masked(backupId, wallet, summary));
}

/** `gained` are the federations and API secrets that the summary lacks; null if no such additions explain it. */
function readSummary(summary: string, backupId: string, wallet: FedimintWallet) {
  const stored = masked(backupId, wallet, decodeBase64url(summary));
  const invites = wallet.invites.map(factsOf);
  const tags = essentialTags(backupId, wallet, invites);
  const difference = tags.map(({ tag }) => tag).reduce(xor, stored.subarray(0, TAG_BYTES));
  const choices = tags.map((each) => [each]);
  return { stored, invites, gained: findChanges(difference, choices, MAX_TRIES) };
}

/** False only if the summary proves that it has each of the wallet's federations. */
export function mayAddFederation(summary: string, backupId: string, wallet: FedimintWallet): boolean {
  const { invites, gained } = readSummary(summary, backupId, wallet);
  return gained === null || invites.some(({ federation }) => gained.includes(federation));
}

/** @returns null if the wallet has lost a federation or secret, or if the value is no summary */
export function compareSummary(summary: string, backupId: string, wallet: FedimintWallet): InviteDifference | null {
  const { stored, invites, gained } = readSummary(summary, backupId, wallet);
  if (gained === null) return null;

  const kept = invites.filter(({ federation }) => !gained.includes(federation));
  const before = [...stored.subarray(TAG_BYTES, -2)].flatMap((byte) => [byte >> 4, byte & MAX_COUNT]);
  const growth = countGuardians(kept).map((count, at) => count - (before[at] ?? 0));
  const loses = growth.some((each) => each < 0) ? 'guardians' : 'nothing';
  // Fewer guardians explain other details, and are no reason for an update.
  const hasMoved = loses === 'nothing' && !equalBytes(stored.subarray(-2), detailsTag(backupId, wallet, kept));
  if (hasMoved || growth.some((each) => each > 0)) return { added: null, loses };
  const added = invites.filter(({ essentials }) => essentials.some((each) => gained.includes(each)));
  return { added: added.map(({ code }) => code), loses };
}
