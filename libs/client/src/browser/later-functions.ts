/** Operations that no first screen and no veto needs. The worker starts without them, and then loads them with Argon2id. */
export { recover } from '../claimant/recover.js';
export { joinAndEnrol } from '../owner/join-and-enrol.js';
export { openClaim } from '../claimant/open-claim.js';
export { recallGuess } from '../claimant/recall-guess.js';
export { joinClaim } from '../executor/join-claim.js';
export { enrol } from '../owner/enrol.js';
export { rotate } from '../owner/rotate.js';
export { nameExecutors } from '../owner/name-executors.js';
export { testSecretPhrase } from '../owner/test-secret-phrase.js';
export { exportPlainState, exportState, importState } from '../export-state.js';
export { addEvidence } from '../claimant/add-evidence.js';
export { sendEvidence } from '../claimant/send-evidence.js';
export { withdrawClaim } from '../claimant/withdraw-claim.js';
export { sendMailCode } from '../owner/send-mail-code.js';
export { finishRecovery } from '../claimant/finish-recovery.js';
export { deleteBackup } from '../owner/delete-backup.js';
export { changeOwnerContact } from '../owner/change-owner-contact.js';
