import { DAY } from '../oracle/history.js';
import { newestOf } from '../people.js';
import { command } from './command.js';
import { activeOwners, canRenew, deletedAt, enrolVersion, hasWill, keyHolders, TERMS } from './owner-key.js';

/** The owner, or a thief, replaces the backup by a new version. */
export const renew = command({
  name: 'renew',
  weight: 6,
  args: TERMS,
  targets: (life) => activeOwners(life).filter((owner) => canRenew(life, owner)),
  run: (life, owner, terms) => enrolVersion(life, owner, terms, hasWill(owner)),
});

/** A renewal that adds a path for heirs. */
export const addHeirs = command({
  name: 'add-heirs',
  weight: 3,
  args: TERMS,
  targets: (life) =>
    activeOwners(life).filter((owner) => owner.holder === 'owner' && !hasWill(owner) && canRenew(life, owner)),
  run: (life, owner, terms) => enrolVersion(life, owner, terms, true),
});

/** A renewal that undoes a deletion before it has taken effect. */
export const undoDeletion = command({
  name: 'undo-deletion',
  weight: 16,
  args: TERMS,
  targets: (life) =>
    keyHolders(life).filter((owner) => {
      const isPending = Date.now() < (deletedAt(owner) ?? 0) + (hasWill(owner) ? 29 : 6) * DAY;
      return isPending && !newestOf(owner).isLost && canRenew(life, owner);
    }),
  run: (life, owner, terms) => enrolVersion(life, owner, terms, hasWill(owner)),
});
