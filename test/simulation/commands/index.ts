export { checkInAlive, renewAlive, tapAsWidower } from './answer-claims.js';
export { approve, match } from './approve.js';
export { matchBackups } from './backup-match.js';
export { bounce } from './bounce.js';
export { changePlan } from './change-plan.js';
export { changeTerms } from './change-terms.js';
export { checkIn } from './check-in.js';
export { checkUp } from './check-up.js';
export {
  claimAsHeir,
  claimAsImpostor,
  claimAsNamesake,
  claimAsOwner,
  claimForDeadNamesake,
  continueClaim,
} from './claim.js';
export { crash } from './crash.js';
export { remove } from './delete.js';
export { addDevice, addItem, enrol } from './enrol.js';
export { erase } from './erase.js';
export { die, loseDevice, stealDevice } from './owner-events.js';
export { destroy, flipBit } from './flip-bit.js';
export { guess } from './guess.js';
export { hold } from './hold.js';
export { failCommit, failRenewal } from './interrupt.js';
export { jumpClock } from './jump-clock.js';
export { claimAsPlanter, enrolNamesake, plantByName } from './lookalikes.js';
export { loseReports } from './lose-reports.js';
export { emptyMailbox, fillMailbox } from './mailbox.js';
export { misreport } from './misreport.js';
export { moveHome } from './move-home.js';
export { comeBack, goOffline, partition } from './outage.js';
export { pause } from './pause.js';
export { plant, plantOddParts } from './plant.js';
export { recover, viewClaim } from './recover.js';
export { rehearse } from './rehearse.js';
export { reject, withdrawApproval } from './reject.js';
export { addHeirs, addSentence, dropSentence, removeHeirs, rename, renew, undoDeletion } from './renew.js';
export { removeBeneficiaries } from './replace-beneficiary.js';
export { reportDeath } from './report-death.js';
export { callOff, refresh, replace, resize, stall, stealNode } from './reshare.js';
export { restore, saveShareFile } from './restore.js';
export { spam } from './spam.js';
export { updateUnattended } from './unattended.js';
export { useReplacedKey } from './use-replaced-key.js';
export { veto } from './veto.js';
export { awaitDeadline, wait } from './wait.js';
export { matchWills, takeOverWills } from './wills.js';
export { withdrawClaim } from './withdraw-claim.js';
