// Who really did what, and what guardians were told. Nothing here is read from the product's state.
import { type Claim, DAY, type Heir, HER_NAMES, type Name, type Person, type Version } from './world.js';

const DELETION_MS = 30 * DAY;

/** A change that guardians accepted. */
export interface Act {
  readonly at: number;
  readonly item: string;
  readonly by: Person;
  readonly key: string;
  readonly version?: Version;
  /** In a recovery, the version that it opened. */
  readonly opened?: Version;
  /** Present if it set conditions. */
  readonly heir?: Heir | null;
  /** Set if a device signed the conditions without asking its user. */
  readonly isUnasked?: boolean;
  /** The heirs whom she wanted, if her app has added one to a list that was not hers. */
  readonly meant?: Heir;
  readonly isDeletion?: boolean;
}

/** Guardians were told that a key has been in the wrong hands. */
export interface Report {
  readonly claim: Claim;
  readonly key: string;
  readonly at: number;
  since: number;
  isRevoked: boolean;
}

/** A veto that guardians accepted, and the items that its key held then. */
interface Veto extends Pick<Act, 'at' | 'key'> {
  readonly claim: Claim;
  readonly items: readonly string[];
}

export class Truth {
  readonly acts: Act[] = [];
  readonly reports: Report[] = [];
  /** The reports, and the overrides of keys that the thief has installed himself. */
  readonly permissions: Report[] = [];
  readonly vetoes: Veto[] = [];
  /** By item, the key that holds it. */
  readonly holders = new Map<string, string>();
  /** By key, since when the thief has it. */
  readonly stolenAt = new Map<string, number>();
  /** By key that the thief has installed with a recovery, the stolen key that made this possible. */
  readonly thiefsKeys = new Map<string, string>();
  readonly openedAt = new Map<Claim, number>();
  diedAt: number | null = null;
  /** By claim, the person whom it is really about. An impostor's claim is about nobody. */
  readonly subjects = new Map<Claim, Person>();
  /** Set once she has no kit, and no guardian knows her. */
  hasOnlyHerNumber = false;
  /** The items whose funds she has moved to a new seed. They are worth nothing. */
  readonly emptied = new Set<string>();
  /** Claims for which guardians signed too early a date although they were warned, within the date of a report. */
  readonly favoured = new Set<Claim>();

  actsOn = (item: string): Act[] => this.acts.filter((act) => act.item === item);
  versionsOf = (item: string): Version[] => this.actsOn(item).flatMap(({ version }) => version ?? []);

  get enrolledByHer(): string[] {
    return [...this.holders.keys()].filter((item) => this.versionsOf(item)[0]!.by === 'Ada' && !this.emptied.has(item));
  }

  get versionsByName(): Version[] {
    return this.acts.flatMap(({ version }) => (version?.isByName === true ? version : []));
  }

  /** When she lost the first phone whose key still holds one of her items; null if there is none. */
  get lostAt(): number | null {
    const times = this.enrolledByHer.flatMap((item) => this.stolenAt.get(this.originOf(this.holders.get(item)!)) ?? []);
    return times.length === 0 ? null : Math.min(...times);
  }

  /** Those that she has not deleted. */
  get herItems(): string[] {
    return this.enrolledByHer.filter((item) => !this.actsOn(item).findLast(({ by }) => by === 'Ada')!.isDeletion);
  }

  lastVersion = (item: string): Version => this.versionsOf(item).findLast(({ by }) => by === 'Ada')!;

  /** Her last version, and those that it has updated unattended. They all hold the same seed and federations. */
  withLastSeed(item: string): Version[] {
    const own = this.versionsOf(item).filter(({ by }) => by === 'Ada');
    return own.slice(own.findLastIndex(({ isUnattended }) => isUnattended !== true));
  }

  lastChoice = (item: string): Heir | null => {
    const { meant, heir } = this.actsOn(item).findLast((act) => isHerChoice(act) || act.meant !== undefined)!;
    return meant ?? heir!;
  };

  /** Whether she had deleted an item at least 30 days before a time. Until then, a deletion does not shut heirs out. */
  isDeletedBy(item: string, time: number): boolean {
    const own = this.actsOn(item).filter(({ by }) => by === 'Ada');
    return own.at(-1)!.isDeletion === true && own.at(-1)!.at + DELETION_MS <= time;
  }

  /** Whether nothing has happened under her own names that could be a reason to refuse her. */
  get isUndisturbed(): boolean {
    return this.stolenAt.size === 0 && this.reportsUnder().length === 0;
  }

  /** A key that the thief has installed himself is the stolen one in another form. */
  originOf = (key: string): string => this.thiefsKeys.get(key) ?? key;

