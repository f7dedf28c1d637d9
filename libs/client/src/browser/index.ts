/** Browser entry point: runs the client in a worker (`client.worker.js`) and keeps its state in IndexedDB. */
export { restoreBackups } from '../claimant/restore-backups.js';
export { openItems } from '../executor/open-items.js';
export { inviteVia } from '../federation/invite-via.js';
export { namesOwnerAsHeir } from '../owner/life-events/own-heir.js';
export { checkSecret } from '../secrets/check-secret.js';
export { checkSecretPhrase, generateSecretPhrase, type SecretPhraseCheck } from '../secrets/secret-phrase.js';
export { startClient, type BrowserClient, type CallOptions } from './browser-client.js';
export { BrowserError, type BrowserErrorCode } from './errors.js';
export type { Operations } from './operations.js';
export type {
  BackupOverview,
  ClaimOverview,
  DeviceOverview,
  EnrolmentOverview,
  JoinOverview,
} from '../device/views.js';
export type { ImportedFederation, ImportedItem, ImportPreview } from '../transfer/import/preview.js';
export type { FederationView, FoundFederationView } from '../device/federation-view.js';
