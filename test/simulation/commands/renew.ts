import { mustBeKept } from '../oracle/retention.js';
import { hasWill, mayLackSentence, newestOf } from '../people.js';
import { command } from './command.js';
import { activeItems, canRenew, deletedAt, enrolVersion, heldItems, TERMS } from './owner-key.js';

/** The owner, or a thief, replaces the backup by a new version. */
export const renew = command({
  name: 'renew',
  weight: 10,
  args: TERMS,
  targets: (life) => activeItems(life).filter((item) => canRenew(life, item)),
  run: (life, item, terms) => enrolVersion(life, item, terms, hasWill(item)),
});

/** A renewal that changes the lock, by the owner or by a thief. */
const relock = (name: string, isByName: boolean) =>
  command({
    name,
    weight: 4,
    args: TERMS,
    targets: (life, terms) =>
      renew.targets(life, terms).filter((item) => mayLackSentence(item) && newestOf(item).isByName !== isByName),
    run: (life, item, terms) => enrolVersion(life, item, { ...terms, isByName }, hasWill(item)),
  });
export const dropSentence = relock('drop-sentence', true);
export const addSentence = relock('add-sentence', false);

/** A renewal that adds a path for heirs. */
export const addHeirs = command({
  name: 'add-heirs',
  weight: 3,
  args: TERMS,
  targets: (life) =>
    activeItems(life).filter((item) => item.device.holder === 'owner' && !hasWill(item) && canRenew(life, item)),
  run: (life, item, terms) => enrolVersion(life, item, terms, true),
});

/** A renewal that blocks all claims after her death. */
export const removeHeirs = command({
  name: 'remove-heirs',
  weight: 1,
  args: TERMS,
  targets: (life) => activeItems(life).filter((item) => hasWill(item) && item.form !== 'will' && canRenew(life, item)),
  run: (life, item, terms) => enrolVersion(life, item, terms, false),
});

/** A renewal that undoes a deletion while guardians still keep the item. */
export const undoDeletion = command({
  name: 'undo-deletion',
  weight: 16,
  args: TERMS,
  targets: (life) =>
    heldItems(life).filter(
      (item) =>
        deletedAt(item) !== null && mustBeKept(newestOf(item)) && !newestOf(item).isLost && canRenew(life, item),
    ),
  run: (life, item, terms) => enrolVersion(life, item, terms, hasWill(item)),
});

/** A thief moves an item to a name that no claim gives. */
export const rename = command({
  name: 'rename',
  weight: 2,
  args: TERMS,
  targets: (life, terms) => renew.targets(life, terms).filter(({ device }) => device.holder === 'thief'),
  run: (life, item, terms) => enrolVersion(life, item, { ...terms, isRenamed: true }, hasWill(item)),
});
