import fc from 'fast-check';
import type { Life } from '../life.js';
import { type Owner, OWNERS, type RealItem } from '../people.js';
import { command } from './command.js';
import { activeItems, enrolVersion, TERMS, type Terms } from './owner-key.js';

/** Bounds the cost of an audit, which probes every item. */
const MAX_ITEMS = 3;

/** A new owner enrols, with or without a will. */
export const enrol = command({
  name: 'enrol',
  weight: 2,
  args: fc.record({ terms: TERMS, withWill: fc.constantFrom(true, true, false) }),
  targets: (life) =>
    life.federation.canEnrol
      ? OWNERS.slice(life.owners.length)
          .slice(0, 1)
          .map((name) => ({ name }))
      : [],
  async run(life, { name }, { terms, withWill }) {
    const owner: Owner = {
      name,
      items: [],
      claims: [],
      checkIns: [],
      contacts: [],
      fullMailbox: [],
      device: life.newDevice(),
      diedAt: null,
      deathNotice: null,
      executors: [],
      activeAt: Date.now(),
    };
    await enrolItem(life, owner, terms, withWill);
    life.owners.push(owner);
  },
});

/** An owner protects another secret, on the device that she used last. */
export const addItem = command({
  name: 'add-item',
  weight: 10,
  args: enrol.args,
  targets: (life) =>
    life.recentOwners.filter(
      ({ items, device }) =>
        life.federation.canEnrol &&
        items.length < MAX_ITEMS &&
        device.holder === 'owner' &&
        activeItems(life).some((item) => item.device === device),
    ),
  run: (life, owner, { terms, withWill }) => enrolItem(life, owner, terms, withWill),
});

async function enrolItem(life: Life, owner: Owner, terms: Terms, withWill: boolean): Promise<void> {
  const item: RealItem = {
    ...{ name: `${owner.name}'s item ${owner.items.length + 1}`, owner, device: owner.device },
    ...{ versions: [], policies: [], deletions: [], takeOvers: [], backupId: null, replacedDevice: null },
  };
  await enrolVersion(life, item, terms, withWill);
  owner.items.push(item);
}
