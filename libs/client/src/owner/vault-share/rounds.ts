/** Compares stored vault shares, without the code that reads their files. */
import type { StoredBackup, StoredVaultShare } from '../../core/index.js';

/** True for shares of one device from before and after a reshare of the vault. */
const isOtherRound = (a: StoredVaultShare, b: StoredVaultShare): boolean =>
  a.vaultId !== null && a.vaultId === b.vaultId && a.device === b.device && a.round !== b.round;

/** True if a newer backup with the same federation has another round's share of the same device. */
export function hasLaterRound(backup: StoredBackup, all: readonly StoredBackup[]): boolean {
  const { federationId, committedAt, vaultShares = [] } = backup;
  const later = all.filter((each) => each.federationId === federationId && each.committedAt > committedAt);
  const shares = later.flatMap((each) => each.vaultShares ?? []);
  return vaultShares.some((own) => shares.some((each) => isOtherRound(own, each)));
}
