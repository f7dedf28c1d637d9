/** Request and response schemas of the API between a federation's nodes. They ignore unknown members, so that a later release can add some. */
import * as z from 'zod';
import { LIMITS } from '../limits.js';
import { membershipRecord } from '../membership/verify-membership.js';
import {
  backupIdField,
  digestField,
  envelopeTextField,
  epochField,
  perGuardian,
  signatureField,
  signingKeyField,
  statementIdField,
  timestampField,
} from '../statements/fields.js';
import { appHome, invite } from '../statements/membership.js';
import { MAX_LEFT_BEHIND } from '../statements/reshare.js';
import { sealedField } from './public.js';

/** A replicated statement with its attachments. */
const peerStatement = z.object({
  text: envelopeTextField,
  /** The statement's attached parcels. */
  parcels: perGuardian({ sealed: sealedField }).optional(),
  /**
   * Set if the sender received it from another node. Relayed statements have a separate quota, so that a corrupt
   * guardian cannot exhaust the quota of the peers that relay its statements.
   */
  relayed: z.literal(true).optional(),
});
export type PeerStatement = z.infer<typeof peerStatement>;

/** POST /peer/v1/offer: offers statement ids. The response lists those that the receiver lacks. */
export const offerBody = z.object({ ids: z.array(statementIdField).max(1000) });
export const offerResponse = z.object({ wanted: z.array(statementIdField).max(1000) });

/** POST /peer/v1/push */
export const pushBody = z.object({ statements: z.array(peerStatement).max(256) });
export const pushResponse = z.object({
  results: z.array(z.object({ id: z.string(), accepted: z.boolean(), code: z.string().optional() })),
});

/** POST /peer/v1/pull: the shared statements after a cursor, which is an index into the responder's log. */
export const pullBody = z.object({ after: z.int().min(0), limit: z.int().min(1).max(256) });
export const pullResponse = z.object({
  statements: z.array(peerStatement),
  /** Cursor for the next request. */
  next: z.int().min(0),
  /** Whether `next` is the end of the log. */
  end: z.boolean(),
  /** At the end of the log: the number of backups that the responder holds. */
  backups: z.int().min(0).optional(),
  /** At the end of the log: a `copiesReport`. It is parsed separately, so that a malformed one fails no pull. */
  copies: z.unknown().optional(),
});

/** Maximum number of known ids in a quorum read request. */
export const MAX_KNOWN_IDS = 1000;

/**
 * POST /peer/v1/bearing: a quorum read. Fetches the statements on a claim and a backup that the requester lacks, before
 * it tickets or releases. The response is that of a pull, with the responder's own cursor.
 */
export const quorumReadBody = z.object({
  claimId: statementIdField,
  backupId: backupIdField,
  manifestId: statementIdField,
  /** Ids that the requester already has. Any that it omits are sent again. */
  known: z.array(statementIdField).max(MAX_KNOWN_IDS),
  after: z.int().min(0),
});
export type QuorumReadBody = z.infer<typeof quorumReadBody>;

/** POST /peer/v1/parcel: delivers an enrolment to a guardian that the owner did not reach. The payload C follows. */
export const deliveryHead = z.object({
  manifest: envelopeTextField,
  epochPart: envelopeTextField,
  policy: envelopeTextField,
  policyParcels: perGuardian({ sealed: sealedField }),
  commit: envelopeTextField,
  parcel: sealedField,
  /** The owner's storage quota at the sender, since the receiver has not seen the invite. */
  quotaBytes: invite.shape.quotaBytes.optional(),
});
export type DeliveryHead = z.infer<typeof deliveryHead>;
export type DeliveryBody = DeliveryHead & { readonly payload: Uint8Array };
export const deliveryResponse = z.object({ receipt: envelopeTextField });

/** POST /peer/v1/reshare/content: fetches out-of-band data by its digest or Merkle root. */
export const reshareContentBody = z.object({ name: digestField });
export const reshareContentResponse = z.object({ text: z.string() });

