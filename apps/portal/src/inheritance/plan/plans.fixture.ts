/** Items and people for the specs of plans. */
import type { NamedExecutors } from '@wardkeep/client/internal';
import type { BackupOverview, BrowserClient, FederationView } from '@wardkeep/client/browser';
import {
  DEFAULT_INHERITANCE,
  EMPTY_PLAN,
  type IdentityInput,
  type InheritancePolicy,
} from '@wardkeep/protocol/internal';
import { type InheritancePlan, type OwnerNames, type PlanItem, plansOf } from './plans.js';

export const NOW = Date.UTC(2026, 0, 1);
export const BEN = { surname: 'Sample', givenNames: 'Ben Otto', dateOfBirth: '1990-01-02' };
export const EVA = { surname: 'Sample', givenNames: 'Eva', dateOfBirth: '1992-03-04' };
export const FEDERATION = {
  federationId: 'valley',
  guardians: [{ index: 1 }],
  policies: {},
} as unknown as FederationView;

const told = (identity: IdentityInput, digest: string) => ({ ...EMPTY_PLAN.owner, digest, nonce: '', identity });

/** Each item has its own digests and warning address. */
export function itemOf(id: string, people: readonly IdentityInput[], asked: Partial<InheritancePolicy> = {}): PlanItem {
  const executors = people.map((identity) => told(identity, `${id} ${identity.givenNames}`));
  const backup = { backupId: id, label: id, federationId: 'valley', committedAt: 0, heirs: { unlock: 'phrase' } };
  const inheritance = { ...DEFAULT_INHERITANCE, executors: executors.map(({ digest }) => ({ digest })), ...asked };
  const plan = { ...EMPTY_PLAN, owner: { ...EMPTY_PLAN.owner, mail: `${id}@example.org` }, executors };
  return { backup: backup as BackupOverview, policy: { number: 1, issuedAt: 0, paths: { inheritance }, plan } };
}

export const ANNA = { surname: 'Sample', givenNames: 'Anna', dateOfBirth: '1960-05-06' };
export const TOM = { ...ANNA, givenNames: 'Tom' };
export const ownedBy = (names: OwnerNames, item: PlanItem): PlanItem => ({
  ...item,
  backup: { ...item.backup, ...names },
});

export const plansWith = (...items: readonly PlanItem[]): readonly InheritancePlan[] =>
  plansOf(items, [FEDERATION], NOW);

/** Keeps the digests of `before`, as the client does. */
export const nameExecutors: BrowserClient['nameExecutors'] = (people, options): Promise<NamedExecutors> => {
  const all = people.map(({ identity }) => {
    const known = options?.before?.executors.find((each) => each.identity.givenNames === identity.givenNames);
    return told(identity, known?.digest ?? `new ${identity.givenNames}`);
  });
  return Promise.resolve({ named: all.map(({ digest }) => ({ digest })), told: all });
};
