import { RESHARE_STAGES, type ReshareStage, type ReshareView } from '@wardkeep/operator';
import { Violation } from '../invariants/violation.js';
import type { Federation, Thresholds } from './federation.js';
import { type Guardian, OperatorError } from './guardian.js';
import { skip, sleep } from './virtual-time.js';

const POLL_MS = 400;
/** After this long without a new stage, operators restart the guardians that are needed and answer their node's question. */
const STALLED_MS = 12_000;
const GIVE_UP_MS = 45 * 60_000;

export interface ResharePlan {
  readonly leaving: readonly Guardian[];
  readonly joining: readonly Guardian[];
  /** Those of the next config, if they change. */
  readonly size?: Thresholds;
  readonly isForTheft?: boolean;
  /** Gets the number of backup versions that the operator is asked to leave behind, and their ids; throws to refuse. */
  readonly onLeftBehind: (count: number, manifestIds: readonly string[]) => void;
}

const viewsOn = async (guardian: Guardian): Promise<ReshareView[]> =>
  (await guardian.operate('GET', '/reshares')).reshares;

const conductorOf = ({ up }: Federation, leaving: readonly Guardian[]): Guardian =>
  up.find((each) => !leaving.includes(each)) ?? up[0]!;

/** One reshare, and the operators who attend to it in the background while other commands run. */
export class Reshare {
  stage: ReshareStage = 'proposed';
  /** The guardians of the next config. */
  readonly next: Guardian[];
  private readonly conductor: Guardian;
  #successor = { epoch: 0, configId: '' };
  #isAwaited = false;
  #attending: Promise<void> = Promise.resolve();
  #isOver = false;
  #isCalledOff = false;

  constructor(
    private readonly federation: Federation,
    readonly id: string,
    readonly plan: ResharePlan,
  ) {
    this.conductor = conductorOf(federation, plan.leaving);
    this.next = [...federation.guardians.filter((each) => !plan.leaving.includes(each)), ...plan.joining];
  }

  /** @returns the id of the new proposal */
  static async propose(federation: Federation, { leaving, joining, size, isForTheft }: ResharePlan): Promise<string> {
    const conductor = conductorOf(federation, leaving);
    const cards: string[] = [];
    for (const guardian of joining) cards.push((await guardian.operate('GET', '/card')).card);
    const departure = isForTheft === true ? 'theft' : leaving.every(({ isUp }) => isUp) ? 'retirement' : 'loss';
    const indexes = await federation.readIndexes();
    const request = {
      reason: leaving.length > 0 ? departure : joining.length > 0 ? 'more-guardians' : 'routine',
      leaving: leaving.map(({ name }) => indexes.get(name)),
      joining: cards,
      ...(size !== undefined && { recoverThreshold: size.t, approvalThreshold: size.q }),
    };
    return (await conductor.operate('POST', '/reshares', request)).reshareId;
  }

  /** Has the operators agree, and returns once the reshare has reached a stage. */
  async runUntil(stage: ReshareStage): Promise<void> {
    this.federation.site.network.isReshareSlow = stage !== 'done';
    this.#attending = this.#attend(stage === 'proposed' ? 3000 : 0).finally(() => (this.#isOver = true));
    // Rethrown by `finish`.
    this.#attending.catch(() => undefined);
    if (stage === 'done') return;
    for (let waited = 0; waited < STALLED_MS * 4 && !this.#isOver; waited += POLL_MS) {
      if (RESHARE_STAGES.indexOf(this.stage) >= RESHARE_STAGES.indexOf(stage)) return;
      await sleep(POLL_MS);
    }
  }

  get isOver(): boolean {
    return this.#isOver;
  }

  get canBeCalledOff(): boolean {
    return this.stage === 'dealing' && !this.#isCalledOff;
  }

  async callOff(): Promise<void> {
    this.#isCalledOff = true;
    for (const guardian of this.federation.up)
      await whileRestarting(() => guardian.operate('POST', '/reshares/call-off', { reshareId: this.id }));
  }