/** POST /peer/v1/reshare/backups: as many backups as fit, without shares, for a guardian that has none of them. */
export const backupCopiesBody = z.object({ manifestIds: z.array(statementIdField).min(1).max(256) });
export const backupCopy = z.object({
  manifest: envelopeTextField,
  /** One per epoch, oldest first; each is signed by the owner or certified. */
  epochParts: z.array(z.string().max(LIMITS.statementBytes)).min(1).max(1000),
  /** The policy named in the commit's receipts. */
  policy: envelopeTextField,
  policyParcels: perGuardian({ sealed: sealedField }),
  /** The content key of the newest policy's plan, sealed to the requester; null without a plan. */
  planKey: sealedField.nullable(),
  commit: envelopeTextField,
  quotaBytes: invite.shape.quotaBytes.nullable(),
  /** The other statements about the backup, in order of arrival. */
  said: z.array(peerStatement).max(256),
});
export type BackupCopy = z.infer<typeof backupCopy>;
export const backupCopiesResponse = z.object({ copies: z.array(backupCopy).max(256) });

/** POST /peer/v1/reshare/payload: a chunk of the payload C, from a byte offset. */
export const payloadPieceBody = z.object({ manifestId: statementIdField, from: z.int().min(0) });
export const payloadPieceResponse = z.object({ bytes: z.string().max(4_000_000), length: z.int().min(0) });

/** POST /peer/v1/reshare/people: the identities in claims, joins and death notices, sealed to the requester. */
export const namedPeopleBody = z.object({ after: z.int().min(0) });
export const namedPeopleResponse = z.object({
  people: z.array(z.object({ statementId: statementIdField, sealed: sealedField })).max(256),
  /** Cursor of the next page; null after the last. */
  next: z.int().nullable(),
});

/** POST /peer/v1/reshare/parts: the number of batches for which the guardian has computed its new shares. */
export const resharePartsBody = z.object({ reshareId: statementIdField });
export const resharePartsResponse = z.object({ batches: z.int().min(0) });

/** POST /peer/v1/reshare/consent: whether the guardian's operator has agreed to leave these backups behind. */
export const reshareConsentBody = z.object({
  reshareId: statementIdField,
  manifestIds: z.array(statementIdField).max(MAX_LEFT_BEHIND),
});
export const reshareConsentResponse = z.object({ isGiven: z.boolean() });

/** POST /peer/v1/notices: whether the guardian is mailing owners and executors about this epoch or a later one. */
export const changeNotificationsBody = z.object({ epoch: epochField });
export const changeNotificationsResponse = z.object({ status: z.enum(['idle', 'sending', 'done']) });
export type ChangeNotificationsStatus = z.infer<typeof changeNotificationsResponse>['status'];

/** POST /peer/v1/claim-mail: what the guardian knows about the mail to one claimant. It holds no address. */
export const claimMailBody = z.object({ claimId: statementIdField });
export const claimMailResponse = z.object({
  /** Whether the guardian has a mail server and the claimant's address. */
  canSend: z.boolean(),
  /** The keys of the steps that some guardian has mailed. */
  sent: z.array(z.string().max(64)).max(64),
  /** The backups that the guardian shows the claimant, with the end of its own wait for each. */
  items: z
    .array(
      z.object({
        backupId: z.string().max(64),
        opensAt: timestampField.nullable(),
        /** Present if a bounce has lengthened that wait. */
        opensAtBeforeBounce: timestampField.optional(),
        isOpened: z.boolean(),
      }),
    )
    .max(LIMITS.backupsPerClaim),
  /** Present while the guardian releases nothing, so that its dates are only lower bounds. */
  hasRecordGap: z.boolean().optional(),
});
export type ClaimMailResponse = z.infer<typeof claimMailResponse>;

/** POST /peer/v1/reshare/seat: the guardian's card, with fresh keys, for a future epoch. */
export const nextEpochKeysBody = z.object({ epoch: epochField });
export const nextEpochKeysResponse = z.object({ card: envelopeTextField, announcement: envelopeTextField });

