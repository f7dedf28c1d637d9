import { Injectable } from '@nestjs/common';
import type { ReleaseReport } from '@wardkeep/operator';
import { LIMITS } from '@wardkeep/protocol/internal';
import { Clock } from '../../platform/clock/clock.js';
import { ignoreStorageFault } from '../../platform/database/storage-fault.js';
import { slowdownOf } from './pace.js';
import { PeerRepository } from './peer.repository.js';

interface PeerStatus {
  readonly index: number;
  /** Whether the last request got a response; null before the first request since this node started. */
  readonly reachable: boolean | null;
  /** Time of its last request or response, in milliseconds since the Unix epoch. */
  readonly lastSeenAt: number | null;
  /** The peer's clock minus this node's. */
  readonly clockDifferenceMs: number | null;
  readonly latencyMs: number | null;
  readonly softwareVersion: string | null;
}

/** Measurements from one request to a peer. */
interface PeerSighting {
  readonly latencyMs: number;
  readonly clockDifferenceMs?: number;
  readonly softwareVersion?: string;
  /** The error code with which a probed peer says that it cannot serve. */
  readonly unready?: string;
  readonly releases?: ReleaseReport | null;
}

/** Minimum interval between immediate retries of a peer that sends requests but is itself unreachable. */
const RETURNED_EVERY_MS = 15_000;
/** Stored measurements matter only for a peer that is still silent after this node's restart. */
const STORE_EVERY_MS = 3 * 3_600_000;
/** Covers several pull intervals, even in a large federation. */
const OUTDATED_FOR_MS = 5 * 60_000;

/** Tracks which peers are reachable. Values that change with each request stay in memory, saved periodically. */
@Injectable()
export class PeerStatusService {
  readonly #reachable = new Map<number, boolean>();
  readonly #seenAt = new Map<number, number>();
  /** When listeners were last notified about a peer that has not responded since. */
  readonly #notifiedAt = new Map<number, number>();
  readonly #sightings = new Map<number, PeerSighting>();
  readonly #stored = new Map<number, { readonly at: number; readonly softwareVersion: string }>();
  /** When a peer last called with outdated keys, unless it has called with current ones since. */
  readonly #outdatedAt = new Map<number, number>();
  /** The error code of the last probe, or null if it found the peer ready. */
  readonly #probeProblems = new Map<number, string | null>();
  /** The result of the last probe, unless it failed. */
  readonly #probes = new Map<number, PeerSighting>();
  /** This node's wall clock minus its monotonic clock, when it signed the last request that a peer accepted. */
  readonly #acceptedOffsets = new Map<number, number>();
  readonly #listeners: ((index: number) => void)[] = [];

  constructor(
    private readonly peers: PeerRepository,
    private readonly clock: Clock,
  ) {}

  /** Registers a listener that is called when an unreachable peer shows signs of life. */
  onReturned(listener: (index: number) => void): void {
    this.#listeners.push(listener);
  }

