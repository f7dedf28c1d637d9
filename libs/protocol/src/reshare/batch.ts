/** The shared input to dealing: a batch of backups and the successor config. */
import type { VerifiedEpochPart } from '../backups/verify-epoch-part.js';
import type { VerifiedManifest } from '../backups/verify-manifest.js';
import type { SealedConfig } from '../membership/config.js';
import type { SealingKeyText, StatementId } from '../statements/fields.js';

/** The public data of a backup in the old epoch. */
export interface KnownBackup {
  readonly manifest: VerifiedManifest;
  readonly epochPart: VerifiedEpochPart;
}

/** Committed backups that are dealt together. */
export interface Batch {
  /** Id of the proposal. */
  readonly reshareId: StatementId;
  /** Position among the reshare's batches, from 1. */
  readonly number: number;
  readonly successor: SealedConfig;
  /** The new guardians' keys for this reshare only, by index: X-Wing if the successor has suite 2, else X25519. */
  readonly reshareKeys: ReadonlyMap<number, SealingKeyText>;
  /** In dealing order; at most `MAX_BATCH_BACKUPS`. */
  readonly backups: readonly KnownBackup[];
  /** Yields to the event loop. Awaited after each backup, because a batch takes seconds. */
  readonly pause: () => Promise<unknown>;
}

/** The HPKE context of a dealer's parcel for one recipient. */
export function parcelContext(batch: Batch, dealer: number, recipient: number) {
  const { reshareId, number, successor, reshareKeys } = batch;
  return {
    type: 'reshare',
    federationId: successor.federationId,
    epoch: successor.epoch,
    sender: String(dealer),
    recipient: reshareKeys.get(recipient) ?? '',
    subject: `${reshareId}/${number}`,
  };
}

/** Maps over items in order, awaiting `pause` after each, so that a long batch does not block requests. */
export async function mapYielding<T, R>(
  items: readonly T[],
  pause: () => Promise<unknown>,
  work: (item: T, at: number) => R,
): Promise<R[]> {
  const results: R[] = [];
  for (const [at, item] of items.entries()) {
    results.push(work(item, at));
    await pause();
  }
  return results;
}
