import { describe, expect, it } from '@jest/globals';
import { ANNA, BEN, EVA, itemOf, ownedBy, plansWith, TOM } from './plans.fixture.js';
import { backupIdsOf, canGrow } from './plans.js';

describe('when plans are derived from policies', () => {
  it('groups the items of the same people, however their names were typed', () => {
    const retyped = { ...BEN, givenNames: 'otto BEN' };
    const items = [
      itemOf('a', [BEN]),
      itemOf('b', [EVA]),
      itemOf('c', [retyped]),
      itemOf('d', [EVA, BEN]),
      itemOf('e', [BEN, EVA]),
    ];
    expect(plansWith(...items).map(backupIdsOf)).toEqual([['a', 'c'], ['b'], ['d', 'e']]);
  });

  it('separates spouses who name the same child, but not the two names of one owner', () => {
    const married = { ...ANNA, surname: 'Berg' };
    const owners = [{}, { identity: ANNA, newIdentity: married }, { identity: TOM }, { identity: married }];
    const items = owners.map((names, at) => ownedBy(names, itemOf(String(at), [EVA])));
    expect(plansWith(...items).map(backupIdsOf)).toEqual([['0', '1', '3'], ['2']]);
  });

  it('does not group backups that name nobody, because their phrases are unrelated', () => {
    const plans = plansWith(itemOf('a', []), itemOf('b', []));
    expect(plans.map(canGrow)).toEqual([false, false]);
  });

  it('puts an item without a phrase in a separate plan', () => {
    const { backup, policy } = itemOf('b', [BEN]);
    const open = { backup: { ...backup, heirs: { unlock: 'quorum', silenceSeconds: 0 } }, policy } as const;
    expect(plansWith(itemOf('a', [BEN]), open).map(({ unlock }) => unlock)).toEqual(['phrase', 'quorum']);
  });

  it('adds no item for a person whose name this device cannot read', () => {
    const partly = itemOf('b', [BEN], { executors: [{ digest: 'b Ben Otto' }, { digest: 'unread' }] });
    expect(plansWith(itemOf('a', [BEN]), partly).map(canGrow)).toEqual([true, false]);
  });
});
