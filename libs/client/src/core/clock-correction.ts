/**
 * Corrects a wrong device clock for one federation (docs/adr/devices.md). Whatever is signed, or compared with a time
 * that guardians report, uses {@link federationTime}. Durations do not.
 */
import { LIMITS, type FederationId, type FreshnessProof, type SealedConfig } from '@wardkeep/protocol/internal';
import { median } from './agree.js';
import type { ClientContext, Clock } from './context.js';
import type { DeviceStore } from './state/store.js';

type Device = Pick<ClientContext, 'clock' | 'store'>;
interface OfFederation {
  readonly federationId: FederationId;
}

const AGREEMENT_MS = LIMITS.clockSkewSeconds * 1000;
/** Guardians accept twice this difference, and a slow line can account for it. */
export const TOLERANCE_MS = AGREEMENT_MS / 2;
/** A smaller change is not applied, so that a later statement is not dated before an earlier one. */
const JITTER_MS = 10_000;

/** Kept in memory only, because the user may set the clock at any time. */
const corrections = new WeakMap<DeviceStore, Map<FederationId, { readonly clock: Clock; readonly aheadMs: number }>>();

/** Milliseconds by which the device was last found to be ahead of the guardians; negative if behind. */
export function clockCorrection({ clock, store }: Device, { federationId }: OfFederation): number {
  const known = corrections.get(store)?.get(federationId);
  return known?.clock === clock ? known.aheadMs : 0;
}

/** The member of a result that tells an app of the correction. */
export function reportedCorrection(device: Device, federation: OfFederation): { readonly clockCorrectedMs?: number } {
  const clockCorrectedMs = clockCorrection(device, federation);
  return clockCorrectedMs === 0 ? {} : { clockCorrectedMs };
}

/** Converts a time of the device's clock, by default the present, to the guardians' time. Makes no request. */
export const federationTime = (device: Device, federation: OfFederation, at = device.clock.now()): number =>
  at - clockCorrection(device, federation);

/** How far the device is ahead of each guardian's signed time. */
export class ClockReadings {
  /** Milliseconds, by guardian index. */
  readonly aheadOf = new Map<number, number>();

  constructor(
    private readonly device: Device,
    private readonly config: Pick<SealedConfig, 'federationId' | 'size'>,
  ) {}

  /** Adds a proof that has just arrived. It is ignored if it was under way for long, as on a phone that fell asleep. */
  add({ by, body }: FreshnessProof, askedAt: number): void {
    const now = this.device.clock.now();
    if (Math.abs(now - askedAt) <= TOLERANCE_MS) this.aheadOf.set(by.index, now - body.issuedAt);
  }

  /** @returns the correction on which the most guardians agree; null if they are fewer than t, and so may all be corrupt */
  agreed(): number | null {
    const all = [...this.aheadOf.values()];
    const [largest = []] = all
      .map((least) => all.filter((each) => each >= least && each - least <= AGREEMENT_MS))
      .sort((a, b) => b.length - a.length || Math.abs(median(a)) - Math.abs(median(b)));
    if (largest.length < this.config.size.recoverThreshold) return null;
    return Math.abs(median(largest)) <= TOLERANCE_MS ? 0 : median(largest);
  }

  /** Uses the agreed correction from now on, if there is one. */
  apply(): void {
    const { clock, store } = this.device;
    const aheadMs = this.agreed();
    if (aheadMs === null || Math.abs(aheadMs - clockCorrection(this.device, this.config)) <= JITTER_MS) return;
    corrections.set(store, new Map(corrections.get(store)).set(this.config.federationId, { clock, aheadMs }));
  }
}
