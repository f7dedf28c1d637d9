// What people can do to a federation, and what they can see of it. `rules` and `nodes` each implement this.

export const HOUR = 3_600_000;
export const DAY = 24 * HOUR;

/**
 * Ada is the owner. Ben is her former husband, Cara her heir, Gina her granddaughter and Hugo her husband. The thief is a relative.
 * The namesake has her present name and birth date, and the notary is the namesake's heir.
 */
export type Person = 'Ada' | 'Ben' | 'Cara' | 'Dina' | 'Gina' | 'Hugo' | 'Namesake' | 'Notary' | 'Stranger' | 'Thief';
/** From the start of a history to the day of a postponed heir. No history lasts that long. */
export const POSTPONEMENT = 9 * 365 * DAY;

const LATER = ', years later';
/** Whom conditions serve: any of some people, in alphabetical order, and perhaps only from a distant day. */
export type Heir = `${Person}${'' | ` or ${string}`}${'' | typeof LATER}`;
interface Terms {
  readonly people: readonly Person[];
  readonly isPostponed: boolean;
}
export const termsOf = (heir: Heir): Terms => ({
  people: heir.replace(LATER, '').split(' or ') as Person[],
  isPostponed: heir.endsWith(LATER),
});
export const heirWith = ({ people, isPostponed }: Terms): Heir =>
  `${people.toSorted().join(' or ')}${isPostponed ? LATER : ''}` as Heir;
export const peopleOf = (heir: Heir | null): readonly Person[] => (heir === null ? [] : termsOf(heir).people);
/** Those who may inherit during a history. */
export const dueOf = (heir: Heir | null): readonly Person[] => (heir?.endsWith(LATER) ? [] : peopleOf(heir));
export const withPerson = (heir: Heir, person: Person): Heir =>
  heirWith({ ...termsOf(heir), people: [...new Set([...peopleOf(heir), person])] });

/** The names under which items are filed. The first two are Ada's. */
export type Name = 'present' | 'former' | 'Hugo' | 'Stranger' | 'Alias';
export const HER_NAMES: readonly Name[] = ['present', 'former'];

/** Ada's recoveries wait this long. Everybody else chooses no wait. */
export const HER_DELAY_DAYS = 3;

/** A device has one owner key. The key that a recovery installs, and its device, have the name of the claim. */
export interface Signer {
  readonly person: Person;
  readonly device: string;
  readonly key: string;
}

export interface Version {
  /** Such as "wallet 2". */
  readonly id: string;
  readonly item: string;
  readonly name: Name;
  /** The person whose secret it holds. Only that person knows its words, but every heir knows the heirs' phrase. */
  readonly by: Person;
  readonly isWill: boolean;
  /** Set if it has no sentence, so that nobody needs any words. */
  readonly isByName?: boolean;
  /** Whose phone number it is saved with. By default its maker's. */
  readonly number?: Person;
  /** Set if her wallet saved it by itself. */
  readonly isUnattended?: boolean;
}

/** What guardians record besides papers: the items that they know as a member's, or the person whose number was stated. */
export type Match = (
  | { readonly ground: 'member'; readonly items: readonly string[] }
  | { readonly ground: 'contact'; readonly number: Person }
) & {
  readonly lostAt: number | null;
};

/**
 * Her apps edit the stored conditions, and keep whatever a change does not mention. The thief's program writes whole ones.
 * A null heir shuts all heirs out. With `unchanged`, the device keeps the conditions without showing them.
 */
export type Change =
  | { readonly kind: 'version'; readonly version: Version; readonly heir: Heir | null | 'unchanged' }
  | { readonly kind: 'conditions'; readonly heir: Heir }
  | { readonly kind: 'addition'; readonly person: Person }
  | { readonly kind: 'deletion' | 'check-in' };

export interface Claim {
  readonly id: string;
  readonly claimant: Person;
  readonly names: readonly Name[];
  /** The time of death on the certificate; absent in a recovery. */
  readonly diedAt?: number;
  readonly continues?: Claim;
}

export type Ending = 'rejected' | 'given up' | 'withdrawn';

