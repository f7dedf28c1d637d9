/** Turns a check-up into the findings that an owner must act on. */
import type { DeviceOverview, FederationView } from '@wardkeep/client/browser';
import { type CheckUpResult, isBlocked, liveClaims } from '@wardkeep/client/internal';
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
  readonly kind:
    | Trouble
    | 'recovery'
    | 'inheritance'
    | 'overridden'
    | 'death'
    | 'unchecked'
    | 'vetoPending'
    | 'mayBeOpened';
  /** This device's items that are in this trouble. */
  readonly items: readonly Item[];
}

type Device = Pick<DeviceOverview, 'claims' | 'backups' | 'exposures' | 'pendingActs'>;

/** The items that a recovery has opened, or anyone if this device lacks them. She has not answered for these. */
export const openedIn = ({ federationId }: FederationView, { exposures }: Device) =>
  exposures.filter((each) => each.federationId === federationId && each.kind !== 'inheritance');

export function itemsOf({ federation, found }: Pick<Checked, 'federation' | 'found'>, device: Device): Item[] {
  const recovered = openedIn(federation, device).map(({ backupId }) => backupId);
  return device.backups
    .filter(({ federationId }) => federationId === federation.federationId)
    .map((backup) => itemOf(backup, found, recovered, device.pendingActs));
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
  if (openedIn(federation, device).some(({ kind }) => kind === null)) kinds.add('opened');
  const live = liveClaims(found?.claims ?? [], device.claims, federation.size);
  for (const { kind, isOwn } of live) if (!isOwn) kinds.add(kind);
  // The alarm of a live claim says so itself.
  const pending = device.pendingActs.filter(
    ({ type, claimId }) => type === 'veto' && live.every((each) => each.claimId !== claimId),
  );
  if (pending.some(({ federationId }) => federationId === federation.federationId)) kinds.add('vetoPending');
  if (found !== undefined) {
    if (found.mayBeOpened === true) kinds.add('mayBeOpened');
    if (isBlocked(found, device)) kinds.add('overridden');
    if (found.deaths.some(({ isAnswered }) => !isAnswered)) kinds.add('death');
  }
  return gravestFirst(
    [...kinds].map((kind) => ({ kind, items: items.filter(({ troubles }) => troubles.some((each) => each === kind)) })),
  );
}
