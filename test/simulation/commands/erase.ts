import type { ErasuresResponse } from '@wardkeep/operator';
import { mustBeKept } from '../oracle/retention.js';
import { identityOf, marriedIdentityOf, type RealItem, type RealVersion } from '../people.js';
import { OperatorError } from '../world/guardian.js';
import { command, NO_ARGS } from './command.js';
import { passMinutes } from './fire.js';
import { deletedAt, heldItems } from './owner-key.js';

const closedVersionsOf = (item: RealItem): RealVersion[] =>
  item.versions.slice(0, deletedAt(item) === null ? -1 : undefined).filter(mustBeKept);

/** She meets q guardians, who sign that her closed versions of an item may go. They refuse during a claim. */
export const erase = command({
  name: 'erase',
  weight: 3,
  args: NO_ARGS,
  targets: (life) =>
    life.isQuiet && life.federation.up.length === life.federation.size.n
      ? heldItems(life).filter(
          (item) =>
            item.device.holder === 'owner' &&
            closedVersionsOf(item).length > 0 &&
            item.versions.every((each) => !each.isLost && each.isRenamed !== true && each.damagedOn.size === 0),
        )
      : [],
  async run(life, item) {
    const { up, size } = life.federation;
    const { backupId, owner } = item;
    const identities = [identityOf(owner.name), marriedIdentityOf(owner.name)];
    const versions = closedVersionsOf(item);
    for (const guardian of up.slice(-size.q)) {
      const { items }: ErasuresResponse = await guardian.operate('GET', `/erasures?backupId=${backupId}`);
      // Room: a take-over may cancel a deletion.
      if (items.length === 0 && item.takeOvers.length > 0) return;
      try {
        await guardian.operate('POST', '/erasures', { backupId, closedBy: items[0]!.closedBy.id, identities });
      } catch (error) {
        if (error instanceof OperatorError && error.code === 'NOT_ERASABLE' && owner.claims.length > 0) return;
        throw error;
      }
    }
    const { items }: ErasuresResponse = await up.at(-1)!.operate('GET', `/erasures?backupId=${backupId}`);
    const isDeleted = deletedAt(item) !== null && items[0]?.closedBy.kind !== 'renewal';
    for (const version of versions) version.erasure = { at: Date.now(), isDeleted };
    await passMinutes(2);
  },
});
