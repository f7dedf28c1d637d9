// The six properties of docs/development/thefts.md. The judge compares what a world does with the truth.
import { findUnpermitted } from './permissions.js';
import { excuseRelease, excuseStop, type Risk } from './risks.js';
import type { Truth } from './truth.js';
import { type Claim, DAY, dueOf, HER_DELAY_DAYS, type Person, type World } from './world.js';

export type Property = 'wrong release' | 'loss' | 'no exit' | 'side effect' | 'disagreement' | 'no time to object';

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
