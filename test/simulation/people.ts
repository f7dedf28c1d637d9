// The people of a life. Their records extend the oracle's with what only the real system needs: devices, ids and secrets.
import type { Forecast } from './invariants/forecast.js';
import type { ClientContext } from '@wardkeep/client/internal';
import type { SigningKey } from '@wardkeep/crypto/internal';
import type { BackupId, FederationId, Plan, StatementId } from '@wardkeep/protocol/internal';
import {
  type Claim,
  type Ground,
  type Item,
  type Kind,
  MARGIN,
  type OwnerHistory,
  PERIODS,
  type Policy,
  type Version,
} from './oracle/history.js';
import type { Guardian } from './world/guardian.js';

export const OWNERS = 'Ada Ben Cleo Dov Edda Femi Gus Hana Ivo Jun Kai Lena Milo Nora Otis Pia'.split(' ');

/** Owners name the first two as executors, a thief names himself, and nobody ever names the stranger. */
export const EXECUTORS = ['Eva', 'Finn'] as const;
export const THIEF = 'Thief';
export const STRANGER = 'Stranger';
/** Has false papers in the owner's name, and can only guess. */
export const IMPOSTOR = 'Impostor';

/** Has the owner's name and birth date, and true papers. */
export const NAMESAKE = 'Namesake';
/** Enrols a seed of his own under the owner's name. */
export const PLANTER = 'Planter';

/** Each person's own phone number. */
export const numberOf = (name: string): string =>
  `+2547123456${10 + [...OWNERS, THIEF, NAMESAKE, PLANTER].indexOf(name)}`;

/** The name under which a thief hides an item. */
export const ALIAS = 'Zebulon';

export const identityOf = (name: string) => ({ surname: 'Keller', givenNames: name, dateOfBirth: '1980-02-29' });

export const marriedIdentityOf = (name: string) => ({ ...identityOf(name), surname: 'Okafor' });

export const enrolledNameOf = ({ name, surname }: Owner) => ({
  ...identityOf(name),
  ...(surname !== undefined && { surname }),
});

export interface RealVersion extends Version {
  /** Such as "Ada's item 1 version 2". */
  readonly name: string;
  readonly manifestId: StatementId;
  readonly secret: string;
  readonly phrases: Readonly<Record<Kind, string>>;
  readonly item: RealItem;
  readonly wrongGuesses: Record<Kind, number>;
  /** Whether each evaluated rehearsal was right. */
  readonly rehearsals: boolean[];
  /** Guardians that do not hold it intact, and since when. */
  readonly damagedOn: Map<Guardian, number>;
  /** Guardians that were seen to hold it after they should have erased it, and when. */
  readonly overdueOn: Map<Guardian, number>;
  /** Whether all guardians were seen without it. */
  isErased: boolean;
}

export interface Device {
  readonly context: ClientContext;
  /** The oracle's number for the owner keys on it. */
  readonly key: number;
  holder: 'owner' | 'thief' | 'nobody';
  /** When it left her hands. */
  lostAt?: number;
}

/** Somebody else's backup under the owner's name, without a sentence. */
export interface Lookalike {
  readonly name: string;
  readonly by: typeof NAMESAKE | typeof PLANTER;
  readonly number: string;
  /** Whether it names the planter as its heir. */
  readonly hasHeir: boolean;
  readonly backupId: BackupId;
  readonly manifestId: StatementId;
  readonly device: Device;
}

export interface RealClaim extends Claim {
  readonly name: string;
  readonly owner: Owner;
  readonly claimId: StatementId;
  /** The person of whom the claimant has a kit, the number or the guardians' acquaintance, and which of them. Null with papers alone. */
  readonly tie: { readonly to: string; readonly ground: Ground } | null;
  readonly device: Device;
  /** A copy for probes, which go on after the client has erased the key. */
  readonly session: { readonly key: SigningKey; readonly federationId: FederationId };
  /** How many more audits probe it after it has ended. */
  auditsLeft: number;
  /** Where guardians mail the claimant. */
  readonly address: string;
  /** The days on which an audit found an item due on every guardian. */
  readonly dueDays: Set<number>;
  /** The items for which the claimant was seen to be told that it has expired. */
  readonly expiredFor: Set<RealItem>;
  forecast?: Forecast;
}

