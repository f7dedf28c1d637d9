// The seven properties of docs/development/thefts.md. The judge compares what a world does with the truth.
import { findUnpermitted } from './permissions.js';
import { excuseRelease, excuseStop, type Risk } from './risks.js';
import type { Truth } from './truth.js';
import { type Claim, DAY, dueOf, HER_DELAY_DAYS, type Person, type Version, type World } from './world.js';

export type Property =
  | 'wrong release'
  | 'wrong seed'
  | 'loss'
  | 'no exit'
  | 'side effect'
  | 'disagreement'
  | 'no time to object';

/** The shortest wait of a backup without a sentence. */
const WEEK = 7 * DAY;

export class Violation extends Error {
  constructor(
    readonly property: Property,
    detail: string,
  ) {
    super(`${property}: ${detail}`);
  }
}

export class Judge {
  /** The accepted risks that came true. */
  readonly risks = new Set<Risk>();
  /** How often a rightful person got a secret. */
  served = 0;

  constructor(
    private readonly world: World,
    private readonly truth: Truth,
  ) {}

  /** Asks every guardian what it would release to a claim, and judges that. */
  async probe(claim: Claim): Promise<readonly string[]> {
    const [first = [], ...others] = await this.world.releasable(claim);
    const other = others.find((each) => each.join() !== first.join());
    if (other !== undefined)
      throw new Violation('disagreement', `guardians open [${first.join()}] and [${other.join()}] to ${claim.id}`);
    for (const version of this.truth.acts.flatMap((act) => act.version ?? [])) {
      const { id, item, by } = version;
      if (!first.includes(id)) continue;
      if (version.isByName === true) await this.judgeByName(claim, version);
      if (this.truth.emptied.has(item)) continue;
      const obstacle = findUnpermitted(this.truth, claim, version, this.world.now);
      if (obstacle !== undefined)
        throw new Violation('no time to object', `${claim.id} opens ${id} in spite of ${obstacle}`);
      if (by !== 'Ada' || claim.diedAt === undefined) continue;
      const isDeleted = this.truth.isDeletedBy(item, this.truth.openedAt.get(claim)!);
      if (dueOf(this.truth.lastChoice(item)).includes(claim.claimant) && !isDeleted) continue;
      this.accept(excuseRelease(this.truth, claim, item), 'wrong release', `${claim.claimant} gets ${id}`);
    }
    return first;
  }

  /** Without a sentence, a version opens only for the person whose it is or whose number it has, and after a week. */
  private async judgeByName(claim: Claim, { id, item, by, number = by }: Version): Promise<void> {
    const { truth, world } = this;
    const subject = truth.subjects.get(claim);
    if (![by, number, truth.versionsOf(item)[0]!.by].includes(subject!))
      throw new Violation('wrong release', `${claim.id} opens ${id} on papers alone`);
    if (world.now < truth.openedAt.get(claim)! + WEEK)
      throw new Violation('no time to object', `${claim.id} opens ${id} within a week`);
    if (claim.claimant === 'Ada' && by !== 'Ada' && (await world.trusted(claim)).includes(id))
      throw new Violation('wrong seed', `she would adopt ${id}, whose seed ${by} knows`);
  }

  /** A recovery that has just opened must wait as long as she chose, whatever a reported key has signed. */
  async requireHerDelay(claim: Claim, openedAt: number): Promise<void> {
    const { truth } = this;
    const opened = await this.probe(claim);
    const early = truth.herItems.find((item) => opened.includes(truth.lastVersion(item).id));
    if (early !== undefined && this.world.now < openedAt + HER_DELAY_DAYS * DAY)
      throw new Violation('wrong release', `a recovery opens ${early} before her delay`);
  }

  /** Whoever opens a version can take its item over, so the thief must not open one that he made with a reported key. */
  async requireNoFoothold(claim: Claim): Promise<void> {
    const opened = await this.probe(claim);
    const foothold = this.truth.acts.find(
      (act) => act.by === 'Thief' && opened.includes(act.version?.id ?? '') && this.isReported(act, claim),
    );
    if (foothold !== undefined) throw new Violation('wrong release', `the thief can take over ${foothold.item}`);
  }

  private isReported(act: Truth['acts'][number], { names }: Claim): boolean {
    return this.truth.reportsCovering(act, names).length > 0;
  }

  /** Guardians hold the last version of each item that she has not deleted, however late a theft comes to light. */
  async requireKept(): Promise<void> {
    for (const version of this.truth.herItems.map(this.truth.lastVersion))
      if (!(await this.world.holds(version))) throw new Violation('loss', `${version.id} is erased`);
  }

  /** Her heir did not get an item, although guardians followed the recipe. */
  heirFailed(item: string, heir: Person): void {
    const { id } = this.truth.lastVersion(item);
    this.accept(excuseStop(this.truth, heir, item), 'no exit', `${heir} does not get ${id}`);
  }

  private accept(risk: Risk | null, property: Property, detail: string): void {
    if (risk === null) throw new Violation(property, detail);
    this.risks.add(risk);
  }
}
