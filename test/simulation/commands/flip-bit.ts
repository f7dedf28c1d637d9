import * as fc from 'fast-check';
import type { Life } from '../life.js';
import { newestOf, type RealItem } from '../people.js';
import type { Guardian } from '../world/guardian.js';
import { dropRows, flipBit as flip, type Piece, PIECES } from '../world/storage.js';
import { command } from './command.js';
import { onlineGuardiansFrom } from './decision.js';

const ARGS = fc.record({ piece: fc.constantFrom(...PIECES), first: fc.nat(4) });

const intactItems = (life: Life): RealItem[] =>
  life.items.filter((item) => !newestOf(item).isErased && !newestOf(item).isLost);

async function damage(life: Life, item: RealItem, guardian: Guardian, piece: Piece): Promise<void> {
  const { manifestId, damagedOn } = newestOf(item);
  await flip(guardian, piece, manifestId, life.flipped);
  damagedOn.set(guardian, Date.now());
}

/** One bit of one guardian's share or payload flips. The federation tolerates it, and has to repair it. */
export const flipBit = command({
  name: 'flip-bit',
  weight: 3,
  args: ARGS,
  targets: (life, { first }) =>
    intactItems(life).filter((item) => life.tolerates(onlineGuardiansFrom(life, first)[0]!, [newestOf(item)])),
  run: (life, item, { piece, first }) => damage(life, item, onlineGuardiansFrom(life, first)[0]!, piece),
});

/** Once in a life, a version is damaged beyond repair. Its owner may lose it, but nobody else may suffer, and no older version may open. */
export const destroy = command({
  name: 'destroy',
  weight: 1,
  args: fc.record({ piece: fc.constantFrom(...PIECES), isDropped: fc.boolean() }),
  targets: (life) =>
    life.items.some(({ versions }) => versions.some(({ isLost }) => isLost))
      ? []
      : intactItems(life).filter(({ versions }) => versions.length > 1),
  async run(life, item, { piece, isDropped }) {
    for (const guardian of life.federation.up) {
      await damage(life, item, guardian, piece);
      if (isDropped) await dropRows(guardian, piece, newestOf(item).manifestId);
    }
    newestOf(item).isLost = true;
  },
});
