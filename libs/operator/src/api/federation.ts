/** Admin API schemas for the federation's status and its founding ceremony. */
import * as z from 'zod';
import {
  DELAY_TOO_SHORT,
  envelopeTextField,
  federationPolicies,
  federationTerms,
  indexField,
  LIMITS,
  lineField,
  listShortWaits,
  manifest,
  type ReadonlyView,
  statementIdField,
  termsPolicies,
  timestampField,
  urlField,
} from '@wardkeep/protocol/internal';
import { homeCheck, homeChoice, homeRequest } from './app-home.js';
import { idText } from './id-text.js';
import { instanceView, newInstanceView } from './instances.js';

/** PUT /admin/v1/node: sets the node's card. Allowed until the node has signed a proposal. */
export const nodeRequest = z.strictObject({
  name: lineField(80),
  /** How claimants contact the guardian for the identity check. */
  contact: lineField(200),
  urls: z.array(urlField).min(1).max(4),
});
export type NodeRequest = z.infer<typeof nodeRequest>;

/** GET /admin/v1/card, and the response to PUT /admin/v1/node. */
export const cardResponse = z.object({
  name: z.string(),
  contact: z.string(),
  signingKey: idText,
  urls: z.array(z.string()),
  /** The card as text, to be sent or shown as QR code. */
  card: z.string(),
  qr: z.string(),
  /** Whether the card is final, so that PUT /admin/v1/node can no longer change it. */
  isFixed: z.boolean(),
});
export type CardResponse = ReadonlyView<z.infer<typeof cardResponse>>;

/** A proposal's policies. Omitted ones take the protocol's defaults. */
const proposalPolicies = z
  .strictObject({
    openEnrolment: federationPolicies.shape.openEnrolment.default(false),
    recoveryDelaySeconds: federationPolicies.shape.recoveryDelaySeconds.default(LIMITS.recoveryDelaySeconds),
    inheritanceWaitingSeconds: federationPolicies.shape.inheritanceWaitingSeconds.default(
      LIMITS.inheritanceWaitingSeconds,
    ),
    payloadBytes: federationPolicies.shape.payloadBytes.default(LIMITS.payloadBytes),
    trial: federationPolicies.shape.trial,
  })
  .superRefine((policies, context) => {
    for (const wait of listShortWaits(policies))
      context.addIssue({ code: 'custom', path: [wait], message: DELAY_TOO_SHORT });
  });

/** POST /admin/v1/federation/propose */
export const proposeRequest = z.strictObject({
  name: lineField(80),
  /** Cards from `GET /admin/v1/card`, in index order. If the node's own card is omitted, it goes first. */
  cards: z.array(z.string().max(8192)).min(1).max(50),
  /** t; defaults to a majority. */
  recoverThreshold: z.int().min(1).max(50).optional(),
  /** q; defaults to t. */
  approvalThreshold: z.int().min(1).max(50).optional(),
  policies: proposalPolicies.prefault({}),
  /** The app's home. A federation that is founded without one issues no invite until its guardians have named one. */
  home: homeRequest.optional(),
});
export type ProposeRequest = z.infer<typeof proposeRequest>;

/** POST /admin/v1/federation/abandon */
export const configChoice = z.strictObject({ configId: statementIdField });
export type ConfigChoice = z.infer<typeof configChoice>;

/** POST /admin/v1/federation/sign */
export const signRequest = configChoice.extend({
  /** The proposal's home, as the operator saw it, because the config's id does not cover it. Null if it has none. */
  home: homeChoice.nullable().default(null),
});
export type SignRequest = z.infer<typeof signRequest>;

/** GET /admin/v1/federation/proposal */
export const proposalQuery = z.strictObject({ preflight: z.enum(['true', 'false']).default('true') });
export type ProposalQuery = z.infer<typeof proposalQuery>;

