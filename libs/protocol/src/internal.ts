/**
 * NOT PUBLIC: the entry point of Wardkeep's own programs, which may change in any release. It has the current functions as
 * they are written, without compatibility wrappers, and every export that wallets do not need.
 *
 * @packageDocumentation
 */
export * from './current.js';
export { MAX_EVIDENCE_BYTES } from './claims/evidence.js';
export { findLostLetters, LOST_LETTERS_CAUSE, parseNewSecretFile } from './input/lost-letters.js';
export { nameConfirmationRequest, type NameConfirmationRequest } from './api/admin/case-actions.js';
export {
  claimedNames,
  confirmedNames,
  type KnownConfirmation,
  type NameFacts,
  type NameState,
  nameStateOf,
  requireClaimedName,
} from './decision/heirs/names.js';
export {
  cardCheckRequest,
  type CardCheckRequest,
  cardCheckResponse,
  type CardCheckResponse,
  chosenRestoreRequest,
  type ChosenRestoreRequest,
  firstRunRequest,
  type FirstRunRequest,
  firstRunResponse,
  type FirstRunResponse,
  firstRunStep,
  type FirstRunStep,
  restoreChoices,
  type RestoreChoices,
  UNSET_NODE,
} from './api/admin/first-run.js';
export { conditionsQuery, type ConditionsQuery } from './api/admin/conditions.js';
export {
  OUTAGE_CONDITION_IDS,
  type OutageCause,
  outageCauseOf,
  VERSION_2_CONDITION_IDS,
} from './monitoring/conditions.js';
export {
  type PasskeyProof,
  passkeySetup,
  type PasskeySetup,
  passkeySetupOptions,
  type PasskeySetupOptions,
  setupCodeQuery,
  type SetupCodeQuery,
} from './api/admin/operators.js';
export { ACTIVE_HEADER } from './api/admin/routes.js';
export { deathConfirmationRequest, type DeathConfirmationRequest } from './api/admin/case-actions.js';
export { findLookupGap, type LookupGap } from './api/admin/case-lookup.js';
export { effectiveLaterChecks, isMoreThanCopy, type LaterCheck } from './decision/heirs/death-checks.js';
export { FULL_DEATH_CHECKS, NAME_PROOFS } from './statements/inheritance.js';
export { HOLDINGS_AT_ONCE, holdingsBody, holdingsResponse } from './api/peer-versions.js';
export {
  droppedVersions,
  hasFreshReceipts,
  type Holdings,
  isCommittedNowhere,
  isSuccessorHeld,
  wasDroppedUncommitted,
} from './backups/succession.js';
export {
  expiredBackups,
  unopenedBackups,
  mayLearnOfLosses,
  UNAVAILABLE_REASONS,
  unavailableBackups,
  type LostBackup,
  type UnavailableBackup,
} from './claims/unavailable-backups.js';
export { findRestart } from './claims/notifications.js';
export { findLaterClaim, findPendingChange, namedSince } from './inheritance/pending-change.js';
export { deletionTakesEffectAt } from './decision/owner/version-rules.js';
export { supportsFeature, type Feature } from './membership/features.js';
export { itemsAtStake, itemStatusOf, visibleVersions, visibleWills } from './decision/claim-views.js';
export { deriveClaim, isOpenTo, lineageOf, type ClaimedVersion, type DerivedClaim } from './decision/derive-claim.js';
export { isItemReleased } from './decision/owner/fresh-start.js';
export { erasureDueAt, isKeptByClaim, isKeptByOverride, neededSuccessors } from './decision/erasure.js';
export { formerPoliciesOf } from './decision/owner/federation-history.js';
export { findOverrideQuorum, type KnownOverride, type OverrideTarget } from './decision/votes/override-quorum.js';
export { deriveOwners, type ItemState } from './decision/owner/owner-state.js';
export type {
  Ballots,
  ClaimRecord,
  HeirsRecord,
  ItemRecord,
  OwnerAct,
  ReleaseRecord,
  VersionRecord,
  WillsRecord,
} from './decision/owner/records.js';
export { recoveryDeadline } from './decision/status/claim-state.js';
export { isWillAtStake, willPathOf, type ClaimedWill } from './decision/wills.js';
export { isCoveredBy, newestPolicyOf, versionsOf, type StandingPolicy } from './decision/owner/versions.js';
export { joinHistories, ownerHistory, unlessEmpty, type OwnerHistory } from './decision/owner/owner-history.js';
export { requireCurrentOrRestriction } from './replication/late-statements.js';
export { sealBackupWithClaimKey } from './backups/seal-backup.js';
export { keyToOverride } from './decision/owner/owner-rights.js';
export { RELATED_LIMITS, relatedItems, relatedItemsBody } from './api/peer-records.js';
export { buildWillOwnerKey } from './recovery/will-owner-key.js';
export { WILL_STATUSES, type WillStatus } from './decision/will-status.js';
export {
  followsWillTakeOver,
  isTakeOver,
  looserThanKept,
  TAKE_OVER_TYPES,
  willStatusOf,
} from './decision/will-take-over.js';
export type { CaseWill } from './api/admin/case-will.js';
export { willMatchRequest, type WillMatchRequest } from './api/admin/case-actions.js';
export { overrideScope, type OverrideScope } from './recovery/override-scope.js';
export { isSignInRefusal, SIGN_IN_REMEDY } from './api/admin/mail.js';
export {
  caseReference,
  ntfyRequest,
  type NtfyRequest,
  ntfyResponse,
  type NtfyResponse,
  operatorLanguage,
  type OperatorLanguage,
  ownLanguageRequest,
  type OwnLanguageRequest,
} from './api/admin/operator-notifications.js';
export { rehearsalMailBody, rehearsalMailResponse, rehearsalQueryResponse } from './api/rehearsal.js';
export {
  countedRehearsals,
  isSameRehearsal,
  nextRehearsal,
  rehearsalCounter,
  rehearsalFieldsOf,
  rehearsalLimitDecision,
  rehearsalQuotaDecision,
  rehearsalTicketDecision,
  verifyRehearsalEvaluation,
  verifyRehearsalTicket,
  verifyRehearsalTickets,
  type RehearsalCounter,
  type RehearsalFields,
} from './rehearsal/rehearsal.js';
export { finishOprf } from './release/evaluation.js';
export { commonFields } from './statements/envelope.js';
export { MAX_ATTEMPTS } from './statements/fields.js';
export { committedPartId } from './decision/owner/backup-history.js';
export { successorSize, successorThresholds } from './membership/federation-size.js';
export {
  absentGuardians,
  consentCovers,
  mayEraseOldEpoch,
  waivableGuardians,
  type OperatorConsent,
} from './reshare/consent.js';
export { indexNewcomers, successorDecision, successorEpochs, type SuccessorEpochs } from './reshare/successor-rules.js';
export {
  type AnsweredRequest,
  checkResponse,
  type ResponseCheck,
  responseKeysOf,
  signatureRequest,
  signResponse,
  withSignatureRequest,
} from './api/signed-response.js';
export { hasPayload } from './api/frame.js';
export { findCarriedPolicy, fitToGuardians } from './decision/conditions/carried-policy.js';
export {
  cardVersionOf,
  findKemDigest,
  namesWithoutSuite2,
  postQuantumProtectionOf,
  SUITE_2_MARK,
  suiteOfManifest,
} from './membership/suite.js';
export {
  byKemDigest,
  getKemKeys,
  kemDigestOf,
  kemKeys,
  kemKeysRequest,
  kemKeysResponse,
  recipientKeyOf,
} from './membership/kem-keys.js';
export { requestNonce, sessionKemKeyPair, verifyKemOffer } from './claims/session-kem.js';
export { hasClassicalPlan } from './backups/plan.js';
export { readHeldParts } from './encryption/at-rest.js';
export type { OpeningKeys } from './encryption/hpke-seal.js';
export {
  openAnswer,
  sealAnswer,
  sealedAnswerBody,
  sealedAnswerResponse,
  type SealedAnswerBody,
} from './reshare/sealed-answer.js';
export { combineReleaseParts, releasePartsAt, wipeParts } from './encryption/parcel.js';
export { OPENER_FILES } from './share-files/opener-files.js';
export { hasFedimintWalletTitle } from './encryption/fedimint/kind.js';
export { canonicalWallet, findFedimintWallet } from './encryption/fedimint/wallet.js';
export { SAFELISTED_TYPE } from './api/frame.js';
export { canNormalize, TOO_NEW } from './input/engine-unicode.js';
export { verifyMembershipInSteps } from './membership/verify-membership.js';
