import * as fc from 'fast-check';
import type { Life } from '../life.js';
import type { Form } from '../oracle/history.js';
import { mayLackSentence, type Owner, OWNERS, type RealItem } from '../people.js';
import { command } from './command.js';
import { activeItems, enrolVersion, TERMS, type Terms } from './owner-key.js';

/** Bounds the cost of an audit, which probes every item. */
const MAX_ITEMS = 3;

export interface NewItem {
  readonly terms: Terms;
  readonly withWill: boolean;
  readonly form?: Form;
  /** It counts only for a form that needs no sentence. */
  readonly isByName?: boolean;
}

const ITEM: fc.Arbitrary<NewItem> = fc.record({
  terms: TERMS,
  withWill: fc.constantFrom(true, true, true, false),
  form: fc.constantFrom<Form>(
    'usual',
    'usual',
    'usual',
    'usual',
    'no-phrase',
    'no-phrase',
    'will',
    'unplanned',
    'unplanned',
  ),
  isByName: fc.constantFrom(true, true, false),
});

const canEnrol = ({ federation }: Life, { terms }: NewItem): boolean =>
  terms.withoutSpare === true ? federation.up.length >= federation.size.q : federation.canEnrol;

export function newOwner(life: Life, name: string): Owner {
  return {
    name,
    items: [],
    claims: [],
    lookalikes: [],
    checkIns: [],
    contacts: [],
    fullMailbox: [],
    plantings: [],
    device: life.newDevice(),
    diedAt: null,
    deathNotice: null,
    executors: [],
    activeAt: Date.now(),
  };
}

/** A new owner enrols, with or without a will. */
export const enrol = command({
  name: 'enrol',
  weight: 2,
  args: ITEM,
  targets: (life, args) =>
    canEnrol(life, args)
      ? OWNERS.slice(life.owners.length)
          .slice(0, 1)
          .map((name) => ({ name }))
      : [],
  async run(life, { name }, args) {
    const owner = newOwner(life, name);
    await enrolItem(life, owner, args);
    life.owners.push(owner);
  },
});

/** An owner protects another secret, on the device that she used last. */
export const addItem = command({
  name: 'add-item',
  weight: 10,
  args: enrol.args,
  targets: (life, args) =>
    life.recentOwners.filter(
      ({ items, device }) =>
        canEnrol(life, args) &&
        items.length < MAX_ITEMS &&
        device.holder === 'owner' &&
        activeItems(life).some((item) => item.device === device),
    ),
  run: enrolItem,
});

/** She enrols on a second device. Its key is unrelated to the first, until a recovery takes over items of both. */
export const addDevice = command({
  ...addItem,
  name: 'add-device',
  weight: 2,
  async run(life, owner, args) {
    const { device } = owner;
    owner.device = life.newDevice();
    await enrolItem(life, owner, args);
    owner.device = device;
  },
});

export function newItem(owner: Owner, form: Form): RealItem {
  return {
    ...{ name: `${owner.name}'s item ${owner.items.length + 1}`, owner, form, device: owner.device },
    ...{ versions: [], policies: [], deletions: [], takeOvers: [], backupId: null, replacedDevice: null },
    policyIds: new Map(),
  };
}

export async function enrolItem(
  life: Life,
  owner: Owner,
  { terms, withWill, form = 'usual', isByName = false }: NewItem,
): Promise<void> {
  const item = newItem(owner, form);
  await enrolVersion(life, item, { ...terms, isByName: isByName && mayLackSentence(item) }, withWill);
  owner.items.push(item);
}