  /** Records that a peer sent a request to this node. */
  noteRequest(index: number): void {
    this.#seenAt.set(index, this.clock.now());
    if (this.#reachable.get(index) !== false) return;
    const now = performance.now();
    // An overloaded node sees all its peers time out, and retrying them all at the full pace would keep it overloaded.
    const everyMs = RETURNED_EVERY_MS * slowdownOf(this.#reachable.size);
    if (now - (this.#notifiedAt.get(index) ?? Number.NEGATIVE_INFINITY) < everyMs) return;
    this.#notifiedAt.set(index, now);
    for (const listener of this.#listeners) listener(index);
  }

  /** Records whether a peer's request showed that it lacks its keys of the config in force. */
  noteKeys(index: number, areOutdated: boolean): void {
    if (areOutdated) this.#outdatedAt.set(index, this.clock.now());
    else this.#outdatedAt.delete(index);
  }

  /** Whether a peer recently called with outdated keys. It cannot announce a new address, so it may be unreachable. */
  hasOutdatedKeys(index: number): boolean {
    return Math.abs(this.clock.now() - (this.#outdatedAt.get(index) ?? Number.NEGATIVE_INFINITY)) < OUTDATED_FOR_MS;
  }

  /** Records that a peer responded, even if with an error. */
  noteResponse(index: number): void {
    this.noteRequest(index);
    this.#reachable.set(index, true);
    this.#notifiedAt.delete(index);
  }

  async noteSuccess(index: number, sighting: PeerSighting): Promise<void> {
    this.noteResponse(index);
    this.#sightings.set(index, { ...this.#sightings.get(index), ...sighting });
    const { latencyMs, clockDifferenceMs = null, softwareVersion, unready = null } = sighting;
    // Only a probe reports the version.
    if (softwareVersion === undefined) return;
    this.noteProbe(index, unready);
    this.#probes.set(index, sighting);
    const stored = this.#stored.get(index);
    if (stored?.softwareVersion === softwareVersion && performance.now() - stored.at < STORE_EVERY_MS) return;
    try {
      await this.peers.save(index, {
        last_seen_at: this.clock.now(),
        latency_ms: latencyMs,
        clock_difference_ms: clockDifferenceMs,
        software_version: softwareVersion,
      });
      this.#stored.set(index, { at: performance.now(), softwareVersion });
    } catch (error) {
      ignoreStorageFault(error);
    }
  }

  /** Records the outcome of a probe. Unlike other requests, a probe also fails for a peer that responds but cannot serve. */
  noteProbe(index: number, problem: string | null): void {
    this.#probeProblems.set(index, problem);
    this.#probes.delete(index);
  }

  /** @returns What the last probe found; null if the peer did not respond as its guardian, or was never probed. */
  findProbe(index: number): PeerSighting | null {
    return this.hasOutdatedKeys(index) ? null : (this.#probes.get(index) ?? null);
  }

  /** @returns The error code of the last probe; null if it succeeded; undefined before the first since this node started. */
  findProbeProblem(index: number): string | null | undefined {
    return this.hasOutdatedKeys(index) ? 'KEYS_OUTDATED' : this.#probeProblems.get(index);
  }

  /** Records that a peer accepted a request with this timestamp, signed at the monotonic time `signedAt`. */
  noteTimestamp(index: number, timestamp: number, signedAt: number): void {
    this.#acceptedOffsets.set(index, timestamp - signedAt);
  }

  /** Whether `now` is the last timestamp that a peer accepted plus the time that has passed, within the tolerated skew. */
  agreesWith(index: number, now: number): boolean {
    const offset = this.#acceptedOffsets.get(index);
    return offset !== undefined && Math.abs(now - performance.now() - offset) <= LIMITS.clockSkewSeconds * 1000;
  }

  noteFailure(index: number): void {
    this.#reachable.set(index, false);
  }

  /** Whether the last request to a peer got no response. */
  isUnreachable(index: number): boolean {
    return this.#reachable.get(index) === false;
  }

  /** @param indexes - Defaults to all peers ever seen. */
  async list(indexes?: readonly number[]): Promise<PeerStatus[]> {
    const rows = new Map((await this.peers.list()).map((row) => [row.guardian_index, row]));
    return [...(indexes ?? rows.keys())].map((index) => {
      const [row, seen] = [rows.get(index), this.#sightings.get(index)];
      return {
        index,
        reachable: this.#reachable.get(index) ?? null,
        lastSeenAt: Math.max(row?.last_seen_at ?? 0, this.#seenAt.get(index) ?? 0) || null,
        clockDifferenceMs: seen?.clockDifferenceMs ?? row?.clock_difference_ms ?? null,
        latencyMs: seen?.latencyMs ?? row?.latency_ms ?? null,
        softwareVersion: seen?.softwareVersion ?? row?.software_version ?? null,
      };
    });
  }
}
