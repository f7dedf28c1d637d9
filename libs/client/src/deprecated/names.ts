/** Exports that have a successor under another name. See docs/reference/deprecated.md. */
export {
  /** @deprecated Use `ClaimSummary`. */
  type ClaimSummary as ClaimStanding,
} from '../claimant/claim/claim-summary.js';
export {
  /** @deprecated Use `RetryPolicy`. */
  type RetryPolicy as Patience,
} from '../core/context.js';
export {
  /** @deprecated Use `TransportResponse`. */
  type TransportResponse as TransportAnswer,
} from '../core/transport.js';
export {
  /** @deprecated Use `HoldingStatus`. */
  type HoldingStatus as Holding,
  /** @deprecated Use `EpochTransition`. */
  type EpochTransition as Move,
  /** @deprecated Use `DeathReport`. */
  type DeathReport as SeenDeath,
} from '../owner/health/result.js';
export {
  /** @deprecated Use `inspectVaultShares`. */
  inspectVaultShares as lookAtVaultShares,
  /** @deprecated Use `InspectVaultSharesInput`. */
  type InspectVaultSharesInput as SecretsToLookAt,
  /** @deprecated Use `VaultShareConflict`. */
  type VaultShareConflict as VaultShareDoubt,
  /** @deprecated Use `VaultShareInspection`. */
  type VaultShareInspection as VaultShareLook,
} from '../owner/inspect-vault-shares.js';
export {
  /** @deprecated Use `subscribeToPush`. */
  subscribeToPush as takePushes,
} from '../owner/subscribe-to-push.js';
export {
  /** @deprecated Use `previewRenewal`. */
  previewRenewal as previewRotation,
  /** @deprecated Use `renew`. */
  renew as rotateChecked,
  /** @deprecated Use `RenewRequest`. */
  type RenewRequest as CheckedRotateRequest,
} from '../owner/changes/renew.js';
export {
  /** @deprecated Drops any secret that the request omits, without asking. Use `renew`, which needs consent to a loss. */
  rotate,
  /** @deprecated Use `RenewRequest`. */
  type RotateRequest,
} from '../owner/rotate.js';
