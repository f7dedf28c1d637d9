/** The public entry point: the current exports, and the deprecated names. */
export * from './current.js';
export * from './deprecated.js';

// These replace the current functions of the same name by wrappers that also accept the deprecated argument forms.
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
  verifyEpochPart,
  verifyFreshnessProof,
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

// This replaces the current table by one that also has the routes' former names.
export { ADMIN_ROUTES, type AdminRoute } from './deprecated/admin-routes.js';
