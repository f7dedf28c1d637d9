/** Types that lost their exported name. Each is derived from the function or type that still uses it. */
import type { z } from 'zod';
import type { ConfigView } from '../api/admin/federation.js';
import type { auditResponse, setupCodeResponse } from '../api/admin/operators.js';
import type { ReadonlyView } from '../api/admin/view.js';
import type { verifyManifest } from '../backups/verify-manifest.js';
import type { verifyPolicy } from '../backups/verify-policy.js';
import type { BackupFacts } from '../decision/status/backup-state.js';
import type { claimState } from '../decision/status/claim-state.js';
import type { buildClaim, verifyParsedClaim } from '../claims/claim.js';
import type { verifyVeto } from '../decision/votes/veto.js';
import type { Approval, Vote } from '../decision/votes/vote.js';
import type { manifestMac } from '../encryption/header.js';
import type { readCanonicalIdentity } from '../encryption/identity/canonical-identity.js';
import type { identityDigest } from '../encryption/identity/lookup-id.js';
import type { parseMrzName } from '../encryption/identity/mrz-name.js';
import type { NormalizedIdentity } from '../encryption/identity/normalize-identity.js';
import type { MemorableAssessment } from '../encryption/memorable/assess-memorable.js';
import type { openParcel } from '../encryption/parcel.js';
import type { requireKdfInBounds } from '../encryption/stretch.js';
import type { FederationSize } from '../membership/federation-size.js';
import type { assembleCurrentConfig } from '../membership/freshness-proof.js';
import type { signInviteUse } from '../invite/invite-use.js';
import type { pagePolicy } from '../membership/portal/page-policy.js';
import type { PreflightFailure } from '../membership/preflight.js';
import type { verifyWindingDown } from '../membership/winding-down.js';
import type { verifyAttemptRequest } from '../release/attempt.js';
import type {
  buildOwnerKey,
  buildReleaseRequest,
  verifyOwnerKey,
  verifyReleaseRequest,
} from '../release/release-request.js';
import type { sealReleasedParts } from '../release/released-parts.js';
import type { decideTicket } from '../release/ticket.js';
import type { RecoveryPolicy } from '../statements/backups.js';
import type { ParsedStatement } from '../statements/envelope.js';
import type { verifyParsed } from '../statements/verify.js';

/** @deprecated Use `Parameters<typeof pagePolicy>[0]`. */
export type PageRights = Parameters<typeof pagePolicy>[0];
/** @deprecated Use `ReturnType<FederationSize['toJSON']>`. */
export type FederationSizeNumbers = ReturnType<FederationSize['toJSON']>;
/** @deprecated Use `RecoveryPolicy` or `InheritancePolicy`. */
export type PathPolicy = RecoveryPolicy;
/** @deprecated Use `ParsedStatement['text']`. */
export type EnvelopeText = ParsedStatement['text'];
/** @deprecated Use `Parameters<typeof verifyParsed>[1]`. */
export type Expected = Parameters<typeof verifyParsed>[1];
/** @deprecated Use `PreflightFailure['code']`. */
export type PreflightCode = PreflightFailure['code'];
/** @deprecated Use `ReturnType<typeof assembleCurrentConfig>`. */
export type CurrentConfig = ReturnType<typeof assembleCurrentConfig>;
/** @deprecated Use `ReturnType<typeof verifyWindingDown>`. */
export type WindingDown = ReturnType<typeof verifyWindingDown>;
/** @deprecated Use `ConfigView['guardians'][number]`. */
export type GuardianView = ConfigView['guardians'][number];
/** @deprecated Use `z.infer<typeof auditResponse>`. */
export type AuditAnswer = ReadonlyView<z.infer<typeof auditResponse>>;
/** @deprecated Use `z.infer<typeof setupCodeResponse>`. */
export type SetupCodeAnswer = ReadonlyView<z.infer<typeof setupCodeResponse>>;
/** @deprecated Internal; nothing replaces it. */
export type CanonicalIdentityParts = ReturnType<typeof readCanonicalIdentity>;
/** @deprecated Use `ReturnType<typeof identityDigest>`. */
export type IdentityDigest = ReturnType<typeof identityDigest>;
/** @deprecated Internal; nothing replaces it. */
export type MrzName = ReturnType<typeof parseMrzName>;
/** @deprecated Use `NormalizedIdentity['warnings'][number]`. */
export type IdentityWarning = NormalizedIdentity['warnings'][number];
/** @deprecated Use `MemorableAssessment['level']`. */
export type MemorableLevel = MemorableAssessment['level'];
/** @deprecated Use `MemorableAssessment['warnings'][number]`. */
export type MemorableWarning = MemorableAssessment['warnings'][number];
/** @deprecated Use `ReturnType<typeof signInviteUse>`. */
export type InviteUse = ReturnType<typeof signInviteUse>;
/** @deprecated Use `typeof PATH_KDF`. */
export type PathKdf = Parameters<typeof requireKdfInBounds>[0];
/** @deprecated Internal; nothing replaces it. */
export type ManifestCore = Parameters<typeof manifestMac>[2];
/** @deprecated Use `Parameters<typeof openParcel>[0]`. */
export type ParcelContext = Parameters<typeof openParcel>[0];
/** @deprecated Use `Parameters<typeof verifyManifest>[1]`. */
export type ExpectedManifest = Parameters<typeof verifyManifest>[1];
/** @deprecated Use `Parameters<typeof verifyPolicy>[3]`. */
export type ExpectedPolicy = Parameters<typeof verifyPolicy>[3];
/** @deprecated Use `ReturnType<typeof verifyParsedClaim>`. */
export type VerifiedClaim = ReturnType<typeof verifyParsedClaim>;
/** @deprecated Use `Parameters<typeof buildClaim>[0]`. */
export type ClaimInput = Parameters<typeof buildClaim>[0];
/** @deprecated Use `Exclude<Vote, Approval>`. */
export type Rejection = Exclude<Vote, Approval>;
/** @deprecated Use `BackupFacts['terms']`. */
export type ReleaseTerms = BackupFacts['terms'];
/** @deprecated Use `Parameters<typeof claimState>[0]`. */
export type ClaimFacts = Parameters<typeof claimState>[0];
/** @deprecated Use `ReturnType<typeof verifyVeto>`. */
export type Veto = ReturnType<typeof verifyVeto>;
/** @deprecated Use `ReturnType<typeof verifyAttemptRequest>`. */
export type AttemptRequest = ReturnType<typeof verifyAttemptRequest>;
/** @deprecated Use `ReturnType<typeof decideTicket>`. */
export type TicketDecision = ReturnType<typeof decideTicket>;
/** @deprecated Use `Parameters<typeof buildReleaseRequest>[2]`. */
export type ClaimKeys = Parameters<typeof buildReleaseRequest>[2];
/** @deprecated Use `Parameters<typeof buildReleaseRequest>[0]`. */
export type ReleaseWanted = Parameters<typeof buildReleaseRequest>[0];
/** @deprecated Use `Parameters<typeof verifyReleaseRequest>[1]`. */
export type ExpectedClaimant = Parameters<typeof verifyReleaseRequest>[1];
/** @deprecated Use `Parameters<typeof buildOwnerKey>[0]`. */
export type OwnerKeyWanted = Parameters<typeof buildOwnerKey>[0];
/** @deprecated Use `ReturnType<typeof verifyOwnerKey>`. */
export type OwnerKeyChange = ReturnType<typeof verifyOwnerKey>;
/** @deprecated Use `Parameters<typeof sealReleasedParts>[0]`. */
export type ReleaseContext = Parameters<typeof sealReleasedParts>[0];
