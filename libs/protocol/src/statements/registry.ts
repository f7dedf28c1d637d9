/** The registry of statement types. A new type needs an entry here, and one in `conflict.ts` if it can equivocate. */
import type * as z from 'zod';
import * as backups from './backups.js';
import * as checkUp from './check-up.js';
import * as claims from './claims.js';
import * as erasure from './erasure.js';
import * as inheritance from './inheritance.js';
import * as membership from './membership.js';
import * as rehearsal from './rehearsal.js';
import * as release from './release.js';
import * as reshare from './reshare.js';
import * as wills from './wills.js';

/** The schema of every statement type of protocol version 1. */
export const STATEMENT_SCHEMAS = Object.freeze({
  'guardian-card': membership.guardianCard,
  'url-announcement': membership.urlAnnouncement,
  'federation-config': membership.federationConfig,
  currency: membership.currency,
  invite: membership.invite,
  'invite-revocation': membership.inviteRevocation,
  'winding-down': membership.windingDown,
  'app-home': membership.appHome,
  'federation-terms': membership.federationTerms,
  'reshare-proposal': reshare.reshareProposal,
  'reshare-agreement': reshare.reshareAgreement,
  'reshare-batch': reshare.reshareBatch,
  'reshare-dealing': reshare.reshareDealing,
  'reshare-check': reshare.reshareCheck,
  'reshare-answer': reshare.reshareAnswer,
  'reshare-selection': reshare.reshareSelection,
  'reshare-freeze-call': reshare.reshareFreezeCall,
  'reshare-freeze': reshare.reshareFreeze,
  'reshare-course': reshare.reshareCourse,
  'reshare-prepared': reshare.resharePrepared,
  'reshare-vote': reshare.reshareVote,
  'reshare-abort': reshare.reshareAbort,
  'reshare-promise': reshare.resharePromise,
  'reshare-settlement': reshare.reshareSettlement,
  'reshare-held': reshare.reshareHeld,
  'reshare-active': reshare.reshareActive,
  'reshare-erased': reshare.reshareErased,
  'instance-claim': membership.instanceClaim,
  'instance-acknowledgement': membership.instanceAcknowledgement,
  vouch: claims.vouch,
  pause: claims.pause,
  manifest: backups.manifest,
  'epoch-part': backups.epochPart,
  policy: backups.policy,
  receipt: backups.receipt,
  commit: backups.commit,
  'version-dropped': backups.versionDropped,
  'renewal-lost': backups.renewalLost,
  'check-up-request': checkUp.checkUpRequest,
  health: checkUp.health,
  'check-in': backups.checkIn,
  deletion: backups.deletion,
  'erasure-request': erasure.erasureRequest,
  erasure: erasure.erasure,
  claim: claims.claim,
  admission: claims.admission,
  evidence: claims.evidence,
  withdraw: claims.withdraw,
  'claim-query': claims.claimQuery,
  vote: claims.vote,
  join: inheritance.join,
  'name-confirmation': inheritance.nameConfirmation,
  'other-person': inheritance.otherPerson,
  'death-confirmation': inheritance.deathConfirmation,
  match: inheritance.match,
  certified: inheritance.certified,
  hold: inheritance.hold,
  'death-notice': inheritance.deathNotice,
  'backup-match': claims.backupMatch,
  veto: claims.veto,
  override: claims.override,
  'dated-override': claims.datedOverride,
  'override-revocation': claims.overrideRevocation,
  'rehearsal-query': rehearsal.rehearsalQuery,
  'rehearsal-request': rehearsal.rehearsalRequest,
  'rehearsal-ticket': rehearsal.rehearsalTicket,
  'rehearsal-evaluation': rehearsal.rehearsalEvaluation,
  'rehearsal-proof': rehearsal.rehearsalProof,
  unlock: release.unlock,
  'attempt-request': release.attemptRequest,
  ticket: release.ticket,
  evaluation: release.evaluation,
  'release-request': release.releaseRequest,
  release: release.release,
  'owner-key': release.ownerKey,
  'will-match': wills.willMatch,
  'will-owner-key': wills.willOwnerKey,
});

export type StatementType = keyof typeof STATEMENT_SCHEMAS;
export type Body<T extends StatementType> = z.infer<(typeof STATEMENT_SCHEMAS)[T]>;
/** Any body; narrow by `type`. */
export type AnyBody = { [T in StatementType]: Body<T> }[StatementType];

/** Whether a text is a statement type of this protocol version. */
export function isStatementType(text: string): text is StatementType {
  return Object.hasOwn(STATEMENT_SCHEMAS, text);
}