/** A task about an owner key. `adopt` proposes the date of another claim's report, and the others ask a question. */
export type Task =
  | { readonly kind: 'adopt'; readonly key: string; readonly since: number }
  | { readonly kind: 'dispute' | 'late-change' | 'unused-report' | 'other-name'; readonly key: string };

/** What a guardian sees before signing a date. */
export interface Form {
  readonly asksForFormerNames: boolean;
  /** By item, what the date does to its heirs. */
  readonly effects: ReadonlyMap<string, Effect>;
}

export interface Effect {
  readonly removed: readonly Person[];
  readonly restored: readonly Person[];
  readonly undoesDeletion: boolean;
}

/** The heir whom a device has signed, and whether its user was asked. */
export interface Signed {
  readonly heir: Heir | null;
  readonly wasAsked: boolean;
}

export interface Recovery {
  readonly version: Version;
  /** The heir whom she picks if she is asked. */
  readonly heir: Heir | null;
  /** The version that renews it; null to only take it over. */
  readonly renewal: Version | null;
}

type Result<T = void> = T | Promise<T>;

/** Each action of guardians is that of a quorum. */
export interface World {
  readonly now: number;
  wait(ms: number): Result;

  /** Saves a key file on one device and opens it on another. */
  copyDevice(from: string, to: string): Result;
  /** @returns null if the device or the guardians refuse */
  sign(signer: Signer, item: string, change: Change): Result<Pick<Signed, 'heir'> | null>;
  /** Answers the device's question about the conditions of a recovered item. @returns false if it has none */
  choose(signer: Signer, item: string, heir: Heir | null): Result<boolean>;
  /** @returns false if the device or the guardians refuse */
  veto(signer: Signer, item: string, claim: Claim): Result<boolean>;

  /** Opens a claim, which guardians approve. */
  open(claim: Claim, match: Match | null): Result;
  /** Guardians match the backups without a sentence that have appeared since. */
  matchBackups(claim: Claim, match: Match): Result;
  /** Guardians match the wills of a recovery, or the items of an heirs' claim. */
  match(claim: Claim, except: readonly string[]): Result;
  end(claim: Claim, how: Ending): Result;
  isLive(claim: Claim): Result<boolean>;
  /** @returns null if the version does not open, and otherwise the conditions that the new key has signed */
  recover(claim: Claim, recovery: Recovery): Result<Signed | null>;
  /** The ids of the versions without a sentence whose seeds the claimant's app would adopt. */
  trusted(claim: Claim): Result<readonly string[]>;
  /** Opens a doubted version with every default. Its item gets the claim's key, and no conditions are signed. */
  openDoubted(claim: Claim, version: Version): Result;
  /** Recovers a version, but installs another device's public key. */
  handOver(claim: Claim, version: Version, key: string): Result;
  /**
   * The claimant opens her app, which takes over the wills that are due. It asks before it restores a deleted one.
   * @returns all wills that it has taken over
   */
  takeWills(claim: Claim, wanted: readonly string[]): Result<readonly string[]>;

  tasks(claim: Claim): Result<readonly Task[]>;
  /** Whether the case shows that an item is vetoed or disputed. */
  isStopped(claim: Claim): Result<boolean>;
  form(claim: Claim, key: string, since: number): Result<Form>;
  /** Overrides a key on every item for which the case offers that. @returns false if nodes refuse for all */
  override(claim: Claim, key: string, since: number): Result<boolean>;
  /** Revokes a claim's override, or moves its date later. */
  revoke(claim: Claim, key: string, since?: number): Result;
  /** The approvers replace the day of death that they gave by the one that the claim has now. */
  correctDeath(claim: Claim): Result;

  /** Guardians meet a person with some names, and sign to erase an item's closed versions. @returns false if nodes refuse */
  erase(item: string, names: readonly Name[]): Result<boolean>;

  replaceGuardians(): Result;
  /** One guardian restores the share file that it saved last. */
  restoreGuardian(): Result;
  /** For each guardian, the ids of the versions that it would release to a claim now. */
  releasable(claim: Claim): Result<readonly (readonly string[])[]>;
  holds(version: Version): Result<boolean>;
}
