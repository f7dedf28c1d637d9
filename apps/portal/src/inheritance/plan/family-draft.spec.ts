import { describe, expect, it } from '@jest/globals';
import { DEFAULT_INHERITANCE, EMPTY_PLAN, type Plan } from '@wardkeep/protocol/internal';
import { dayOf, startOf } from './days.js';
import { faultOf } from './draft-fault.js';
import { draftOf, executorsIn, signedOf, unreadableExecutors, pendingChanges } from './family-draft.js';

const MONTH = 30 * 86_400;
const SISTER: Plan['executors'][number] = {
  digest: 'sister',
  nonce: 'n',
  identity: { surname: 'Sample', givenNames: 'Eva', dateOfBirth: '1990-01-02' },
  contact: '+41 44 123 45 67',
  mail: null,
  language: 'es',
};
const current = {
  paths: {
    recovery: {},
    inheritance: {
      ...DEFAULT_INHERITANCE,
      approvals: 2,
      executors: [{ digest: 'stranger' }, { digest: 'sister', guardianIndex: 3 }],
      notBefore: startOf('2030-05-01') + 5,
      silenceSeconds: 3 * MONTH,
    },
  },
  plan: { ...EMPTY_PLAN, executors: [SISTER], facts: 'born in Arosa' },
};
const draft = draftOf(current);
const again = { named: [{ digest: 'sister', guardianIndex: 3 }], told: [SISTER] };

describe('when an owner edits the inheritance policy of a backup', () => {
  it('signs the same policy if nothing changed, keeping executors that this device cannot read', () => {
    expect(unreadableExecutors(current)).toEqual([{ digest: 'stranger' }]);
    expect(executorsIn(draft)).toMatchObject([{ identity: SISTER.identity, guardianIndex: 3, mail: null }]);
    expect(signedOf(draft, again, current)).toEqual(current);
    expect(pendingChanges(draft, current, MONTH)).toEqual([]);
  });

  it('reads a date in the local time zone, and replaces line breaks in text', () => {
    const changed = { ...draft, notBefore: '2031-02-28', facts: 'born\nin Arosa' };
    const { paths, plan } = signedOf(changed, again, current);
    expect(dayOf(paths.inheritance?.notBefore ?? 0)).toBe('2031-02-28');
    expect(plan.facts).toBe('born in Arosa');
  });

  it('lists a new executor and a shorter silence or wait as delayed, but not a longer wait', () => {
    const brother = { ...draft.executors[0], digest: null, guardianIndex: null } as (typeof draft.executors)[number];
    const executors = [...draft.executors, brother];
    const changed = { ...draft, executors, silenceSeconds: 0, waitingSeconds: 2 * MONTH };
    expect(pendingChanges(changed, current, MONTH)).toEqual(['silenceSeconds', 'executors']);
    expect(pendingChanges({ ...draft, waitingSeconds: MONTH / 2 }, current, MONTH)).toEqual(['waitingSeconds']);
  });
});

describe('when a plan cannot be signed yet', () => {
  const bounds = {
    federation: { guardians: [{ index: 1 }, { index: 2 }, { index: 3 }], size: { approvalThreshold: 2 } },
    signed: [],
    now: Date.UTC(2026, 11, 1),
  };
  const [sister] = draft.executors;

  it('names the fault in the draft', () => {
    expect(faultOf(draft, bounds)).toBeNull();
    expect(faultOf({ ...draft, together: 2 }, bounds)).toBe('together');
    expect(faultOf({ ...draft, together: 2 }, { ...bounds, unreadableCount: 1 })).toBeNull();
    expect(faultOf({ ...draft, together: 2, executors: [] }, bounds)).toBeNull();
    expect(faultOf(draft, { ...bounds, signed: [{ ...DEFAULT_INHERITANCE, approvals: 3 }] })).toBe('guardians');
    const forMoreGuardians = {
      ...DEFAULT_INHERITANCE,
      approvals: 4,
      executors: [{ digest: 'sister', guardianIndex: 3 }],
    };
    expect(faultOf(draft, { ...bounds, signed: [forMoreGuardians] })).toBeNull();
    expect(faultOf({ ...draft, owner: { ...draft.owner, mail: 'ada@' } }, bounds)).toBe('mail');
    const nameless = { name: ' ', contact: '', mail: '', language: 'en' };
    expect(faultOf({ ...draft, informed: [nameless] }, bounds)).toBe('unnamed');
    const again = { ...sister, guardianIndex: null } as (typeof draft.executors)[number];
    expect(faultOf({ ...draft, executors: [...draft.executors, again] }, bounds)).toBe('twice');
  });
});

it('names nobody if a list of beneficiaries is emptied, but keeps one that admitted anyone', () => {
  const emptied = (inheritance: typeof DEFAULT_INHERITANCE) => {
    const told = { digest: 'ben', identity: { surname: 'Keller', givenNames: 'Ben', dateOfBirth: '1970-01-02' } };
    const plan = { ...EMPTY_PLAN, executors: [{ ...told, nonce: '', contact: '', mail: null, language: 'en' }] };
    const before = { paths: { inheritance }, plan };
    return signedOf({ ...draftOf(before), executors: [] }, { named: [], told: [] }, before).paths.inheritance;
  };
  const nobody = { ...DEFAULT_INHERITANCE, namesNobody: true } as const;
  expect(emptied({ ...DEFAULT_INHERITANCE, executors: [{ digest: 'ben' }] })).toEqual(nobody);
  expect([emptied(nobody), emptied(DEFAULT_INHERITANCE)]).toEqual([nobody, DEFAULT_INHERITANCE]);
});