/** POST /admin/v1/federation/urls: changes this node's URLs. An omitted `contact` is unchanged. */
export const urlsRequest = nodeRequest.pick({ urls: true, contact: true }).partial({ contact: true });
export type UrlsRequest = z.infer<typeof urlsRequest>;

/** POST /admin/v1/federation/terms: signs terms with the complete new name and policies. */
export const termsRequest = z.strictObject({
  /** The number of the proposal to support. Omit it to make a new proposal. */
  number: federationTerms.shape.number.optional(),
  name: lineField(80),
  policies: termsPolicies,
});
export type TermsRequest = z.infer<typeof termsRequest>;

/** Terms that some guardians have signed, and that are not in force yet. */
const termsProposalView = z.object({
  number: z.int(),
  name: z.string(),
  policies: federationPolicies,
  /** Indexes of the signers, in order of signing. */
  signedBy: z.array(indexField),
  proposedAt: timestampField,
  /** Whether q signatures are still possible. A guardian signs only one proposal per number. */
  isPossible: z.boolean(),
});
export type TermsProposalView = ReadonlyView<z.infer<typeof termsProposalView>>;
/** GET and POST /admin/v1/federation/terms, by ascending number. */
export const termsResponse = z.object({ proposals: z.array(termsProposalView) });

const guardianView = z.object({
  index: indexField,
  name: z.string(),
  contact: z.string(),
  signingKey: idText,
  sealingKey: z.string(),
  softwareVersion: z.string(),
  /** Whether its card in this config has X-Wing keys. */
  offersSuite2: z.boolean(),
  urls: z.array(z.string()),
  /** Whether it is this node. */
  self: z.boolean(),
});

export const configView = z.object({
  configId: idText,
  federationId: idText,
  epoch: z.int(),
  name: z.string(),
  recoverThreshold: z.int(),
  approvalThreshold: z.int(),
  policies: federationPolicies,
  guardians: z.array(guardianView),
  suite: manifest.shape.header.shape.suite,
  /** Twelve words to be read aloud. */
  fingerprint: z.array(z.string()),
});

export type ConfigView = ReadonlyView<z.infer<typeof configView>>;

/** A config in the ceremony. */
export const proposalView = configView.extend({
  status: z.enum(['proposed', 'signed', 'sealed', 'refused']),
  /** The app's home, which each founder's node signs once the config is sealed. */
  home: homeChoice.nullable(),
  /** Index of the guardian who proposed it. */
  proposedBy: indexField,
  proposedAt: timestampField,
  signedAt: timestampField.nullable(),
  sealedAt: timestampField.nullable(),
  /** Indexes of the guardians whose signatures this node has. `missing` lists the others. */
  signedBy: z.array(indexField),
  missing: z.array(indexField),
  /** Null if it was not requested or is no longer needed. */
  preflight: z
    .object({
      passed: z.boolean(),
      failures: z.array(
        z.object({
          code: z.enum(['NO_REPORT', 'VERSION_DIFFERS', 'HOME_DIFFERS', 'PEER_UNREACHABLE', 'CLOCK_DIFFERS']),
          /** The reporting guardian. `to` is the guardian reported on. */
          from: indexField,
          to: indexField,
          detail: z.string(),
        }),
      ),
    })
    .nullable(),
});
export type ProposalView = ReadonlyView<z.infer<typeof proposalView>>;
/** GET /admin/v1/federation/proposal */
export const proposalsResponse = z.object({ proposals: z.array(proposalView) });

/** This node's view of a peer. */
const peerView = z.object({
  index: indexField,
  name: z.string(),
  urls: z.array(z.string()),
  /** Null until the first request since this node started. */
  reachable: z.boolean().nullable(),
  lastSeenAt: timestampField.nullable(),
  /** Its clock minus this node's, milliseconds. */
  clockDifferenceMs: z.int().nullable(),
  latencyMs: z.int().nullable(),
  softwareVersion: z.string().nullable(),
  /** Error code of the probe made for this request. */
  problem: z.string().nullable(),
});

