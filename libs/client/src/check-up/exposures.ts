/** Remembers which of the owner's secrets have reached someone else (docs/adr/devices.md). */
import { parseEnvelopeOf, type FederationId, type FederationSize } from '@wardkeep/protocol/internal';
import { federationTime } from '../core/clock-correction.js';
import { changeState, readState, type ClientContext, type DeviceState } from '../core/index.js';
import { exposureState, type StoredExposure } from '../core/state/answers-state.js';
import { isOwnClaim } from '../owner/answers.js';
import type { ReportedClaim } from '../owner/health/result.js';
import { isReleased } from './seen-claims.js';

/** What one federation's check-up has found. */
export interface Releases {
  readonly federationId: FederationId;
  readonly size: Pick<FederationSize, 'recoverThreshold'>;
  readonly claims: readonly ReportedClaim[];
  /** Releases of her items that this device lacks. */
  readonly others: readonly { readonly claimId: string; readonly backupId: string }[];
}

/** The releases that the device has yet to store. A recovery never opens a will: it only takes it over. */
export function findNewExposures(state: DeviceState, found: Releases, learnedAt: number): StoredExposure[] {
  const { federationId, size, claims, others } = found;
  const isWill = (id: string): boolean =>
    state.backups.some(
      ({ backupId, manifest }) =>
        backupId === id && parseEnvelopeOf(manifest, 'manifest').body.header.paths.recovery === undefined,
    );
  const opened = claims.filter(
    (each) => isReleased(each, size) && !(each.kind === 'recovery' && isWill(each.backupId)),
  );
  return [...opened, ...others.map((each) => ({ ...each, kind: null }))]
    .filter(({ kind, claimId }) => kind === 'inheritance' || !isOwnClaim(state, claimId))
    .filter(
      (one) => !state.exposures?.some(({ claimId, backupId }) => claimId === one.claimId && backupId === one.backupId),
    )
    .map(({ backupId, claimId, kind }) => exposureState.parse({ federationId, backupId, claimId, kind, learnedAt }));
}

/**
 * Whether some guardians report a new release, and the silent ones could confirm it. One liar can cause this while others are
 * away, so it is never stored.
 */
export function hasUnconfirmedRelease(state: DeviceState, found: Releases, silent: number): boolean {
  const countWith = (recoverThreshold: number): number =>
    findNewExposures(state, { ...found, size: { recoverThreshold } }, 0).length;
  const { recoverThreshold } = found.size;
  return countWith(Math.max(1, recoverThreshold - silent)) > countWith(recoverThreshold);
}

export async function saveExposures(context: ClientContext, found: Releases): Promise<void> {
  const now = federationTime(context, found);
  if (findNewExposures(await readState(context), found, now).length === 0) return;
  await changeState(context, (state) => ({
    ...state,
    exposures: [...(state.exposures ?? []), ...findNewExposures(state, found, now)],
  }));
}