/**
 * POST /ceremony/v1/reshare/invitation: invites a node to join. It is repeated: first to collect the node's signature,
 * then with the agreed config until the node has joined.
 */
export const invitationBody = z.object({
  membership: membershipRecord,
  proposal: envelopeTextField,
  /** URL announcements of the guardians of both epochs. */
  announcements: z.array(envelopeTextField).max(100),
  agreed: envelopeTextField.nullable(),
});
export type InvitationBody = z.infer<typeof invitationBody>;
export const peerInvitationResponse = z.object({
  /** The node's signature on the successor config; empty until its operator accepts. */
  signatures: z.array(z.object({ key: signingKeyField, signature: signatureField })).max(1),
  isJoined: z.boolean(),
});
export type PeerInvitationResponse = z.infer<typeof peerInvitationResponse>;

/** GET /peer/v1/hello: identifies a node for preflight and status. Unauthenticated, to reach proposed members. */
export const helloResponse = z.object({
  card: envelopeTextField,
  announcement: envelopeTextField,
  protocolVersion: z.int(),
  softwareVersion: z.string(),
  time: timestampField,
  /** Epoch of the current config, null before the federation is sealed. */
  epoch: epochField.nullable(),
  configId: statementIdField.nullable(),
  /** Set if the node is sealed: it runs without its keys and serves no other protocol route. */
  sealed: z.literal(true).optional(),
  /** Set if the node cannot take new backups and claims: DISK_FULL, DATABASE_READ_ONLY, DATABASE_UNAVAILABLE or NOT_ACTING. */
  unready: z.string().optional(),
  /** Whether the node releases, and from when. Absent without a federation. An unknown state is not `ready`. */
  releases: z.object({ state: z.string(), notBefore: timestampField.nullable() }).optional(),
});
export type HelloResponse = z.infer<typeof helloResponse>;

/** The app's home, which travels beside a founding config. Absent if none is proposed. */
const foundingHome = z.object({ url: appHome.shape.url, holder: appHome.shape.holder }).optional();

/** POST /ceremony/v1/proposal: a config signed by its proposer, with every member's URL announcement. */
export const proposalBody = z.object({
  config: envelopeTextField,
  announcements: z.array(envelopeTextField).min(1).max(50),
  home: foundingHome,
});
/** POST /ceremony/v1/signatures: the config with the sender's signatures, and in response with the receiver's. */
export const ceremonySignaturesBody = z.object({ config: envelopeTextField });
export const ceremonyResponse = z.object({ config: envelopeTextField });

/** POST /ceremony/v1/preflight: asks a node for its time and whether it reaches the config's other members. */
export const preflightBody = z.object({ configId: statementIdField });
export const preflightResponse = z.object({
  time: timestampField,
  protocolVersion: z.int(),
  reached: z.array(
    z.object({ index: z.int(), ok: z.boolean(), code: z.string().optional(), clockDifferenceMs: z.int().optional() }),
  ),
  home: foundingHome,
});
export type PreflightResponse = z.infer<typeof preflightResponse>;

/**
 * The header that authenticates a request between nodes: `version.index.timestamp.nonce.digest.signature`, with binary
 * values in base64url. The version comes first in every protocol version, and the digest is the body's SHA-256. The
 * sender's node key signs {@link peerSigningText}.
 */
export const PEER_HEADER = 'wardkeep-peer';

/**
 * Text that a node signs to authenticate one request to one peer.
 *
 * @param request - method, path, recipient's signing key, SHA-256 of the body, time and a single-use nonce
 */
export function peerSigningText(request: {
  readonly method: string;
  readonly path: string;
  readonly recipientKey: string;
  readonly bodyDigest: string;
  readonly timestamp: number;
  readonly nonce: string;
}): string {
  const { method, path, recipientKey, bodyDigest, timestamp, nonce } = request;
  return ['wardkeep/1/peer-request', method, path, recipientKey, bodyDigest, String(timestamp), nonce].join('\n');
}
