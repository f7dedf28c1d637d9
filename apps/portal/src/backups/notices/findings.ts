/** Turns a check-up into the findings that an owner must act on. */
import type { DeviceOverview, FederationView } from '@wardkeep/client/browser';
import { type CheckUpResult, isBlocked, liveClaims, recoveredElsewhere } from '@wardkeep/client/internal';
import { type Item, itemOf, type Trouble } from '../list/item-state.js';
import { gravestFirst } from './rank.js';

/** One federation's check-up. */
export interface Checked {
  readonly federation: FederationView;
  /** The last result, if any. */
  readonly found: CheckUpResult | undefined;
  /** Why the latest attempt failed, which leaves newer claims unknown. Null if it did not. */
  readonly error: Error | null;
}

export interface Finding {
  readonly kind: Trouble | 'recovery' | 'inheritance' | 'overridden' | 'death' | 'unchecked';
  /** This device's items that are in this trouble. */
  readonly items: readonly Item[];
}

type Device = Pick<DeviceOverview, 'claims' | 'backups'>;

export function itemsOf({ federation, found }: Pick<Checked, 'federation' | 'found'>, device: Device): Item[] {
  const recovered = recoveredElsewhere(found?.claims ?? [], device, federation.size);
  return device.backups
    .filter(({ federationId }) => federationId === federation.federationId)
    .map((backup) => itemOf(backup, found, recovered));
}

/** The name of a finding's texts. Guardians do not say whether an item that this device lacks went to an heir or to a recovery. */
export const wordingOf = ({ kind, items }: Finding): Finding['kind'] | 'released' =>
  kind === 'opened' && items.length === 0 ? 'released' : kind;

/** Each kind once, gravest first. */
export function findingsOf(checked: Checked, device: Device): Finding[] {
  const { federation, found, error } = checked;
  const items = itemsOf(checked, device);
  const kinds = new Set<Finding['kind']>(items.flatMap(({ troubles }) => troubles));
  if (error !== null || found?.isHeard === false) kinds.add('unchecked');
  if (found !== undefined) {
    for (const { kind, isOwn } of liveClaims(found.claims, device.claims, federation.size)) if (!isOwn) kinds.add(kind);
    if (found.otherReleases !== undefined) kinds.add('opened');
    if (isBlocked(found, device)) kinds.add('overridden');
    if (found.deaths.some(({ isAnswered }) => !isAnswered)) kinds.add('death');
  }
  return gravestFirst(
    [...kinds].map((kind) => ({ kind, items: items.filter(({ troubles }) => troubles.some((each) => each === kind)) })),
  );
}
