/** The protocol as pure functions: what other packages may import. */
export * from './errors.js';
export * from './federation-size.js';
export * from './limits.js';
export type { Verdict } from './verdict.js';
export * from './statements/fields.js';
export * from './statements/federation.js';
export * from './statements/enrolment.js';
export * from './statements/recovery.js';
export * from './statements/inheritance.js';
export * from './statements/membership.js';
export * from './statements/reshare.js';
export * from './statements/registry.js';
export * from './statements/envelope.js';
export * from './statements/verify.js';
export * from './statements/conflict.js';
export * from './federation/card.js';
export * from './federation/config.js';
export * from './federation/propose-config.js';
export * from './federation/config-signatures.js';
export * from './federation/successor-config.js';
export * from './membership/index.js';
export * from './federation/preflight.js';
export * from './federation/currency.js';
export * from './federation/winding-down.js';
export * from './sealing/seal.js';
export * from './api/frame.js';
export * from './api/public.js';
export * from './api/peer.js';
export * from './api/peer-health.js';
export * from './api/peer-records.js';
export * from './admin-api/index.js';
export * from './identity/index.js';
export * from './memorable/index.js';
export * from './invite/index.js';
export * from './keys/index.js';
export * from './enrolment/index.js';
export * from './claim/index.js';
export * from './attempt/index.js';
export * from './release/index.js';
export * from './records/index.js';
export * from './inheritance/index.js';
export * from './at-rest/index.js';
export * from './share-file/index.js';
export * from './paper-kit/index.js';
export * from './reshare/index.js';
export * from './health/index.js';
export {
  PORTAL_MAXIMUM_FILES,
  portalDigest,
  portalFile,
  portalFiles,
  type PortalFile,
} from './portal/portal-digest.js';
export { ANY_GUARDIAN, NONCE_MARK, pageAsBuilt, pagePolicy } from './portal/page-policy.js';
// Names and argument forms of the early format: docs/reference/deprecated.md. A named export takes precedence over a star export.
export * from './deprecated/functions.js';
export * from './deprecated/internals.js';
export * from './deprecated/schemas.js';
export type * from './deprecated/types.js';
export {
  decideTicket,
  hasOverrideQuorum,
  isWindingDown,
  limitInForce,
  overrideEffectiveAt,
  policyInForce,
  verifyEnrolment,
  verifyGuardianStatement,
  verifyPolicy,
  verifyReceipt,
} from './deprecated/arguments.js';
export {
  collectWindingDown,
  openReleasedParts,
  verifyAttemptRequest,
  verifyCommit,
  verifyCurrency,
  verifyEpochPart,
  verifyGuardianEvaluation,
  verifyOverride,
  verifyOwnerKey,
  verifyParsedClaim,
  verifyReleaseRequest,
  verifyTicket,
  verifyTickets,
  verifyUnlock,
  verifyVote,
  verifyWindingDown,
} from './deprecated/with-config.js';
