/** An item in the guardians' list of an owner's items. */
import type { BackupId, FederationId, IdentityInput } from '@wardkeep/protocol/internal';
import { isAmong } from '../owner/life-events/same-person.js';

/** Whether this device can change an item, and if not, why. Later releases may add values. */
export type OwnItemStatus =
  /** This device has the item, and can change it. */
  | 'held'
  /** Her key committed the item under her name on another device. `adoptItems` adds it to this one. */
  | 'offered'
  /** Its enrolment or renewal must be finished or dropped, on the device that began it. Guardians list a dropped enrolment for up to 30 days. */
  | 'unfinished'
  /** Guardians have overridden the key under this name. They must revoke that, or she must recover the item. */
  | 'reported'
  /** Another key has taken the item over, or made it and handed it to hers. */
  | 'other-key'
  /** No item on this device has its name. It may be a spouse's. */
  | 'other-name'
  /** Too few guardians respond, agree, or run a release that lists items. */
  | 'unconfirmed';

/** An entry in the result of `fetchOwnItems`. */
export interface OwnItem {
  readonly federationId: FederationId;
  readonly backupId: BackupId;
  readonly status: OwnItemStatus;
  /** Whether this device stores the item or its unfinished enrolment. */
  readonly isOnDevice: boolean;
  /** Empty for an item from another device, because labels are encrypted with the secrets. */
  readonly label: string;
  /** The name that it is under; null if this device cannot tell. */
  readonly identity: IdentityInput | null;
  /** The date that its maker signed into the version, in milliseconds since 1970. */
  readonly madeAt: number;
  /** True if only heirs can open it. */
  readonly isWill: boolean;
  /** True if it has an inheritance path, even one that names nobody. */
  readonly hasHeirs: boolean;
  /** The people whom it or its unfinished renewal names; null if they are unknown. */
  readonly beneficiaries: readonly IdentityInput[] | null;
  /** The address for warnings; null if it has none, or it is unknown. */
  readonly mail: string | null;
}

/** False only if the item is known not to name this person. */
export const mayName = ({ beneficiaries }: OwnItem, person: IdentityInput, now: number): boolean =>
  !beneficiaries || isAmong(beneficiaries, person, now);
