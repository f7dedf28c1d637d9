/**
 * Request and response schemas of the public API, which clients use. These unsigned wrappers drop members that they do not know,
 * because clients and nodes upgrade at different times. The signed statements in them are strict.
 */
import * as z from 'zod';
import { kemOffer } from '../claims/session-kem.js';
import { CLAIM_STATUSES } from '../decision/status/claim-state.js';
import { VOIDING_CAUSES } from '../decision/votes/cutoff.js';
import { LIMITS } from '../limits.js';
import { inviteUse } from '../invite/invite-use.js';
import { membershipRecord } from '../membership/verify-membership.js';
import {
  base64urlOf,
  base64urlUpTo,
  digestField,
  envelopeTextField,
  epochField,
  indexField,
  inIndexOrder,
  nonceField,
  pointField,
  statementIdField,
  timestampField,
} from '../statements/fields.js';
import { claimPage } from './claim-query.js';
import { claimedBackup, claimedWill, disputeField, unavailableBackup } from './claimed-items.js';

export * from './check-invite.js';
export * from './check-up.js';
export { claimQueryBody, type ClaimPage, type ClaimQueryBody, onlyBackupsField } from './claim-query.js';

/** A message sealed by HPKE, base64url. X-Wing adds 1,088 bytes more than X25519. */
export const sealedField = base64urlUpTo(4096 + 1088);
const sealedParcels = inIndexOrder(z.object({ index: indexField, sealed: sealedField }));

/** GET /v1/federation */
export const federationResponse = z.object({
  /** Configs, commit certificates, instances and terms. The client verifies all of them. */
  membership: membershipRecord,
  /** Newest URL announcement of each guardian that this node knows, joining and leaving ones included. */
  announcements: z.array(envelopeTextField).max(150),
  /** Guardians' winding-down declarations. Absent if there are none. */
  windingDown: z.array(envelopeTextField).max(50).optional(),
  /** The votes that show the app's home. Absent if the federation has none. */
  home: z.array(envelopeTextField).max(50).optional(),
  /** The votes that show up to three former homes, so that the app there takes no new owner. Absent if there are none. */
  formerHomes: z.array(envelopeTextField).max(150).optional(),
  /** A constant list, without which installed clients refuse names in their own script and backups without a spare. */
  features: z.array(z.string().max(64)).max(256).optional(),
  node: z.object({ index: indexField, softwareVersion: z.string(), time: timestampField }),
});
export type FederationResponse = z.infer<typeof federationResponse>;

/** POST /v1/federation/currency: requests a freshness proof (a `currency` statement) over a nonce. */
export const freshnessProofRequest = z.object({ nonce: nonceField });
export const freshnessProofResponse = z.object({ currency: envelopeTextField });

/** A ciphertext, sent as raw bytes after the JSON; see `encodeBody`. */
const rawBytes = z.instanceof(Uint8Array<ArrayBufferLike>);

/** POST /v1/enrolments/stage: idempotently stages a version with one guardian. The payload C follows in the frame. */
export const stageHead = z.object({
  /** Proof of the enrolment token; needed for an owner key's first backup unless enrolment is open. */
  invite: inviteUse.optional(),
  manifest: envelopeTextField,
  epochPart: envelopeTextField,
  policy: envelopeTextField,
  /** The plan's content key, sealed to each guardian; empty without a plan. */
  policyParcels: sealedParcels,
  /** The parcel sealed to this guardian. */
  parcel: sealedField,
  /** Others' receipts for this version. Required if this guardian knows neither the backup nor its owner key. */
  receipts: z.array(envelopeTextField).max(50).optional(),
});
export type StageHead = z.infer<typeof stageHead>;
export type StageRequest = StageHead & { readonly payload: Uint8Array };
export const stageResponse = z.object({ receipt: envelopeTextField });

/** POST /v1/enrolments/commit: commits a staged version. Idempotent, and anyone may submit it. */
export const commitRequest = z.object({
  commit: envelopeTextField,
  /** Parcels of guardians that gave no receipt; this node delivers them. */
  absentParcels: inIndexOrder(z.object({ index: indexField, parcel: sealedField })),
});
export type CommitRequest = z.infer<typeof commitRequest>;
export const commitResponse = z.object({ status: z.literal('committed') });