  /**
   * Waits for its end, and puts the new guardians in office unless it was aborted.
   * @returns the guardians that have left
   */
  async finish(): Promise<readonly Guardian[]> {
    const { federation } = this;
    this.#isAwaited = true;
    federation.site.network.isReshareSlow = false;
    await this.#attending;
    if (this.stage === 'aborted') {
      for (const guardian of this.plan.joining) await guardian.discard();
      return [];
    }
    federation.size = this.plan.size ?? federation.size;
    federation.beginEpoch(this.next, this.#successor);
    return this.plan.leaving;
  }

  /** Ends the operators' work when a life has failed. */
  abandon(): void {
    this.#isOver = true;
  }

  async #attend(hesitationMs: number): Promise<void> {
    await sleep(hesitationMs);
    const begunAt = Date.now();
    // Skipping time would make every request to a slow guardian time out.
    const patience = STALLED_MS * (this.plan.leaving.some(({ lie }) => lie === 'stalls') ? 5 : 1);
    const agreed = new Set<Guardian>();
    for (let changedAt = begunAt; !this.#isOver; await sleep(POLL_MS)) {
      const { stage } = this;
      for (const guardian of [...this.federation.guardians, ...this.plan.joining])
        if (stage === 'proposed' && guardian.isUp && !agreed.has(guardian) && (await this.#agree(guardian)))
          agreed.add(guardian);
      const view = await this.#viewOn(this.federation.up.find((each) => this.next.includes(each)) ?? this.#witness());
      this.stage = view?.stage ?? stage;
      if (this.stage === 'done' && (await this.#isErased())) return;
      // Tolerance: newcomers need q reports before they are ready, so a reshare without reports has to abort.
      const mayAbort = this.#isCalledOff || this.federation.site.network.areReportsLost;
      if (this.stage === 'aborted' && mayAbort) return sleep(1500);
      if (this.stage === 'aborted' || Date.now() - begunAt > GIVE_UP_MS)
        throw new Violation('liveness', `the reshare does not complete: it is at "${this.stage}"`);
      if (this.stage !== stage) changedAt = Date.now();
      if (Date.now() - changedAt > patience) await this.#intervene();
    }
  }

  /** With no old guardian staying, those who leave see the start and those who join see the end. */
  #witness(): Guardian | undefined {
    const candidates = this.stage === 'proposed' || this.#isCalledOff ? this.federation.guardians : this.plan.joining;
    return candidates.find(({ isUp }) => isUp);
  }

  async #viewOn(guardian: Guardian | undefined): Promise<ReshareView | undefined> {
    const views = guardian === undefined ? [] : ((await whileRestarting(() => viewsOn(guardian))) ?? []);
    const view = views.find(({ reshareId }) => reshareId === this.id);
    this.#successor = view?.successor ?? this.#successor;
    return view;
  }

  async #agree(guardian: Guardian): Promise<boolean> {
    const isJoining = this.plan.joining.includes(guardian);
    const shown = isJoining
      ? (await whileRestarting(() => guardian.operate('GET', '/invitation')))?.invitation
      : await this.#viewOn(guardian);
    if (shown?.reshareId !== this.id) return false;
    if (shown.isAgreed === true) return true;
    const path = isJoining ? '/invitation/accept' : '/reshares/agree';
    return (await whileRestarting(() => guardian.operate('POST', path, { reshareId: this.id }))) !== undefined;
  }

  async #isErased(): Promise<boolean> {
    for (const guardian of this.next) if ((await this.#viewOn(guardian))?.stage !== 'done') return false;
    // They destroy the old epoch once they have heard that all are ready.
    await sleep(1500);
    return true;
  }

  async #intervene(): Promise<void> {
    const { federation } = this;
    for (const guardian of federation.guardians) {
      const isNeeded = this.next.includes(guardian) || guardian === this.conductor;
      if (guardian.downSince !== null && isNeeded) await federation.bringBack(guardian);
      const question = (await this.#viewOn(guardian))?.question ?? null;
      // Nobody goes on without a guardian: all of the next config are up, or are being restarted.
      if (question === null || question.missing.length > 0) continue;
      this.plan.onLeftBehind(question.leftBehind, question.backups?.map(({ manifestId }) => manifestId) ?? []);
      await whileRestarting(() => guardian.operate('POST', '/reshares/consent', { reshareId: this.id }));
    }
    await sleep(2500);
    // The nodes' timeouts are minutes long. Skipping is safe only while no device has a request under way.
    if (this.#isAwaited) skip(65_000);
  }
}

/** An operator whose node is down or catching up comes back later. */
async function whileRestarting<T>(work: () => Promise<T>): Promise<T | undefined> {
  try {
    return await work();
  } catch (error) {
    if (error instanceof OperatorError && ['DOWN', 'NOT_ACTING', 'NOT_SEALED'].includes(error.code)) return undefined;
    throw error;
  }
}
