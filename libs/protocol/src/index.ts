/** What wallets need of Wardkeep's protocol: the formats and values that the client's operations take and return. */
export { ProtocolError, type ProtocolErrorCode } from './errors.js';
export { LIMITS } from './limits.js';
export type { InheritancePolicy, RecoveryPolicy } from './statements/backups.js';
export type { VoteReason } from './statements/claims.js';
export type { BackupId, FederationId, SigningKeyText, StatementId } from './statements/fields.js';
export type { GuardianIndex } from './membership/federation-size.js';
export { parseInvite } from './invite/invite-code.js';
export type { Invite } from './invite/invite.js';
export type { Membership } from './membership/membership.js';
export type { BackupSecret } from './encryption/bundle.js';
export type { LookupId } from './encryption/identity/lookup-id.js';
export {
  normalizeIdentity,
  type IdentityInput,
  type NormalizedIdentity,
} from './encryption/identity/normalize-identity.js';
export { otherSpellings } from './encryption/identity/other-spellings.js';
export { DEFAULT_INHERITANCE } from './backups/build-policy.js';
export type { OwnerContactChange } from './backups/owner-contact.js';
export { EMPTY_PLAN, type Plan } from './backups/plan.js';
export type { AwaitedGuardians } from './claims/awaited-guardians.js';
export type { ClaimStatus, ClosedStatus } from './decision/status/claim-state.js';
export type { Heir } from './claims/claim.js';
export type { EvidenceInput, EvidenceItem } from './claims/evidence.js';
export { KitError, type KitErrorCode } from './recovery/paper-kit/paper-kit.js';
export type { HeirsBackup, MailCodeResult } from './api/public.js';
export type { PostQuantumProtection } from './membership/suite.js';
export { FEDIMINT_WALLET_KIND } from './encryption/fedimint/kind.js';
export { mergeFedimintInvites, type MergedFedimintInvite } from './encryption/fedimint/merge-invites.js';
export { encodeFedimintWallet, parseFedimintWallet, type FedimintWallet } from './encryption/fedimint/wallet.js';