/** GET /v1/push-key: the node's VAPID public key (RFC 8292), base64url, with which a browser subscribes to web push. */
export const pushKeyResponse = z.object({ key: z.string().max(200) });
export type PushKeyResponse = z.infer<typeof pushKeyResponse>;

/**
 * POST /v1/statements: submits signed statements, such as votes, vetoes, policies, check-ins, deletions, owner keys,
 * tickets and commits. Anyone may submit them; each is verified, and a known one is accepted again.
 */
export const submitStatementsRequest = z.object({
  statements: z
    .array(
      z.union([
        envelopeTextField,
        /** A statement with attached parcels: a policy with a plan, or a join. */
        z.object({ text: envelopeTextField, parcels: sealedParcels }),
      ]),
    )
    .min(1)
    .max(64),
});
export type SubmitStatementsRequest = z.infer<typeof submitStatementsRequest>;
export const submitStatementsResponse = z.object({
  results: z.array(
    z.object({
      id: z.string(),
      accepted: z.boolean(),
      code: z.string().optional(),
      /** Seconds to wait, if the code is a limit that passes. */
      retryAfter: z.number().optional(),
      /** Set for an accepted veto that an override voids, now or after its delay. */
      isVoid: z.boolean().optional(),
    }),
  ),
  /** The node's current epoch. If it is later than the client's, the client must also submit to the new guardians. */
  epoch: epochField,
});

/** POST /v1/claims */
export const openClaimRequest = z.object({
  claim: envelopeTextField,
  /** The identity, nonce and contact sealed to each guardian; digests are in the claim. */
  parcels: sealedParcels,
  /** A one-time code from a guardian that bypasses the admission queue. */
  admissionCode: z.string().max(64).optional(),
});
export type OpenClaimRequest = z.infer<typeof openClaimRequest>;
export const openClaimResponse = z.object({ claimId: statementIdField, status: z.literal('open') });

/** POST /v1/claims/evidence-list: lists an open claim's documents, with their keys sealed to each guardian. */
export const nameEvidenceRequest = z.object({
  evidence: envelopeTextField,
  parcels: sealedParcels,
});
export type NameEvidenceRequest = z.infer<typeof nameEvidenceRequest>;
export const nameEvidenceResponse = z.object({ named: z.literal(true) });

/** POST /v1/claims/evidence: uploads one evidence file of an open claim. The ciphertext follows in the frame. */
export const evidenceHead = z.object({ claimId: statementIdField, digest: digestField });
export const evidenceResponse = z.object({ stored: z.literal(true) });

/** A backup of the claimed identity, as an approved claimant sees it. */
export type ClaimedBackup = z.infer<typeof claimedBackup>;

/** Maximum number of joins per response, so that a corrupt guardian's fake joins cannot make it too large to read. */
export const MAX_JOINS_PER_RESPONSE = 128;

/** The heirs' progress on one backup, once q guardians have approved the claim. */
const heirsBackup = z.object({
  backupId: base64urlOf(16),
  committedAt: timestampField,
  /** The `HeirsRejectionCode` that blocks the release; null if it is releasable. */
  missing: z.string().nullable(),
  /** Time at which that condition ends by itself. */
  at: timestampField.nullable(),
  /** If too few heirs have joined: how many have, and (`together`) how many must. */
  joined: z.int().nullable(),
  together: z.int().nullable(),
  /** If the owner's latest conditions suit the heirs but came too late for this claim: when a new claim gets them. */
  claimAgainAt: timestampField.optional(),
  /** Set with `NOT_MATCHED` if so many guardians have left it out of their matches that waiting does not help. */
  isDeclined: z.boolean().optional(),
  /** When it was first released to another claim. Only its confirmed heirs are told. */
  releasedToOtherAt: timestampField.optional(),
  dispute: disputeField,
});
export type HeirsBackup = z.infer<typeof heirsBackup>;

