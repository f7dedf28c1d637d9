/** Former names of renamed exports, and former exports that are now internal to the package. */
export {
  /** @deprecated Use `admissionCodeResponse`. */
  admissionCodeResponse as admissionCodeAnswer,
  /** @deprecated Use `AgreementStatus`. */
  type AgreementStatus as AgreementStanding,
  /** @deprecated Use `auditResponse`. */
  auditResponse as auditAnswer,
  /** @deprecated Use `backupCopiesResponse`. */
  backupCopiesResponse as backupCopiesAnswer,
  /** @deprecated Use `backupHealthResponse`. */
  backupHealthResponse as backupHealthAnswer,
  /** @deprecated Use `BackupHealthResponse`. */
  type BackupHealthResponse as BackupHealthAnswer,
  /** @deprecated Use `BallotState`. */
  type BallotState as BallotStanding,
  /** @deprecated Use `MAX_BATCH_BACKUPS`. */
  MAX_BATCH_BACKUPS as BATCH_BACKUPS,
  /** @deprecated Use `quorumReadBody`. */
  quorumReadBody as bearingBody,
  /** @deprecated Use `QuorumReadBody`. */
  type QuorumReadBody as BearingBody,
  /** @deprecated Use `cardResponse`. */
  cardResponse as cardAnswer,
  /** @deprecated Use `CardResponse`. */
  type CardResponse as CardAnswer,
  /** @deprecated Use `PeerStatement`. */
  type PeerStatement as CarriedStatement,
  /** @deprecated Use `submitStatementsResponse`. */
  submitStatementsResponse as carryAnswer,
  /** @deprecated Use `submitStatementsRequest`. */
  submitStatementsRequest as carryRequest,
  /** @deprecated Use `SubmitStatementsRequest`. */
  type SubmitStatementsRequest as CarryRequest,
  /** @deprecated Use `casesResponse`. */
  casesResponse as casesAnswer,
  /** @deprecated Use `CasesResponse`. */
  type CasesResponse as CasesAnswer,
  /** @deprecated Use `ceremonyResponse`. */
  ceremonyResponse as ceremonyAnswer,
  /** @deprecated Use `changeNotificationsResponse`. */
  changeNotificationsResponse as changeNoticesAnswer,
  /** @deprecated Use `changeNotificationsBody`. */
  changeNotificationsBody as changeNoticesBody,
  /** @deprecated Use `ChangeNotificationsStatus`. */
  type ChangeNotificationsStatus as ChangeNoticesStatus,
  /** @deprecated Use `checklistsResponse`. */
  checklistsResponse as checklistsAnswer,
  /** @deprecated Use `ChecklistsResponse`. */
  type ChecklistsResponse as ChecklistsAnswer,
  /** @deprecated Use `checkpointResponse`. */
  checkpointResponse as checkpointAnswer,
  /** @deprecated Use `CheckpointResponse`. */
  type CheckpointResponse as CheckpointAnswer,
  /** @deprecated Use `checkUpResponse`. */
  checkUpResponse as checkUpAnswer,
  /** @deprecated Use `CheckUpResponse`. */
  type CheckUpResponse as CheckUpAnswer,
  /** @deprecated Use `claimInstanceResponse`. */
  claimInstanceResponse as claimInstanceAnswer,
  /** @deprecated Use `ClaimInstanceResponse`. */
  type ClaimInstanceResponse as ClaimInstanceAnswer,
  /** @deprecated Use `claimQueryResponse`. */
  claimQueryResponse as claimQueryAnswer,
  /** @deprecated Use `ClaimQueryResponse`. */
  type ClaimQueryResponse as ClaimQueryAnswer,
  /** @deprecated Use `commitResponse`. */
  commitResponse as commitAnswer,
  /** @deprecated Use `configHistoryResponse`. */
  configHistoryResponse as configHistoryAnswer,
  /** @deprecated Use `ConfigHistoryResponse`. */
  type ConfigHistoryResponse as ConfigHistoryAnswer,
  /** @deprecated Use `FreshnessProof`. */
  type FreshnessProof as Currency,
  /** @deprecated Use `freshnessProofResponse`. */
  freshnessProofResponse as currencyAnswer,
  /** @deprecated Use `freshnessProofRequest`. */
  freshnessProofRequest as currencyRequest,
  /** @deprecated Use `DEATH_NOTICE_STATUSES`. */
  DEATH_NOTICE_STATUSES as DEATH_ANSWERS,
  /** @deprecated Use `deathNoticeStatus`. */
  deathNoticeStatus as deathAnswer,
  /** @deprecated Use `deathNoticeResponse`. */
  deathNoticeResponse as deathNoticeAnswer,
  /** @deprecated Use `DeathNoticeResponse`. */
  type DeathNoticeResponse as DeathNoticeAnswer,
  /** @deprecated Use `deathNoticesResponse`. */
  deathNoticesResponse as deathNoticesAnswer,
  /** @deprecated Use `DeathNoticesResponse`. */
  type DeathNoticesResponse as DeathNoticesAnswer,
  /** @deprecated Use `deliveryResponse`. */
  deliveryResponse as deliveryAnswer,
  /** @deprecated Use `dueClaimNotifications`. */
  dueClaimNotifications as dueNotices,
  /** @deprecated Use `equivocationsResponse`. */
  equivocationsResponse as equivocationsAnswer,
  /** @deprecated Use `EquivocationsResponse`. */
  type EquivocationsResponse as EquivocationsAnswer,
  /** @deprecated Use `evaluateResponse`. */
  evaluateResponse as evaluateAnswer,
  /** @deprecated Use `evidenceResponse`. */
  evidenceResponse as evidenceAnswer,
  /** @deprecated Use `ticketQuotaDecision`. */
  ticketQuotaDecision as fairShareDecision,
  /** @deprecated Use `federationResponse`. */
  federationResponse as federationAnswer,
  /** @deprecated Use `FederationResponse`. */
  type FederationResponse as FederationAnswer,
  /** @deprecated Use `findEffectiveVote`. */
  findEffectiveVote as findStandingVote,
  /** @deprecated Use `EnrollingGuardian`. */
  type EnrollingGuardian as GuardianSeat,
  /** @deprecated Use `HeirsRejectionCode`. */
  type HeirsRejectionCode as HeirsRefusalCode,
  /** @deprecated Use `helloResponse`. */
  helloResponse as helloAnswer,
  /** @deprecated Use `HelloResponse`. */
  type HelloResponse as HelloAnswer,
  /** @deprecated Use `historiesResponse`. */
  historiesResponse as historiesAnswer,
  /** @deprecated Use `HistoriesResponse`. */
  type HistoriesResponse as HistoriesAnswer,
  /** @deprecated Use `effectiveHolds`. */
  effectiveHolds as holdsThatCount,
  /** @deprecated Use `invitationResponse`. */
  invitationResponse as invitationAnswer,
  /** @deprecated Use `peerInvitationResponse`. */
  peerInvitationResponse as invitationReply,
  /** @deprecated Use `PeerInvitationResponse`. */
  type PeerInvitationResponse as InvitationReply,
  /** @deprecated Use `InvitationFailure`. */
  type InvitationFailure as InvitationTrouble,
  /** @deprecated Use `invitesResponse`. */
  invitesResponse as invitesAnswer,
  /** @deprecated Use `isOverrideDateValid`. */
  isOverrideDateValid as isDatedWell,
  /** @deprecated Use `isDeletionEffective`. */
  isDeletionEffective as isGivenUp,
  /** @deprecated Use `isVoidedByOverride`. */
  isVoidedByOverride as isVoid,
  /** @deprecated Use `keySourceResponse`. */
  keySourceResponse as keySourceAnswer,
  /** @deprecated Use `KeySourceResponse`. */
  type KeySourceResponse as KeySourceAnswer,
  /** @deprecated Use `OpenedKit`. */
  type OpenedKit as KitOpened,
  /** @deprecated Use `TypedKitLines`. */
  type TypedKitLines as KitTyped,
  /** @deprecated Use `logResponse`. */
  logResponse as logAnswer,
  /** @deprecated Use `LogResponse`. */
  type LogResponse as LogAnswer,
  /** @deprecated Use `loginResponse`. */
  loginResponse as loginAnswer,
  /** @deprecated Use `LoginResponse`. */
  type LoginResponse as LoginAnswer,
  /** @deprecated Use `loginsResponse`. */
  loginsResponse as loginsAnswer,
  /** @deprecated Use `LoginsResponse`. */
  type LoginsResponse as LoginsAnswer,
  /** @deprecated Use `mailResponse`. */
  mailResponse as mailAnswer,
  /** @deprecated Use `MailResponse`. */
  type MailResponse as MailAnswer,
  /** @deprecated Use `mailTestResponse`. */
  mailTestResponse as mailTestAnswer,
  /** @deprecated Use `MailTestResponse`. */
  type MailTestResponse as MailTestAnswer,
  /** @deprecated Use `mapYielding`. */
  mapYielding as mapInTurns,
  /** @deprecated Use `mayBeTruncatedName`. */
  mayBeTruncatedName as mayBeCutShort,
  /** @deprecated Use `meResponse`. */
  meResponse as meAnswer,
  /** @deprecated Use `MeResponse`. */
  type MeResponse as MeAnswer,
  /** @deprecated Use `membersResponse`. */
  membersResponse as membersAnswer,
  /** @deprecated Use `MembersResponse`. */
  type MembersResponse as MembersAnswer,
  /** @deprecated Use `MAX_EXECUTORS`. */
  MAX_EXECUTORS as MOST_EXECUTORS,
  /** @deprecated Use `MAX_JOINS`. */
  MAX_JOINS as MOST_JOINS,
  /** @deprecated Use `MAX_JOINS_PER_RESPONSE`. */
  MAX_JOINS_PER_RESPONSE as MOST_JOINS_SHOWN,
  /** @deprecated Use `MAX_KNOWN_IDS`. */
  MAX_KNOWN_IDS as MOST_KNOWN,
  /** @deprecated Use `MAX_UNSEAL_KEYS`. */
  MAX_UNSEAL_KEYS as MOST_UNSEAL_KEYS,
  /** @deprecated Use `maxSecretBytes`. */
  maxSecretBytes as mostSecretBytes,
  /** @deprecated Use `namedPeopleResponse`. */
  namedPeopleResponse as namedPeopleAnswer,
  /** @deprecated Use `nameEvidenceResponse`. */
  nameEvidenceResponse as nameEvidenceAnswer,
  /** @deprecated Use `evidenceListDecision`. */
  evidenceListDecision as namingDecision,
  /** @deprecated Use `ClaimNotification`. */
  type ClaimNotification as Notice,
  /** @deprecated Use `CLAIM_NOTIFICATION_EVENTS`. */
  CLAIM_NOTIFICATION_EVENTS as NOTICE_EVENTS,
  /** @deprecated Use `ClaimNotificationEvent`. */
  type ClaimNotificationEvent as NoticeEvent,
  /** @deprecated Use `offerResponse`. */
  offerResponse as offerAnswer,
  /** @deprecated Use `officersResponse`. */
  officersResponse as officersAnswer,
  /** @deprecated Use `openClaimResponse`. */
  openClaimResponse as openClaimAnswer,
  /** @deprecated Use `operatorsResponse`. */
  operatorsResponse as operatorsAnswer,
  /** @deprecated Use `OwnerActions`. */
  type OwnerActions as OwnerActs,
  /** @deprecated Use `LocalInstanceState`. */
  type LocalInstanceState as OwnWord,
  /** @deprecated Use `passkeysResponse`. */
  passkeysResponse as passkeysAnswer,
  /** @deprecated Use `payloadPieceResponse`. */
  payloadPieceResponse as payloadPieceAnswer,
  /** @deprecated Use `MAX_PLAN_TEXT_LENGTH`. */
  MAX_PLAN_TEXT_LENGTH as PLAN_TEXT,
  /** @deprecated Use `PortalResponse`. */
  type PortalResponse as PortalAnswer,
  /** @deprecated Use `PortalStatus`. */
  type PortalStatus as PortalStanding,
  /** @deprecated Use `practiceResponse`. */
  practiceResponse as practiceAnswer,
  /** @deprecated Use `PracticeResponse`. */
  type PracticeResponse as PracticeAnswer,
  /** @deprecated Use `preflightResponse`. */
  preflightResponse as preflightAnswer,
  /** @deprecated Use `PreflightResponse`. */
  type PreflightResponse as PreflightAnswer,
  /** @deprecated Use `problemResponse`. */
  problemResponse as problemAnswer,
  /** @deprecated Use `proposalsResponse`. */
  proposalsResponse as proposalsAnswer,
  /** @deprecated Use `pullResponse`. */
  pullResponse as pullAnswer,
  /** @deprecated Use `pushResponse`. */
  pushResponse as pushAnswer,
  /** @deprecated Use `pushKeyResponse`. */
  pushKeyResponse as pushKeyAnswer,
  /** @deprecated Use `PushKeyResponse`. */
  type PushKeyResponse as PushKeyAnswer,
  /** @deprecated Use `PeerProbeResult`. */
  type PeerProbeResult as Reached,
  /** @deprecated Use `toMembershipRecord`. */
  toMembershipRecord as recordOf,
  /** @deprecated Use `releaseResponse`. */
  releaseResponse as releaseAnswer,
  /** @deprecated Use `ReleaseResponse`. */
  type ReleaseResponse as ReleaseAnswer,
  /** @deprecated Use `reminderSender`. */
  reminderSender as reminderTurn,
  /** @deprecated Use `requireValidInheritancePolicy`. */
  requireValidInheritancePolicy as requireAnswerable,
  /** @deprecated Use `requireEpochStarted`. */
  requireEpochStarted as requireBegun,
  /** @deprecated Use `requireCompleteCourse`. */
  requireCompleteCourse as requireWholeCourse,
  /** @deprecated Use `reshareConsentResponse`. */
  reshareConsentResponse as reshareConsentAnswer,
  /** @deprecated Use `reshareContentResponse`. */
  reshareContentResponse as reshareContentAnswer,
  /** @deprecated Use `resharePartsResponse`. */
  resharePartsResponse as resharePartsAnswer,
  /** @deprecated Use `resharesResponse`. */
  resharesResponse as resharesAnswer,
  /** @deprecated Use `nextEpochKeysResponse`. */
  nextEpochKeysResponse as reshareSeatAnswer,
  /** @deprecated Use `nextEpochKeysBody`. */
  nextEpochKeysBody as reshareSeatBody,
  /** @deprecated Use `reshareSettlementRequest`. */
  reshareSettlementRequest as reshareSettling,
  /** @deprecated Use `ReshareSettlementRequest`. */
  type ReshareSettlementRequest as ReshareSettling,
  /** @deprecated Use `setupResponse`. */
  setupResponse as setupAnswer,
  /** @deprecated Use `SetupResponse`. */
  type SetupResponse as SetupAnswer,
  /** @deprecated Use `setupCodeResponse`. */
  setupCodeResponse as setupCodeAnswer,
  /** @deprecated Use `setupCompletedResponse`. */
  setupCompletedResponse as setupDone,
  /** @deprecated Use `shareFilesResponse`. */
  shareFilesResponse as shareFilesAnswer,
  /** @deprecated Use `ShareFilesResponse`. */
  type ShareFilesResponse as ShareFilesAnswer,
  /** @deprecated Use `ReadonlyView`. */
  type ReadonlyView as Shown,
  /** @deprecated Use `DeathNoticeView`. */
  type DeathNoticeView as ShownDeathNotice,
  /** @deprecated Use `VerifiedDealing`. */
  type VerifiedDealing as SoundDealing,
  /** @deprecated Use `VerifiedEpochPart`. */
  type VerifiedEpochPart as SoundEpochPart,
  /** @deprecated Use `VerifiedManifest`. */
  type VerifiedManifest as SoundManifest,
  /** @deprecated Use `VerifiedPolicy`. */
  type VerifiedPolicy as SoundPolicy,
  /** @deprecated Use `stageResponse`. */
  stageResponse as stageAnswer,
  /** @deprecated Use `effectiveApprovalIds`. */
  effectiveApprovalIds as standingApprovals,
  /** @deprecated Use `effectiveMatches`. */
  effectiveMatches as standingMatches,
  /** @deprecated Use `statementListResponse`. */
  statementListResponse as statementListAnswer,
  /** @deprecated Use `StatementListResponse`. */
  type StatementListResponse as StatementListAnswer,
  /** @deprecated Use `stepUpResponse`. */
  stepUpResponse as stepUpAnswer,
  /** @deprecated Use `StepUpResponse`. */
  type StepUpResponse as StepUpAnswer,
  /** @deprecated Use `summaryResponse`. */
  summaryResponse as summaryAnswer,
  /** @deprecated Use `SummaryResponse`. */
  type SummaryResponse as SummaryAnswer,
  /** @deprecated Use `occupiesVersionSlot`. */
  occupiesVersionSlot as takesPlace,
  /** @deprecated Use `termsResponse`. */
  termsResponse as termsAnswer,
  /** @deprecated Use `ticketResponse`. */
  ticketResponse as ticketAnswer,
  /** @deprecated Use `unlockResponse`. */
  unlockResponse as unlockAnswer,
  /** @deprecated Use `versionListResponse`. */
  versionListResponse as versionListAnswer,
  /** @deprecated Use `VersionListResponse`. */
  type VersionListResponse as VersionListAnswer,
  /** @deprecated Use `NewKeySource`. */
  type NewKeySource as WantedSource,
  /** @deprecated Use `webhookResponse`. */
  webhookResponse as webhookAnswer,
  /** @deprecated Use `WebhookResponse`. */
  type WebhookResponse as WebhookAnswer,
  /** @deprecated Use `webhookSetResponse`. */
  webhookSetResponse as webhookSetAnswer,
  /** @deprecated Use `WebhookSetResponse`. */
  type WebhookSetResponse as WebhookSetAnswer,
} from '../current.js';
export {
  /** @deprecated Use `verifyFreshnessProof`. */
  verifyFreshnessProof as verifyCurrency,
} from './with-config.js';

