import { Injectable } from '@nestjs/common';
import { memoize } from '@wardkeep/crypto/internal';
import { compareTimes, replacesFrom, parseEnvelopeOf, type Plan } from '@wardkeep/protocol/internal';
import { PlanService } from '../backups/policies/plan.service.js';
import { ClaimIdentityService } from '../claims/identity/claim-identity.service.js';
import type { BackupSnapshot, ClaimSnapshot } from '../claims/status/claim-snapshot.js';

type Executor = Plan['executors'][number];

/** Each is an Argon2id run, and anyone can plant backups under a name. The next view continues with the rest. */
const MAX_COMPARISONS_PER_VIEW = 16;
const MAX_REMEMBERED = 10_000;

/**
 * Finds the person behind an executor's digest. The rules compare only digests, so a plan that gave an old digest a new name
 * would otherwise replace a beneficiary without any delay.
 */
@Injectable()
export class ExecutorNameService {
  readonly #verdictOf = memoize((): { fits?: boolean } => ({}), MAX_REMEMBERED);
  readonly #spent = new WeakMap<ClaimSnapshot, number>();

  constructor(
    private readonly plans: PlanService,
    private readonly identities: ClaimIdentityService,
  ) {}

  /**
   * @param plans - The plans that apply to the claim, by policy id, newest first.
   * @returns The newest entry for the person whom the digest names, or null if none is known to fit.
   */
  async find(
    digest: string,
    plans: ReadonlyMap<string, Plan | null>,
    backup: BackupSnapshot,
    view: ClaimSnapshot,
  ): Promise<Executor | null> {
    const entries = [...plans].flatMap(([id, plan]) => {
      const entry = entryIn(plan, digest);
      return entry === undefined ? [] : [{ id, entry }];
    });
    const newestLike = ({ identity }: Executor) =>
      entries.find(({ entry }) => this.identities.isSame(entry.identity, identity))?.entry ?? null;
    const original = await this.findOriginal(digest, backup);
    if (
      original !== undefined &&
      entries.every(({ entry }) => this.identities.isSame(entry.identity, original.identity))
    )
      return newestLike(original);
    for (const { id, entry } of entries.toReversed()) if (await this.fits(id, entry, view)) return newestLike(entry);
    return null;
  }

  /** The first policy with a digest was free to choose its person, so that name needs no comparison. */
  private async findOriginal(digest: string, { row, policies }: BackupSnapshot): Promise<Executor | undefined> {
    const [first] = policies
      .filter(({ body }) => body.paths.inheritance?.executors.some((each) => each.digest === digest))
      .toSorted((a, b) => compareTimes(replacesFrom(a), replacesFrom(b)) || a.body.number - b.body.number);
    const { ownerKey, origin } = parseEnvelopeOf(row.manifest, 'manifest').body.header;
    // A newcomer may lack the policies from before a take-over.
    if (first === undefined || ![ownerKey, origin.ownerKey].includes(first.body.signer.key)) return undefined;
    return entryIn(await this.plans.find(first.id), digest);
  }

  private async fits(policyId: string, { identity, digest, nonce }: Executor, view: ClaimSnapshot): Promise<boolean> {
    const verdict = this.#verdictOf(`${policyId}/${digest}`);
    const spent = this.#spent.get(view) ?? 0;
    if (verdict.fits === undefined && spent < MAX_COMPARISONS_PER_VIEW) {
      this.#spent.set(view, spent + 1);
      verdict.fits = (await this.identities.tryCompare(identity, digest, nonce)) !== null;
    }
    return verdict.fits === true;
  }
}

const entryIn = (plan: Plan | null, digest: string): Executor | undefined =>
  plan?.executors.find((each) => each.digest === digest);