/** The response to POST /v1/claims/query. */
export const claimQueryResponse = z.object({
  status: z.enum(CLAIM_STATUSES),
  openedAt: timestampField,
  expiresAt: timestampField,
  approvalsNeeded: z.int().min(1),
  /** The epoch in force on this node, as a hint to fetch the chain. */
  epoch: epochField,
  /** Every vote this node knows. */
  votes: z.array(envelopeTextField).max(128),
  /** Vouches, which make guardians' votes from earlier epochs count in the current one. */
  vouches: z.array(envelopeTextField).max(128),
  /** The admissions that this node knows. It accepts evidence after one admission or approval. */
  admissions: z.array(envelopeTextField).max(128),
  /** The listed evidence, and whether each file has been uploaded to this node. */
  evidence: z.array(z.object({ digest: digestField, isHere: z.boolean() })).max(LIMITS.evidenceFiles),
  /** End of the delay by this node's clock; null before the certificate. */
  delayEndsAt: timestampField.nullable(),
  /** True while a pause holds an item back. The dates include it. */
  hasPause: z.boolean().optional(),
  /** Why guardians have to sign again; absent once enough have. */
  voidedBy: z.enum(VOIDING_CAUSES).optional(),
  /** Approvals signed before this time do not count, because the guardians have restarted all waits. */
  forgottenAt: timestampField.optional(),
  /** True after the certificate if this node was restored and releases nothing for now. Its dates are then only lower bounds. */
  hasRecordGap: z.boolean().optional(),
  /** The dispute that ends first, among the listed items and those that make the claim `vetoed`. */
  dispute: disputeField,
  backups: z.array(claimedBackup).max(LIMITS.backupsPerClaim),
  /** True once this node lists all that it has under the claimed name. Until then, an empty list means nothing. */
  isListed: z.boolean().optional(),
  /**
   * True from the q-th approval if the name has backups without a sentence that too few guardians have matched to this claim.
   * No list has them, because a backup's id is a ground for matching it.
   */
  hasUnmatched: z.boolean().optional(),
  /** Backups that this claim cannot open, if any. `reason` is `deleted`, `renamed`, `left-behind`, `damaged`, `expired` or `after-release`. */
  unavailable: z.array(unavailableBackup).max(LIMITS.backupsPerClaim).optional(),
  /** The wills that a recovery can take over. Absent from an inheritance claim, and until this node can tell. */
  wills: z.array(claimedWill).max(LIMITS.backupsPerClaim).optional(),
  /** Present if `backups`, `unavailable`, `wills` or the heirs' `backups` go on. An entry can be on several pages. */
  nextPage: claimPage.optional(),
  /** Present for an inheritance claim. */
  heirs: z
    .object({
      /** The joins that this node knows. Relayed ones come last, and are dropped first if there are too many. */
      joins: z.array(envelopeTextField).max(MAX_JOINS_PER_RESPONSE),
      /** Empty until q guardians have approved. */
      backups: z.array(heirsBackup).max(LIMITS.backupsPerClaim),
      /** Positions, from 0, of the claimed names that are not searched although q guardians approve. Absent if none. */
      unconfirmedNames: z.array(z.int().min(0).max(2)).max(3).optional(),
    })
    .optional(),
});
export type ClaimQueryResponse = z.infer<typeof claimQueryResponse>;

/** POST /v1/attempts/ticket: body is an `attempt-request`. 409 ATTEMPT_TAKEN carries `ticket`, the node's own last one. */
export const ticketBody = z.object({ request: envelopeTextField });
export const ticketResponse = z.object({ ticket: envelopeTextField });

/** POST /v1/attempts/evaluate */
export const evaluateBody = z.object({
  request: envelopeTextField,
  alpha: pointField,
  tickets: z.array(envelopeTextField).min(1).max(50),
});
export type EvaluateBody = z.infer<typeof evaluateBody>;
export const evaluateResponse = z.object({ evaluation: envelopeTextField });

/** POST /v1/releases: body is a `release-request` signed by session key and claim key. */
export const releaseBody = z.object({
  request: envelopeTextField,
  /** Whether to append the payload C as raw bytes. One node's copy is enough. */
  withPayload: z.boolean(),
  kem: kemOffer.optional(),
});
export const releaseResponse = z.object({
  release: envelopeTextField,
  /** The shard and the share of s, sealed to the session key. */
  sealed: sealedField,
  payload: rawBytes.optional(),
});
export type ReleaseResponse = z.infer<typeof releaseResponse>;

/** RFC 9457 problem details, the body of every error response. */
export const problemResponse = z.looseObject({
  type: z.string(),
  title: z.string(),
  status: z.int(),
  code: z.string(),
  detail: z.string().optional(),
  requestId: z.string().optional(),
});
export type Problem = z.infer<typeof problemResponse>;

/** GET /v1/portal: the portal files that a node serves, and their digest. */
export interface PortalResponse {
  readonly digest: string;
  readonly files: readonly { readonly path: string; readonly sha256: string }[];
}
