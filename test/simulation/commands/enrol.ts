import fc from 'fast-check';
import { type Owner, OWNERS } from '../people.js';
import { command } from './command.js';
import { enrolVersion, TERMS } from './owner-key.js';

/** A new owner enrols, with or without a will. */
export const enrol = command({
  name: 'enrol',
  weight: 1,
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
      key: { key: 1, at: Date.now() },
      versions: [],
      policies: [],
      deletions: [],
      checkIns: [],
      bounces: [],
      claims: [],
      backupId: null,
      device: life.federation.site.network.device(),
      holder: 'owner',
      replacedDevice: null,
      diedAt: null,
      executors: [],
      activeAt: Date.now(),
    };
    await enrolVersion(life, owner, terms, withWill);
    life.owners.push(owner);
  },
});