  /** The reports that stand under any of some names. */
  reportsUnder(names: readonly Name[] = HER_NAMES): Report[] {
    return this.reports.filter(
      ({ isRevoked, claim }) => !isRevoked && claim.names.some((name) => names.includes(name)),
    );
  }

  /** The standing permissions of a claim, and of those that the same heir has continued with it. */
  permissionsFor(claim: Claim): Report[] {
    const inherited = claim.continues?.claimant === claim.claimant ? this.permissionsFor(claim.continues) : [];
    return [...this.permissions.filter((each) => each.claim === claim && !each.isRevoked), ...inherited];
  }

  reportsCovering = (act: Act, names?: readonly Name[]): Report[] =>
    this.reportsUnder(names).filter(({ key, since }) => key === act.key && since < act.at);

  /** The thief's changes that she has not undone: a backup's conditions by her choice, the others by a version of hers. */
  openThefts(item: string): Act[] {
    const acts = this.actsOn(item);
    return acts.filter((act, at) => {
      const later = acts.slice(at + 1).filter(({ by }) => by === 'Ada');
      const hasConditions = act.heir !== undefined && !later.some(isHerChoice);
      const needsRenewal = isDestructive(act) || acts[0]!.version!.isWill;
      return act.by === 'Thief' && (hasConditions || (needsRenewal && !later.some(({ version }) => version)));
    });
  }

  /** The latest date that covers all of the thief's open changes with a key; null if he made none. */
  firstOpenTheft(key: string): number | null {
    const acts = this.herItems.flatMap((item) => this.openThefts(item)).filter((act) => act.key === key);
    return acts.length === 0 ? null : Math.min(...acts.map(({ at }) => at));
  }

  /** The thief's open changes from her lifetime that no report under these names covers. */
  unknownThefts(item: string, names?: readonly Name[]): Act[] {
    return this.openThefts(item).filter(
      (act) => act.at < (this.diedAt ?? Infinity) && this.reportsCovering(act, names).length === 0,
    );
  }

  /** Who last renewed or deleted an item. */
  closerOf = (item: string): Person => this.actsOn(item).findLast(isDestructive)!.by;

  /** Whether her own device has signed the thief's conditions again, and she has chosen none since. */
  hasCarriedTheft(item: string): boolean {
    const own = this.actsOn(item).findLast(({ by, heir }) => by === 'Ada' && heir !== undefined)!;
    return own.heir !== this.lastChoice(item);
  }

  /** Whether she has added an heir to the thief's conditions before she reported him, and has chosen none since. */
  hasBuiltOnTheft(item: string): boolean {
    const last = this.actsOn(item).findLast((act) => isHerChoice(act) || act.meant !== undefined)!;
    return last.meant !== undefined && this.openThefts(item).some((act) => this.reportsCovering(act).length > 0);
  }

  /** Whether the report under an item's own name has too late a date, so that her device has kept his conditions unasked. */
  isCarriedAfterLateDate(item: string): boolean {
    const hers = this.reportsUnder([this.lastVersion(item).name]).filter(({ claim }) => claim.diedAt === undefined);
    const isMissed = (act: Act): boolean => !this.reportsCovering(act).some((report) => hers.includes(report));
    return this.hasCarriedTheft(item) && hers.length > 0 && this.openThefts(item).some(isMissed);
  }

  /**
   * Whether no date can separate her last changes of an item from the thief's, because both used one key before the report.
   * An enrolment keeps its own conditions, so it counts only once her recovery has repeated it.
   * If her recovery repeats such a choice before the report, guardians see the same as when it confirms his.
   */
  isEntangled(item: string): boolean {
    const acts = this.actsOn(item);
    const saved = acts.find(({ version }) => version === this.lastVersion(item))!;
    const isMixed = (act: Act, lastSignedAt = act.at): boolean =>
      (act !== acts[0] || acts.some(({ by, key }) => by === 'Ada' && key !== act.key)) &&
      act.at > (this.firstOpenTheft(act.key) ?? Infinity) &&
      this.reportsCovering(act).length > 0 &&
      this.reportsCovering(act, [saved.version!.name]).every(({ at }) => at > lastSignedAt);
    const last = acts.findLast(isHerChoice)!;
    const isRepeated = (act: Act): boolean => (isHerChoice(act) ? act.heir : act.meant) === last.heir;
    return isMixed(saved) || acts.some((act) => isRepeated(act) && isMixed(act, last.at));
  }
}

const isHerChoice = ({ by, heir, isUnasked }: Act): boolean => by === 'Ada' && heir !== undefined && isUnasked !== true;
const isDestructive = ({ version, isDeletion }: Act): boolean => version !== undefined || isDeletion === true;
