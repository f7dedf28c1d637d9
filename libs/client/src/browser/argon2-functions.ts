/** Operations that must wait for Argon2id's code anyway, so the worker starts without them. */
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
