import { type ClaimOpenError, type ClientContext, TooFewGuardiansError } from '@wardkeep/client/internal';
import { forgetQuestion, isClaimOpen } from '../support/without-asking.js';
import type { Coverage } from './coverage.js';
import { audit } from './invariants/audit.js';
import { checkClaimColumns, checkVersionColumns } from './invariants/columns.js';
import { checkDeparted } from './invariants/holdings.js';
import { checkMail } from './invariants/mail.js';
import { type Invariant, Violation } from './invariants/violation.js';
import { noteTakenWills } from './invariants/wills.js';
import { DAY, type Situation } from './oracle/history.js';
import { voidApprovals } from './oracle/quorums.js';
import { type Expectation, expectation, noteEnds } from './oracle/release.js';
import { mustBeKept } from './oracle/retention.js';
import type { Device, Owner, RealClaim, RealItem, RealVersion } from './people.js';
import type { Federation } from './world/federation.js';
import type { Guardian } from './world/guardian.js';
import type { Reshare, ResharePlan } from './world/reshare.js';
import type { Flipped } from './world/storage.js';
import { skip, sleep, START } from './world/virtual-time.js';

/** Long enough for a statement to be logged, pushed and acted on. */
const SETTLE_MS = 1200;
/** Within this time every node has looked at its live claims. */
export const SWEEP_MS = 45_000;

export const dayOf = (at: number): string => `day ${((at - START) / DAY).toFixed(1)}`;

export interface LifeOptions {
  readonly coverage: Coverage;
  /** Invariants whose violations are not reported, to look past a known fault. */
  readonly ignored: readonly string[];
  readonly onStep: (line: string) => void;
}

/** The state of one life: the real federation, its people, and what the oracle knows of them. */
export class Life {
  readonly owners: Owner[] = [];
  readonly flipped: Flipped = new Set();
  reshare: Reshare | null = null;
  /** How many events there were, other than waiting and looking. */
  happenings = 0;
  /** How many of the network's mails have been checked. */
  mailChecked = 0;
  /** How many planted versions some guardian could not commit. A reshare may leave them behind. */
  unevenVersions = 0;
  /** Simulated operators do not repair a planted version, so after a restore without it one more fault can lose it. */
  readonly planted: { readonly manifestId: string; readonly at: number; isDamaged: boolean }[] = [];
  readonly devices: Device[] = [];
  /** Personal data that a guardian was seen to hold after it should have erased it, and when. */
  readonly overdue = new Map<string, number>();

  constructor(
    readonly federation: Federation,
    readonly options: LifeOptions,
  ) {}

  situationOf(owner: Owner, guardian?: Guardian): Situation {
    return { federation: this.federation.history, owner, now: Date.now(), guardian };
  }

  expect(claim: RealClaim, version: RealVersion, guardian?: Guardian): Expectation {
    return expectation(this.situationOf(claim.owner, guardian), claim, version.item, version);
  }

  newDevice(): Device {
    this.devices.push({
      context: this.federation.site.network.device(),
      key: this.devices.length + 1,
      holder: 'owner',
    });
    return this.devices.at(-1)!;
  }

  /** Those of the most recently active owner first. */
  get items(): RealItem[] {
    return this.recentOwners.flatMap(({ items }) => items);
  }

  get versions(): RealVersion[] {
    return this.items.flatMap(({ versions }) => versions);
  }

  /** Whether guardians can be expected to agree. */
  get isQuiet(): boolean {
    return this.reshare === null && !this.federation.site.network.areReportsLost;
  }

  /** Claims that no guardian may have closed yet, those of the most recently active owner first. */
  get liveClaims(): RealClaim[] {
    return this.recentOwners.flatMap(({ claims }) => claims).filter(({ mayBeClosed }) => !mayBeClosed);
  }

  /** Those of them that have opened nothing yet. */
  get openClaims(): RealClaim[] {
    return this.liveClaims.filter(({ releases }) => releases.length === 0);
  }

  get recentOwners(): Owner[] {
    return this.owners.toSorted((a, b) => b.activeAt - a.activeAt);
  }

  /** The guardians that are up and hold a version intact. */
  holdersOf(version: RealVersion): Guardian[] {
    return this.federation.up.filter((guardian) => !version.damagedOn.has(guardian));
  }

  /** Whether one more guardian may fail, in general or for one version, while q honest ones still serve every backup. */
  tolerates(guardian: Guardian, versions = this.versions): boolean {
    const isSound = (each: Guardian): boolean => each !== guardian && each.lie === null;
    const kept = versions.filter(({ isErased, isLost }) => !isErased && !isLost);
    const holders = [this.federation.up, ...kept.map((version) => this.holdersOf(version))];
    return holders.every((each) => each.filter(isSound).length >= this.federation.size.q);
  }

