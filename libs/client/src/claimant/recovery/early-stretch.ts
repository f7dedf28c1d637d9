/** Runs a recovery's Argon2id during its query, with the salt that the last status check showed. */
import {
  claimedPath,
  isWordless,
  parseEnvelopeOf,
  wipeStretched,
  type StretchedMemorable,
} from '@wardkeep/protocol/internal';
import type { ClientContext, DeviceStore } from '../../core/index.js';
import { textsToTry } from '../../secrets/secret-phrase.js';
import type { OpenedClaim } from '../claim/claim-session.js';
import type { AgreedBackup } from '../claim/query-claim.js';
import { preferOwn } from '../claim/restore-progress.js';
import { preferFitting, selectBackup } from '../claim/select-backup.js';
import { stretchText } from './guess.js';

/** Only a prediction: the recovery's own query decides which backup is opened. */
const lastListed = new WeakMap<DeviceStore, { readonly claimId: string; readonly backups: readonly AgreedBackup[] }>();

export function rememberListed({ store }: ClientContext, claimId: string, backups: readonly AgreedBackup[]): void {
  lastListed.set(store, { claimId, backups });
}

/** What the last status check of a claim listed. Only the manifests cannot have changed since. */
export function recallListed({ store }: ClientContext, claimId: string): readonly AgreedBackup[] {
  const listed = lastListed.get(store);
  return listed?.claimId === claimId ? listed.backups : [];
}

export interface EarlyStretch {
  /** The result, which the caller then wipes; null if it is for another version or text. */
  take(backup: AgreedBackup, text: string): Promise<StretchedMemorable> | null;
  /** Wipes the result once it is ready, unless it was taken. */
  discard(): void;
}

/** @returns null unless the last status check showed the wanted backup as releasable */
export function stretchEarly(
  context: ClientContext,
  { claimId, stored }: OpenedClaim,
  wanted: string | undefined,
  typed: string | null,
): EarlyStretch | null {
  if (typed === null) return null;
  const listed = recallListed(context, claimId);
  const backups = wanted === undefined ? preferFitting(stored, preferOwn(stored, listed), true) : listed;
  const [expected, other] = selectBackup(backups, wanted);
  if (expected === undefined || other !== undefined) return null;
  if (expected.status !== 'releasable') return null;
  const { paths } = expected.manifest.body.header;
  const path = claimedPath(parseEnvelopeOf(stored.claim, 'claim').body.kind, paths);
  const header = path === null ? undefined : paths[path];
  if (header === undefined || isWordless(header.unlock)) return null;
  const [form] = textsToTry(header.unlock, typed);
  const stretching = stretchText(form, header);
  // A failure matters only to a caller that takes the result, and gets it there.
  const settled = stretching.catch(() => null);
  let isTaken = false;
  return {
    take({ manifest }, text) {
      if (manifest.id !== expected.manifest.id || text !== form) return null;
      isTaken = true;
      return stretching;
    },
    discard() {
      if (!isTaken) void settled.then((stretched) => stretched && wipeStretched(stretched));
    },
  };
}