export {
  /** @deprecated Internal. */
  instanceView,
  /** @deprecated Internal. */
  newInstanceView,
} from '../api/admin/instances.js';
export {
  /** @deprecated Internal. */
  INVITATION_FAILURES as INVITATION_TROUBLES,
  /** @deprecated Internal. */
  invitationView,
} from '../api/admin/reshares.js';
export {
  /** @deprecated Internal. */
  idText as shownId,
} from '../api/admin/view.js';
export {
  /** @deprecated Internal. */
  backupCopy,
  /** @deprecated Internal. */
  type BackupHistory,
  /** @deprecated Internal. */
  type HistoryEntry,
} from '../api/peer.js';
export {
  /** @deprecated Internal. */
  sealClaimParcel,
} from '../claims/claim-parcel.js';
export {
  /** @deprecated Internal. */
  tallyVotes,
} from '../decision/votes/vote.js';
export {
  /** @deprecated Internal. */
  isTruncationOf,
} from '../encryption/identity/mrz-name.js';
export {
  /** @deprecated Internal. */
  typedText,
} from '../encryption/identity/typed-identity.js';
export {
  /** @deprecated Internal. */
  verifyAbortCertificate,
} from '../membership/commit-certificate.js';
export {
  /** @deprecated Internal. */
  configOf,
  /** @deprecated Internal. */
  readGuardians,
  /** @deprecated Internal. */
  requireAllSigned,
} from '../membership/config.js';
export {
  /** @deprecated Internal. */
  requireSignatureCapacity as requireRoom,
} from '../membership/propose-config.js';
export {
  /** @deprecated Internal. */
  verifyProposedSuccessor,
} from '../membership/successor-config.js';
export {
  /** @deprecated Internal. */
  linesOnSheet,
} from '../recovery/paper-kit/read-kit.js';
export {
  /** @deprecated Internal. */
  MAX_SHEETS as MOST_SHEETS,
  /** @deprecated Internal. */
  OWN_LINES,
} from '../recovery/paper-kit/split-kit.js';
export {
  /** @deprecated Internal. */
  REPAIR_CONFIRMATION_MS,
  /** @deprecated Internal. */
  REPAIR_NOTICE_MS,
  /** @deprecated Internal. */
  REPAIR_STAGES,
} from '../repair/repair-plan.js';
export {
  /** @deprecated Internal. */
  agreementStatus as agreementStanding,
} from '../reshare/agreement.js';
export {
  /** @deprecated Internal. */
  provenAttempt,
} from '../reshare/course.js';
export {
  /** @deprecated Internal. */
  addSignedBallot as addSigned,
} from '../reshare/decision.js';
export {
  /** @deprecated Internal. */
  MISCONDUCTS,
} from '../reshare/misconduct.js';
export {
  /** @deprecated Internal. */
  RESHARE_WAITS,
} from '../reshare/waits.js';
export {
  /** @deprecated Internal. */
  shareFileHeader,
} from '../share-files/header.js';
export {
  /** @deprecated Internal. */
  checkIn,
  /** @deprecated Internal. */
  checkUpRequest,
  /** @deprecated Internal. */
  commit,
  /** @deprecated Internal. */
  deletion,
  /** @deprecated Internal. */
  epochPart,
  /** @deprecated Internal. */
  epochPartFields,
  /** @deprecated Internal. */
  receipt,
} from '../statements/backups.js';
export {
  /** @deprecated Internal. */
  admission,
  /** @deprecated Internal. */
  claimQuery,
  /** @deprecated Internal. */
  evidence,
  /** @deprecated Internal. */
  override,
  /** @deprecated Internal. */
  veto,
  /** @deprecated Internal. */
  vote,
  /** @deprecated Internal. */
  voteReason,
  /** @deprecated Internal. */
  vouch,
  /** @deprecated Internal. */
  withdraw,
} from '../statements/claims.js';
export {
  /** @deprecated Internal. */
  assembleEnvelope,
} from '../statements/envelope.js';
export {
  /** @deprecated Internal. */
  generationField,
  /** @deprecated Internal. */
  indexField,
  /** @deprecated Internal. */
  MAX_ATTEMPTS as MOST_ATTEMPTS,
  /** @deprecated Internal. */
  nonceField,
  /** @deprecated Internal. */
  perPath,
  /** @deprecated Internal. */
  scalarField,
  /** @deprecated Internal. */
  signatureField,
  /** @deprecated Internal. */
  urlField,
} from '../statements/fields.js';
export {
  /** @deprecated Internal. */
  certified,
  /** @deprecated Internal. */
  deathNotice,
  /** @deprecated Internal. */
  hold,
  /** @deprecated Internal. */
  join,
  /** @deprecated Internal. */
  match,
} from '../statements/inheritance.js';
export {
  /** @deprecated Internal. */
  currency,
  /** @deprecated Internal. */
  federationConfig,
  /** @deprecated Internal. */
  federationPolicies,
  /** @deprecated Internal. */
  federationTerms,
  /** @deprecated Internal. */
  guardianCard,
  /** @deprecated Internal. */
  instanceAcknowledgement,
  /** @deprecated Internal. */
  instanceClaim,
  /** @deprecated Internal. */
  inviteRevocation,
  /** @deprecated Internal. */
  termsPolicies,
  /** @deprecated Internal. */
  urlAnnouncement,
  /** @deprecated Internal. */
  windingDown,
} from '../statements/membership.js';
export {
  /** @deprecated Internal. */
  isStatementType,
} from '../statements/registry.js';
export {
  /** @deprecated Internal. */
  attemptRequest,
  /** @deprecated Internal. */
  evaluation,
  /** @deprecated Internal. */
  ownerKey,
  /** @deprecated Internal. */
  release,
  /** @deprecated Internal. */
  releaseRequest,
  /** @deprecated Internal. */
  ticket,
  /** @deprecated Internal. */
  unlock,
} from '../statements/release.js';
export {
  /** @deprecated Internal. */
  reshareAbort,
  /** @deprecated Internal. */
  reshareActive,
  /** @deprecated Internal. */
  reshareAgreement,
  /** @deprecated Internal. */
  reshareAnswer,
  /** @deprecated Internal. */
  reshareBatch,
  /** @deprecated Internal. */
  reshareCheck,
  /** @deprecated Internal. */
  reshareCourse,
  /** @deprecated Internal. */
  reshareDealing,
  /** @deprecated Internal. */
  reshareErased,
  /** @deprecated Internal. */
  reshareFreeze,
  /** @deprecated Internal. */
  reshareFreezeCall,
  /** @deprecated Internal. */
  reshareHeld,
  /** @deprecated Internal. */
  resharePrepared,
  /** @deprecated Internal. */
  resharePromise,
  /** @deprecated Internal. */
  reshareProposal,
  /** @deprecated Internal. */
  reshareSelection,
  /** @deprecated Internal. */
  reshareSettlement,
  /** @deprecated Internal. */
  reshareVote,
} from '../statements/reshare.js';