  /** Prints a line of the life's story, and counts the event. */
  record(event: string, detail: string, subject: Owner | null = null): void {
    const stage = this.reshare?.isOver === false ? this.reshare.stage : null;
    if (!['wait', 'await-deadline', 'view-claim'].includes(event)) this.happenings++;
    if (subject !== null) subject.activeAt = Date.now();
    this.options.coverage.count(event, subject?.name ?? null, stage !== null);
    this.options.onStep(`${dayOf(Date.now()).padEnd(12)} ${event} ${detail}${stage === null ? '' : ` [${stage}]`}`);
  }

  fail(invariant: Invariant, detail: string): void {
    const isBlind = this.federation.site.network.areReportsLost && ['safety', 'retention'].includes(invariant);
    if (!this.options.ignored.includes(invariant)) throw new Violation(isBlind ? 'fail-closed' : invariant, detail);
    this.options.onStep(`  ignored ${invariant}: ${detail}`);
  }

  settle(): Promise<void> {
    return sleep(SETTLE_MS);
  }

  /** Answers a device that asks about open claims. If null, it signs without an answer, as an old or altered app can. */
  onQuestion: ((claims: ClaimOpenError['claims']) => Promise<void>) | null = null;

  /** Runs a client operation. */
  async onDevice<T>(device: Device, operation: (device: ClientContext) => Promise<T>): Promise<T> {
    const at = Date.now();
    const result = await this.#runAcrossReshare(device, operation).catch(async (error: unknown) => {
      if (!isClaimOpen(error)) throw error;
      await (this.onQuestion?.((error as ClaimOpenError).claims) ?? forgetQuestion(device.context));
      return this.#runAcrossReshare(device, operation);
    });
    await noteTakenWills(this, device, at);
    return result;
  }

  /** Tolerance: during a reshare too few guardians may be ready, and the person tries again afterwards. */
  async #runAcrossReshare<T>(
    { context: device }: Device,
    operation: (device: ClientContext) => Promise<T>,
  ): Promise<T> {
    try {
      return await operation(await this.federation.connect(device));
    } catch (error) {
      if (this.reshare === null || !(error instanceof TooFewGuardiansError)) throw error;
      await this.#switchGuardians();
      return operation(await this.federation.connect(device));
    }
  }

  /** Operators consent to leave behind what is beyond repair or need not be kept, and nothing else. */
  planReshare(leaving: readonly Guardian[], joining: readonly Guardian[]): ResharePlan {
    const onLeftBehind = (count: number, manifestIds: readonly string[]): void => {
      // A guardian that was away may still list a version that the others have rightly erased.
      const isSpent = (version: RealVersion): boolean =>
        manifestIds.includes(version.manifestId) && !mustBeKept(version);
      const planted = this.planted.filter(({ manifestId, isDamaged }) => isDamaged && manifestIds.includes(manifestId));
      const lost =
        planted.length + this.versions.filter((each) => each.isLost || isSpent(each)).length + this.unevenVersions;
      if (count > lost)
        this.fail('isolation', `the reshare would leave ${count} versions behind, but ${lost} are beyond repair`);
    };
    return { leaving, joining, onLeftBehind };
  }

  /** All guardians install a release with suite 2, so that their next reshare switches. */
  async upgrade(): Promise<void> {
    await this.finishReshare();
    this.federation.isUpgraded = true;
    this.record('upgrade', 'everybody');
  }

  async finishReshare(): Promise<void> {
    if (this.reshare === null) return;
    await this.#switchGuardians();
    await audit(this);
  }

  async #switchGuardians(): Promise<void> {
    const { suite } = this.federation;
    const departed = await this.reshare!.finish();
    if (this.federation.suite !== suite) this.record('switched', 'to suite 2');
    if (this.reshare!.plan.isForTheft === true) {
      checkMail(this);
      for (const owner of this.owners) voidApprovals(this.situationOf(owner));
    }
    this.reshare = null;
    for (const guardian of departed) {
      if (guardian.isUp && guardian.lie !== 'stalls') await checkDeparted(this, guardian);
      await guardian.discard();
    }
  }

  /** Lets time pass without any command, and then checks every invariant. */
  async passUntil(end: number): Promise<void> {
    await this.finishReshare();
    await checkVersionColumns(this);
    const isSwept = end >= Date.now() + SWEEP_MS;
    skip(Math.max(0, Math.round(end - Date.now())));
    await this.settle();
    this.noteClosedClaims();
    await audit(this);
    if (isSwept) await checkClaimColumns(this);
  }

  noteClosedClaims(): void {
    for (const owner of this.owners) noteEnds(this.situationOf(owner));
  }
}
