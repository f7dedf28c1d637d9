import fc from 'fast-check';
import type { Life } from '../life.js';
import { newestOf, type Owner } from '../people.js';
import type { Guardian } from '../world/guardian.js';
import { dropRows, flipBit as flip, type Piece, PIECES } from '../world/storage.js';
import { command } from './command.js';
import { onlineGuardiansFrom } from './decision.js';

const ARGS = fc.record({ piece: fc.constantFrom(...PIECES), first: fc.nat(4) });

const intactOwners = (life: Life): Owner[] =>
  life.recentOwners.filter((owner) => !newestOf(owner).isErased && !newestOf(owner).isLost);

async function damage(life: Life, owner: Owner, guardian: Guardian, piece: Piece): Promise<void> {
  const { manifestId, damagedOn } = newestOf(owner);
  await flip(guardian, piece, manifestId, life.flipped);
  damagedOn.set(guardian, Date.now());
}

/** One bit of one guardian's share or payload flips. The federation tolerates it, and has to repair it. */
export const flipBit = command({
  name: 'flip-bit',
  weight: 3,
  args: ARGS,
  targets: (life, { first }) =>
    intactOwners(life).filter((owner) => life.tolerates(onlineGuardiansFrom(life, first)[0]!, [newestOf(owner)])),
  run: (life, owner, { piece, first }) => damage(life, owner, onlineGuardiansFrom(life, first)[0]!, piece),
});

/** Once in a life, a version is damaged beyond repair. Its owner may lose it, but nobody else may suffer, and no older version may open. */
export const destroy = command({
  name: 'destroy',
  weight: 1,
  args: fc.record({ piece: fc.constantFrom(...PIECES), isDropped: fc.boolean() }),
  targets: (life) =>
    life.owners.some(({ versions }) => versions.some(({ isLost }) => isLost))
      ? []
      : intactOwners(life).filter(({ versions }) => versions.length > 1),
  async run(life, owner, { piece, isDropped }) {
    for (const guardian of life.federation.up) {
      await damage(life, owner, guardian, piece);
      if (isDropped) await dropRows(guardian, piece, newestOf(owner).manifestId);
    }
    newestOf(owner).isLost = true;
  },
});
