/** Preflight checks before a config is signed: protocol versions, clocks, connectivity and the app's home. */
import { LIMITS } from '../limits.js';
import type { ProposedConfig } from './config.js';
import { type HomeChoice, isSameHome } from './home-proposals.js';

/** The protocol version of this code. All nodes of a federation must use the same one. */
export const PROTOCOL_VERSION = 1;

/** The result of one node's probe of another. */
export interface PeerProbeResult {
  readonly index: number;
  readonly ok: boolean;
  /** Error code if the probe failed. */
  readonly code?: string | undefined;
  /** The peer's clock minus the prober's, in milliseconds. */
  readonly clockDifferenceMs?: number | undefined;
}

/** One node's protocol version and its probes of all other nodes. */
export interface PreflightReport {
  readonly protocolVersion: number;
  readonly reached: readonly PeerProbeResult[];
  /** The home that the node shows beside the config. */
  readonly home?: HomeChoice | undefined;
}

type PreflightCode =
  /** A guardian did not respond to the connectivity check before founding. */
  | 'NO_REPORT'
  /** The peer uses another protocol version. */
  | 'VERSION_DIFFERS'
  /** Another founder is shown a different home for the app. */
  | 'HOME_DIFFERS'
  /** One guardian cannot reach another. */
  | 'PEER_UNREACHABLE'
  /** Two guardians' clocks differ too much. */
  | 'CLOCK_DIFFERS';

export interface PreflightFailure {
  readonly code: PreflightCode;
  /** The reporting guardian. */
  readonly from: number;
  /** The guardian reported on; equal to `from` if the failure concerns one node. */
  readonly to: number;
  readonly detail: string;
}

/**
 * Checks that all guardians use the same protocol version, have clocks within 60 s, and reach each other in both
 * directions. The fingerprint does not cover the app's home, so this also checks that all are shown the same.
 *
 * @param reports - by guardian index
 * @param home - the home that this node shows
 * @returns every failure; the config may be signed if there is none
 */
export function findPreflightFailures(
  config: ProposedConfig,
  reports: ReadonlyMap<number, PreflightReport>,
  home?: HomeChoice,
): readonly PreflightFailure[] {
  return config.guardians.flatMap(({ index: from }) => {
    const report = reports.get(from);
    if (report === undefined) {
      return [failure('NO_REPORT', from, from, `guardian ${from} did not respond to the preflight check`)];
    }
    return [
      ...versionFailures(from, report),
      ...homeFailures(from, report, home),
      ...pairFailures(config, from, report),
    ];
  });
}

function versionFailures(from: number, report: PreflightReport): PreflightFailure[] {
  if (report.protocolVersion === PROTOCOL_VERSION) return [];
  const detail = `guardian ${from} uses protocol version ${report.protocolVersion}, not ${PROTOCOL_VERSION}`;
  return [failure('VERSION_DIFFERS', from, from, detail)];
}

function homeFailures(from: number, report: PreflightReport, home: HomeChoice | undefined): PreflightFailure[] {
  if (isSameHome(report.home, home)) return [];
  const shown = report.home === undefined ? 'no home' : `the home ${report.home.url}, held by ${report.home.holder}`;
  return [failure('HOME_DIFFERS', from, from, `guardian ${from} is shown ${shown}`)];
}

function pairFailures(config: ProposedConfig, from: number, report: PreflightReport): PreflightFailure[] {
  const limit = LIMITS.clockSkewSeconds * 1000;
  return config.guardians.flatMap(({ index: to }) => {
    if (to === from) return [];
    const probe = report.reached.find((reached) => reached.index === to);
    if (probe?.ok !== true) {
      const why = probe?.code ?? 'not tried';
      return [failure('PEER_UNREACHABLE', from, to, `guardian ${from} cannot reach ${to}: ${why}`)];
    }
    const difference = probe.clockDifferenceMs;
    if (difference !== undefined && Math.abs(difference) <= limit) return [];
    const seconds = difference === undefined ? 'unknown' : `${Math.round(difference / 1000)} s`;
    const detail = `clocks of guardians ${from} and ${to} must be within 60 s, difference ${seconds}`;
    return [failure('CLOCK_DIFFERS', from, to, detail)];
  });
}

function failure(code: PreflightCode, from: number, to: number, detail: string): PreflightFailure {
  return { code, from, to, detail };
}