export type PeerView = ReadonlyView<z.infer<typeof peerView>>;

/** The guardians that have declared winding down. It takes effect once `needed` have. */
export const windingDownView = z.object({
  inForceSince: timestampField.nullable(),
  declaredBy: z.array(indexField),
  needed: z.int(),
  /** Whether this guardian has declared it. */
  declaredHere: z.boolean(),
});
export type WindingDownView = ReadonlyView<z.infer<typeof windingDownView>>;

/** GET /admin/v1/federation */
export const federationStatus = z.object({
  sealed: z.boolean(),
  /** Whether this node is ready to vote, ticket and release: it has caught up with its peers since it started. */
  acting: z.boolean(),
  /** Why a node that is ready releases nothing for now. */
  pausedBy: z.enum(['restore', 'reshare']).optional(),
  /** Progress of this node's new instance, while it is not ready after a restore or a database rollback. */
  putBack: newInstanceView.nullable(),
  /** Whether another machine has replaced this one as the guardian. This node is then permanently inactive. */
  superseded: z.boolean(),
  /** The epoch of this node's keys. Present if the current config lists this guardian with keys that it lacks. */
  outdatedKeysEpoch: z.int().optional(),
  /** Why the node cannot store new backups and claims: DISK_FULL, DATABASE_READ_ONLY or DATABASE_UNAVAILABLE. */
  storageFault: z.string().optional(),
  /** Current guardians that run as a later generation than their first. */
  instances: z.array(instanceView),
  /** Index of this node; null before the federation is sealed. */
  self: indexField.nullable(),
  config: configView.nullable(),
  peers: z.array(peerView),
  node: z.object({ softwareVersion: z.string(), time: timestampField }),
  /** Null while the federation has no home. */
  homeCheck: homeCheck.nullable(),
  windingDown: windingDownView.nullable(),
});
export type FederationStatus = ReadonlyView<z.infer<typeof federationStatus>>;

/** GET /admin/v1/federation/history: every config that was in force, the newest first. */
export const configHistoryResponse = z.object({
  /** The keys with which restored guardians sign, which no config lists. */
  instances: z.array(z.object({ index: z.int(), signingKey: z.string() })),
  configs: z.array(
    configView.extend({
      sealedAt: timestampField.nullable(),
      /** The envelope byte for byte, with all signatures. */
      text: envelopeTextField,
    }),
  ),
});
export type ConfigHistoryResponse = ReadonlyView<z.infer<typeof configHistoryResponse>>;

/** POST /admin/v1/federation/wind-down: signs this guardian's irrevocable declaration. */
export const windDownRequest = z.strictObject({
  /** The federation's name, typed by the operator as confirmation. */
  name: lineField(80),
});
export type WindDownRequest = z.infer<typeof windDownRequest>;

/** GET /admin/v1/members: this node's storage statistics, without any names. */
export const membersResponse = z.object({
  /** Backups with a committed version. */
  backups: z.int(),
  /** Distinct identities among them. */
  owners: z.int(),
  /** Backups whose committed version has suite 2; the rest have suite 1. */
  suite2Backups: z.int(),
  committedVersions: z.int(),
  stagedVersions: z.int(),
  quarantined: z.int(),
  /** Under-replicated backups: at least one guardian gave no receipt and has not received a delivery since. */
  underHeld: z.int(),
  /** Number of backups that more than half of the other guardians hold in excess of this node's. */
  missing: z.int(),
  payloads: z.int(),
  storedBytes: z.int(),
  freeBytes: z.int().nullable(),
  byInvite: z.array(
    z.object({
      /** Null for owners who enrolled without one. */
      inviteId: z.string().nullable(),
      owners: z.int(),
      backups: z.int(),
      storedBytes: z.int(),
    }),
  ),
});
export type MembersResponse = ReadonlyView<z.infer<typeof membersResponse>>;
