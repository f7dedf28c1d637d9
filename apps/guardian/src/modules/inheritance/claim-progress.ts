// The inheritance part of the response to a claim query.
import { encodeBase64url, sha256, utf8 } from '@wardkeep/crypto/internal';
import {
  backupIdField,
  type ClaimQueryResponse,
  MAX_JOINS_PER_RESPONSE,
  confirmedNames,
  disputeOf,
  findLaterClaim,
  isDeclined,
  withoutUnmatched,
} from '@wardkeep/protocol/internal';
import type { BackupSnapshot, KnownFacts, ClaimSnapshot } from '../claims/status/claim-snapshot.js';
import { inheritanceFactsOf, laterChecksOf, nameFactsOf } from './inheritance-facts.js';

/** Whether a session key belongs to an heir who joined the claim. */
export const hasJoined = (facts: KnownFacts, key: string): boolean =>
  inheritanceFactsOf(facts).joins.some((join) => join.signer_key === key);

const BACKUP_ID_BYTES = 16;

/**
 * Anyone with the claim's id can join, and a backup's id is a ground for matching it. So a join gets aliases, the same from every guardian.
 *
 * @param own - the items of which guardians have confirmed him as an heir. They keep the ids that they have in his record
 */
export function withAliases(
  response: ClaimQueryResponse,
  claimId: string,
  own: readonly BackupSnapshot[],
): ClaimQueryResponse {
  const hide = <Item extends { readonly backupId: string }>(item: Item) => {
    if (own.some(({ backupId }) => backupId === item.backupId)) return item;
    const alias = sha256(utf8(`wardkeep/alias/${claimId}/${item.backupId}`)).subarray(0, BACKUP_ID_BYTES);
    return { ...item, backupId: backupIdField.parse(encodeBase64url(alias)) };
  };
  const { heirs, unavailable } = response;
  return {
    ...response,
    ...(heirs && { heirs: { ...heirs, backups: heirs.backups.map(hide) } }),
    ...(unavailable && { unavailable: unavailable.map(hide) }),
  };
}

/** Each backup's progress. Hides those meant for someone else, but shows one if there is no other, to explain. */
export function heirsProgressOf(snapshot: ClaimSnapshot, now: number): NonNullable<ClaimQueryResponse['heirs']> {
  const { claim, facts, backups, ballots, membership } = snapshot;
  const { matches } = inheritanceFactsOf(facts);
  const decided = {
    claimId: claim.claim_id,
    openedAt: claim.opened_at,
    ballots,
    matches,
    laterChecks: laterChecksOf(snapshot),
  };
  const matchedAt = new Map(facts.kindStatements.map((row) => [row.id, row.received_at]));
  const matching = { matches, matchedAt, ballot: ballots.at(-1) ?? ballots[0] };
  // A further name can bring further items, so guardians are then asked to match again.
  const namedAt = [...confirmedNames(nameFactsOf(snapshot)).values()];
  const progress = withoutUnmatched(backups).flatMap((backup) => {
    const { row, state, isClaimable, backupId, terms, enrolledAt } = backup;
    if (state.heirs === undefined || !isClaimable) return [];
    const { refusal } = state.heirs;
    const { at = null, joined = null, together = null } = refusal?.details ?? {};
    const about = { backupId: row.backup_id, committedAt: row.committed_at ?? 0 };
    const later = findLaterClaim(backup, decided, membership);
    const isLeftOut =
      refusal?.code === 'NOT_MATCHED' &&
      later === null &&
      terms !== null &&
      isDeclined({ ...matching, backupId, terms, foundAt: Math.max(enrolledAt, ...namedAt) });
    const notes = { ...later, ...(isLeftOut && { isDeclined: true }), ...disputeOf([backup], now) };
    return [{ ...about, missing: refusal?.code ?? null, at, joined, together, ...notes }];
  });
  const own = progress.filter((each) => each.missing !== 'EXECUTOR_NOT_NAMED' || 'claimAgainAt' in each);
  // Unmatched backups and relayed joins may be planted, so they come last.
  const visible = own.length > 0 ? trustedFirst(own, ({ missing }) => missing !== 'NOT_MATCHED') : progress.slice(0, 1);
  const joins = trustedFirst(inheritanceFactsOf(facts).joins, ({ origin }) => !origin.startsWith('relay/')).slice(
    0,
    MAX_JOINS_PER_RESPONSE,
  );
  return { joins: joins.map(({ text }) => text), backups: [...visible] };
}

const trustedFirst = <Item>(items: readonly Item[], isTrusted: (item: Item) => boolean): readonly Item[] => [
  ...items.filter((item) => isTrusted(item)),
  ...items.filter((item) => !isTrusted(item)),
];
