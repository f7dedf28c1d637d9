/** The view of a federation for pages. */
import {
  collectHomeVotes,
  collectWindingDown,
  findHome,
  fingerprintOf,
  isWindingDown,
  maxSecretBytes,
  parseEnvelope,
  type FederationId,
  type FederationPolicies,
  type Membership,
  type StatementId,
  suiteOf,
  type Suite,
} from '@wardkeep/protocol/internal';
import { earlierFingerprints, type EpochFingerprint } from '../federation/fingerprints.js';
import { readState, type ClientContext, type DeviceState, type JoinedFederation } from '../core/index.js';
import { reportedCorrection } from '../core/clock-correction.js';
import type { EpochTransition } from '../owner/health/result.js';

/** A federation as plain data. */
export interface FederationView {
  readonly federationId: FederationId;
  readonly configId: StatementId;
  readonly epoch: number;
  readonly name: string;
  /** The suite of new backups and renewals. */
  readonly suite?: Suite;
  readonly size: {
    readonly guardians: number;
    readonly recoverThreshold: number;
    readonly approvalThreshold: number;
    readonly rejectionsToClose: number;
    readonly minReceipts: number;
  };
  readonly policies: FederationPolicies;
  /** Maximum size of a single secret, in bytes. */
  readonly mostSecretBytes: number;
  readonly guardians: readonly GuardianContactView[];
  /** Twelve words that the user can compare with any guardian. */
  readonly fingerprint: readonly string[];
  /** The words on papers from before a reshare, newest first. They identify the same federation. */
  readonly earlierFingerprints?: readonly EpochFingerprint[];
  /** Milliseconds since 1970; null for a federation that this device has not joined. */
  readonly joinedAt: number | null;
  /** The last time that q guardians confirmed the config as current. */
  readonly checkedAt: number | null;
  /** Milliseconds by which the device's clock was last found to be ahead, if it is wrong. */
  readonly clockCorrectedMs?: number;
  /** A change of guardians that the owner has not seen yet. Her kit may name none of the present ones. */
  readonly moved?: EpochTransition;
  /** True if this device has an enrolment token. */
  readonly canEnrol: boolean;
  /** True once q guardians have declared a wind-down. New enrolments are rejected; everything else still works. */
  readonly isWindingDown: boolean;
  /** Where the app is published, and who runs that site, as q guardians have signed. Absent if the device knows of none. */
  readonly home?: { readonly url: string; readonly holder: string };
  /** When guardians last signed that home, in milliseconds since 1970. */
  readonly homeSignedAt?: number;
  /** The home that her kit and her letters named when this device last printed them. */
  readonly printedHomes?: { readonly kit?: string | undefined; readonly letters?: string | undefined };
  /** The addresses of earlier homes that q guardians had signed. */
  readonly formerHomes?: readonly string[];
}

interface GuardianContactView {
  readonly index: number;
  readonly name: string;
  readonly contact: string;
  readonly signingKey: string;
  readonly urls: readonly string[];
}

/** The federation that a node claims to belong to. */
export interface FoundFederationView {
  readonly federation: FederationView;
  readonly invite: string;
}

/** @param stored - the device's entry for the federation, if it has joined */
export function membershipView(
  membership: Membership,
  { urls, contacts }: Pick<JoinedFederation, 'urls' | 'contacts'>,
  stored?: DeviceState['federations'][number],
): FederationView {
  const { current: config, size, name, policies } = membership;
  const declared = collectWindingDown(stored?.windingDown ?? [], membership);
  const home = findHome(collectHomeVotes(stored?.home ?? [], membership), membership);
  return {
    federationId: config.federationId,
    configId: config.id,
    epoch: config.epoch,
    name,
    suite: suiteOf(config),
    size: { ...size.toJSON(), rejectionsToClose: size.rejectionsToClose, minReceipts: size.minReceipts },
    policies,
    mostSecretBytes: maxSecretBytes(policies.payloadBytes),
    guardians: config.guardians.map(({ index, name, contact, signingKey }) => {
      return { index, name, contact: contacts.get(index) ?? contact, signingKey, urls: urls.get(index) ?? [] };
    }),
    fingerprint: fingerprintOf(config.id),
    earlierFingerprints: earlierFingerprints(membership),
    joinedAt: stored?.joinedAt ?? null,
    checkedAt: stored?.checkedAt ?? null,
    ...(stored?.moved && { moved: stored.moved }),
    canEnrol: stored !== undefined && stored.token !== null,
    isWindingDown: isWindingDown(declared.keys(), membership),
    ...(home && { home: { url: home.url, holder: home.holder } }),
    ...(home && { homeSignedAt: Math.max(...home.proof.map((text) => parseEnvelope(text).body.issuedAt)) }),
    ...(stored?.printedHomes && { printedHomes: stored.printedHomes }),
    ...(stored?.formerHomes && { formerHomes: stored.formerHomes }),
  };
}

/** Builds the view of a federation that this device has joined. */
export async function federationView(
  context: Pick<ClientContext, 'store' | 'clock'>,
  federation: JoinedFederation,
): Promise<FederationView> {
  const { federations } = await readState(context);
  const view = membershipView(
    federation.membership,
    federation,
    federations.find(({ federationId }) => federationId === federation.federationId),
  );
  return { ...view, ...reportedCorrection(context, federation) };
}
