// Derives the conditions about other guardians from the last probe of each.
import type { ConditionFinding } from '@wardkeep/operator';
import { type FederationSize, isBelowFloor, LIMITS, VERSION_FLOOR } from '@wardkeep/protocol/internal';
import { finding, type Observations } from './condition-state.js';

/** Guardians reject each other's requests beyond this difference. */
const MAX_SKEW_MS = LIMITS.clockSkewSeconds * 1000;
/** A peer's version is its own claim, and ends up in mail. */
const VERSION = /^\d{1,9}\.\d{1,9}\.\d{1,9}[\w.+-]{0,30}$/;

export interface ProbedPeer {
  readonly index: number;
  readonly name: string;
  readonly contact: string;
  /** Error code of the last probe; null if it found the peer ready. */
  readonly problem: string | null;
  readonly clockDifferenceMs: number | null;
  readonly softwareVersion: string | null;
}

interface Self {
  readonly isReady: boolean;
  readonly softwareVersion: string;
}

const skewOf = (peer: ProbedPeer): number => Math.abs(peer.clockDifferenceMs ?? 0);
export const isDown = (peer: ProbedPeer): boolean => peer.problem !== null || skewOf(peer) > MAX_SKEW_MS;
const indexesOf = (peers: readonly ProbedPeer[]): number[] => peers.map(({ index }) => index);

function findingOf(
  lead: string,
  peers: readonly ProbedPeer[],
  describe: (peer: ProbedPeer) => string,
): ConditionFinding | null {
  if (peers.length === 0) return null;
  const named = peers.map((peer) => `${peer.name} (${describe(peer)})`);
  return finding(`${lead}: ${named.join(', ')}.`, { guardians: indexesOf(peers) });
}

function describeVersion({ softwareVersion, problem }: ProbedPeer): string {
  const version = VERSION.exec(softwareVersion ?? '')?.[0] ?? 'unknown version';
  const seen = problem === null ? version : `${version} when last available`;
  return isBelowFloor(softwareVersion) ? `${seen}; must upgrade to ${VERSION_FLOOR} or later` : seen;
}

/** @param peers - Every other guardian of the current config. */
export function observePeers(size: FederationSize, self: Self, peers: readonly ProbedPeer[]): Observations {
  const all = peers.filter(isDown);
  const available = peers.length - all.length + Number(self.isReady);
  // Without a quorum, a guardian that has restarted cannot catch up. Its operator can do nothing about that.
  const faulty = all.filter(({ problem }) => problem !== 'NOT_ACTING');
  const down = faulty.length > size.tolerableAbsences ? faulty : all;
  const unavailable = down.map(({ index, name, contact, problem }) => ({
    index,
    name,
    contact,
    problem: problem ?? 'PEER_CLOCK_SKEW',
  }));
  const facts = { guardians: indexesOf(down), unavailable };
  const named = unavailable.map(({ name, contact, problem }) => `${name} (${problem}; contact: ${contact})`);
  const spare = size.tolerableAbsences - (size.guardians - available);
  const shortOf = (needed: number): ConditionFinding => {
    const counts = `Guardians available: ${String(available)} of ${String(size.guardians)}; needed: ${String(needed)}.`;
    return finding(self.isReady ? counts : `${counts} This node is not ready.`, { ...facts, count: available });
  };
  const quorum = shortOf(size.approvalThreshold);
  // A silent peer's clock is left over from its last response. Its last version counts, or each restart would reset the hold-down.
  const responding = peers.filter(({ problem }) => problem === null);
  return {
    'peer-down': down.length === 0 ? null : finding(`Unavailable: ${named.join(', ')}.`, facts),
    'enrolment-stopped': available < size.minReceipts ? shortOf(size.minReceipts) : null,
    'quorum-lost': spare < 0 ? quorum : null,
    'quorum-at-risk': spare <= 0 && available < size.guardians ? quorum : null,
    'clock-skew': findingOf(
      "Compared with this node's clock",
      responding.filter((peer) => skewOf(peer) > MAX_SKEW_MS / 2),
      (peer) =>
        `${String(Math.round(skewOf(peer) / 1000))} s ${(peer.clockDifferenceMs ?? 0) > 0 ? 'ahead' : 'behind'}`,
    ),
    'version-skew': findingOf(
      `This node runs ${self.softwareVersion}, unlike`,
      peers.filter(({ softwareVersion }) => softwareVersion !== null && softwareVersion !== self.softwareVersion),
      describeVersion,
    ),
  };
}
