/** Reshare: the same secrets among other guardians, without their owners (protocol.md §9). */
export { agreementStanding, type AgreementStanding, type ReshareAgreement } from './agreement.js';
export { Ballots, type BallotChoice, type BallotPromise, type BallotVote, type ReshareOutcome } from './ballots.js';
export { type Batch, type KnownBackup } from './batch.js';
export {
  BatchRecord,
  type ComplaintRecord,
  type DealingRecord,
  type SelectedBatch,
  type SelectionRecord,
} from './batch-record.js';
export { findProvenTicket, provenAttempt, requireWholeCourse, type Course, type Freeze } from './course.js';
export {
  batchDueAt,
  dealingProgress,
  type DealingFacts,
  type DealingProgress,
  type UndealtBackup,
} from './dealing-progress.js';
export { DealtBatch, type Selection } from './dealt-batch.js';
export { answerComplaint, dealBatch, type Dealer, type Dealing, type DealingContent } from './deal.js';
export {
  isDealing,
  openDealing,
  readAnswer,
  verifyDealing,
  type OpenedDealing,
  type SoundDealing,
} from './check-dealing.js';
export { mapInTurns } from './in-turns.js';
export { proposalDecision, verifyReshareProposal, type ReshareProposal, type SignedProposal } from './proposal.js';
export { addSigned, type SignedBallot } from './signed-ballots.js';
export { ballotToPromise, type BallotStanding } from './pace.js';
export type { CourseRecord, FreezeRecord } from './course-record.js';
export { ReshareRecord } from './record.js';
export { isReshareType, type ReshareStatement, type ReshareType } from './reshare-statement.js';
export { openReshare } from './open-reshare.js';
export { MISCONDUCTS, misconductIn, type Misconduct } from './misconduct.js';
export { prepareBackup, type PreparedBackup, type SelectedDealing } from './prepare.js';
export { shortfallOf, type Shortfall } from './shortfall.js';
export {
  planReshare,
  type ReshareAction,
  type ReshareFacts,
  type ReshareLocalState,
  type ResharePhase,
  type ResharePlan,
} from './state-machine.js';
export { RESHARE_WAITS, reshareWaits, type ReshareWait } from './waits.js';
