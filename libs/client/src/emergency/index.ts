/** Recovery from share files, without any guardian node. A separate entry point, so that wallets need not bundle it. */
export {
  NothingOpenedError,
  recoverFromShares,
  type EmergencyFindings,
  type EmergencyInput,
} from './recover-from-shares.js';
export type { VersionCaution } from './cautions.js';
export type { ShareFileReport } from './read-pile.js';
export type { IncompleteVersion } from './find-versions.js';
export type { EmergencySecrets } from './open-version.js';
export { ShareFileError, type ShareToRead } from './read-share.js';
