/** Decides whether guardians' reports allow a guess that the user has not asked for. */
import type { VersionStatus } from './readiness.js';

interface Version {
  readonly status: VersionStatus;
  readonly guessesLeft: number;
  readonly deletedAt?: number;
  readonly doubt?: string;
}

/** Only she may spend a backup's last guess, undo its deletion, open a doubted seed or choose among versions. */
export const canSpareGuess = ([version, other]: readonly Version[]): boolean =>
  version !== undefined &&
  other === undefined &&
  (version.status === 'releasable' || version.status === 'released') &&
  version.guessesLeft > 1 &&
  version.deletedAt === undefined &&
  version.doubt === undefined;
