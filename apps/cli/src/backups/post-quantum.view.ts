import type { BackupHealth } from '@wardkeep/client/internal';

type Backup = Pick<BackupHealth, 'backupId' | 'postQuantum' | 'deletedFrom' | 'replacedBy' | 'takenOver'>;

const STATES = {
  unavailable: 'not offered by your guardians yet.',
  renewable: 'not yet. To add it: wardkeep renew --backup ID',
  'this-version': 'yes, for this version. Earlier versions may have lacked it.',
  'from-start': 'yes.',
} as const;

/** A renewal would undo a deletion, and a former owner cannot renew. */
const stateOf = ({ postQuantum, deletedFrom, replacedBy, takenOver }: Backup): Backup['postQuantum'] =>
  deletedFrom === undefined && replacedBy === undefined && takenOver === null ? postQuantum : undefined;

export function postQuantumLines(backup: Backup): string[] {
  const state = stateOf(backup);
  return state === undefined ? [] : [`  Post-quantum protection: ${STATES[state].replace('ID', backup.backupId)}`];
}

/** The limits of the protection, once for all backups. */
export function postQuantumAdvice(backups: readonly Backup[]): string[] {
  const states = backups.map(stateOf).filter((state) => state !== undefined && state !== 'unavailable');
  if (states.length === 0) return [];
  const limits =
    'Post-quantum protection is designed to keep copied data secret. Its ML-KEM library has no outside audit.';
  if (states.every((state) => state === 'from-start')) return [limits];
  return [
    limits,
    'If a secret was ever stored without it, copies from then stay exposed to a future quantum computer, even after a renewal.',
    'In that case, move the funds to a new seed, or change the password, and back up the new one.',
  ];
}