export interface RealItem extends Item {
  /** Such as "Ada's item 1". */
  readonly name: string;
  readonly owner: Owner;
  readonly versions: RealVersion[];
  backupId: BackupId | null;
  /** Set once she has moved its funds to a new seed. Nobody signs for it afterwards. */
  isEmptied?: true;
  /** The conditions that she has picked during a recovery, until it renews the item. */
  chosen?: Policy;
  /** The statement of each policy that has a plan. */
  readonly policyIds: Map<Policy, StatementId>;
  /** The device with its owner key. */
  device: Device;
  /** A stolen device whose key a recovery has replaced. */
  replacedDevice: Device | null;
}

export interface Owner extends OwnerHistory {
  readonly name: string;
  /** Set once she has moved her items to a new name. */
  surname?: string;
  readonly items: RealItem[];
  readonly claims: RealClaim[];
  readonly lookalikes: Lookalike[];
  /** The device that she used last. */
  device: Device;
  diedAt: number | null;
  /** Whether her papers show another name than her items. */
  isMarried?: boolean;
  /** The latest report of her death, true or not. */
  deathNotice: { readonly id: string; readonly at: number } | null;
  /** Everybody who was ever named, so that a person keeps one digest. */
  executors: Plan['executors'];
  /** When a command last chose this owner. */
  activeAt: number;
}

export const newestOf = (item: RealItem): RealVersion => item.versions.at(-1)!;

export const hasWill = (item: RealItem): boolean => newestOf(item).policy.will !== null;

/** Whether it is neither deleted, renamed by a thief nor lost. */
export const isThere = (item: RealItem): boolean =>
  newestOf(item).isRenamed !== true &&
  !newestOf(item).isLost &&
  !newestOf(item).isErased &&
  item.deletions.every(({ at }) => at < newestOf(item).at);

/** The items that guardians have to show with a claim. */
export const claimedItems = ({ owner, kind, openedAt }: RealClaim): RealItem[] =>
  owner.items.filter(
    (item) =>
      isThere(item) && (kind === 'recovery' ? item.form !== 'will' : hasWill(item) && !barsExecutors(item, openedAt)),
  );

/** Admitting executors to a backup without a plan is a loosening, so her refusal binds a claim that opens within its delay (promise 1). */
const barsExecutors = ({ form, policies }: RealItem, openedAt: number): boolean =>
  form === 'unplanned' &&
  policies.some(
    ({ will }, at) =>
      will === null && (policies[at + 1]?.at ?? Infinity) + PERIODS.inheritance.loosening + MARGIN > openedAt,
  );

/** How all addresses of an item begin, such as "ada.1.". */
export const mailPrefixOf = ({ name }: RealItem): string => `${name.toLowerCase().replace("'s item ", '.')}.`;

/** The address of an item's first executor. */
export const heirsAddressOf = (item: RealItem): string => `heir.${mailPrefixOf(item)}first@example.org`;

/** Of each item, the version whose phrase a claimant knows or guesses at. */
export const targetsOf = ({ owner, claimant }: RealClaim): RealVersion[] =>
  owner.items.flatMap(
    ({ versions }) => versions.findLast((each) => claimant === THIEF || claimant === IMPOSTOR || !each.isByThief) ?? [],
  );

export const needsWords = ({ kind }: RealClaim, { item, isByName }: RealVersion): boolean =>
  isByName !== true && (kind === 'recovery' || item.form !== 'no-phrase');

/** A backup without a sentence holds no phrase for heirs. */
export const mayLackSentence = ({ form }: Pick<RealItem, 'form'>): boolean =>
  form === 'unplanned' || form === 'no-phrase';

/** Whether the claimant's ground leads to somebody else's backup: it is that of the claim's real subject, or has the stated number. */
export const fits = ({ tie }: RealClaim, { by, number }: Lookalike): boolean =>
  tie !== null && (tie.ground === 'contact' ? number === numberOf(tie.to) : by === tie.to);
