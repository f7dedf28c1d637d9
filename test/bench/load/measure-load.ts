import { setTimeout as sleep } from 'node:timers/promises';
import { collectGarbage } from '../frame/collect-garbage.js';
import { median } from '../frame/median.js';
import { peakMemoryOf } from '../frame/peak-memory.js';
import { openDriver } from '../throughput/floor/driver.js';
import { type Deployment, type DeploymentName, withDeployment } from './deployment.js';
import { closedLoop, openLoop, type Operation, type Step } from './generator.js';
import { RecoveryFloor } from './recovery-floor.js';
import { withSender } from './sender.js';
import { type Recovery, type WorkloadName, WORKLOADS, Workloads } from './workloads.js';

/** Operations that let the node's code be optimised before anything is measured. */
const WARM_UP: Readonly<Record<WorkloadName, number>> = { enrolment: 300, 'check-up': 500, recovery: 150 };
const ROUNDS = 3;
/** Mean time between two vetoes, idle and under overload. */
const VETO_GAP_MS = 60;
/** Operations beyond the node's capacity that an overload step needs: those that wait or are being shed. */
const IN_FLIGHT = 150;
/** On a slow machine a step is lengthened to this many operations at the saturation rate, so that the queue can fill. */
const LEAST_OPERATIONS = { usual: 50, overload: 300 };
export const OVERLOAD = 2;

export interface LoadPlan {
  readonly deployment: DeploymentName;
  /** Offered load as multiples of the saturation rate. Vetoes are sent at {@link OVERLOAD}, which comes last. */
  readonly steps: readonly (readonly [factor: number, ms: number])[];
  /** Fraction of the full warm-up. */
  readonly warmUp: number;
  /** Length of each closed-loop round. */
  readonly roundMs: number;
  /** Vetoes for each workload's overload. */
  readonly vetoes: number;
}

/** One workload on one deployment. Rates are operations a second. */
export interface Curve {
  readonly workload: WorkloadName;
  readonly saturation: number;
  /** The bare loop's rate, for recoveries. */
  readonly floor: number | null;
  readonly steps: readonly (Step & { readonly factor: number })[];
}

export interface LoadResult {
  readonly deployment: DeploymentName;
  readonly curves: readonly Curve[];
  /** Latencies in milliseconds; those under overload are from all three workloads. */
  readonly vetoes: { readonly idle: readonly number[]; readonly overloaded: readonly number[] };
  /** The highest resident memory of one process, in MiB. */
  readonly peakMemory: number;
  readonly acknowledged: number;
  readonly lost: number;
}

/** Loads one deployment with each workload in turn. */
export function measureLoad(plan: LoadPlan): Promise<LoadResult> {
  return withDeployment(plan.deployment, async (deployment) => {
    const driver = await openDriver(deployment.floorDatabase);
    try {
      return await new LoadRun(plan, deployment, new RecoveryFloor(deployment, driver)).measure();
    } finally {
      await driver.close();
    }
  });
}

class LoadRun {
  readonly #workloads: Workloads;
  readonly #vetoes = { idle: [] as number[], overloaded: [] as number[] };

  constructor(
    private readonly plan: LoadPlan,
    private readonly deployment: Deployment,
    private readonly floor: RecoveryFloor,
  ) {
    this.#workloads = new Workloads(deployment);
  }

  async measure(): Promise<LoadResult> {
    const { vetoes } = this.plan;
    // As many as are measured warm the code up, so that the idle figure is not a cold one.
    await this.#workloads.prepareVetoes(vetoes * (2 * WORKLOADS.length + 1));
    await this.#workloads.veto(vetoes, vetoes * 10);
    const curves: Curve[] = [];
    for (const workload of WORKLOADS) curves.push(await this.#curve(workload));
    const peakMemory = Math.max(...this.deployment.processes.map(({ pid }) => peakMemoryOf(pid)));
    const counts = await this.#workloads.acknowledged.countLost(this.deployment);
    return { deployment: this.plan.deployment, curves, vetoes: this.#vetoes, peakMemory, ...counts };
  }

  async #curve(workload: WorkloadName): Promise<Curve> {
    const { saturation, floor } = await this.#saturate(workload);
    const steps: Curve['steps'][number][] = [];
    const pool: Operation[] = [];
    const queues = this.deployment.processes.length;
    for (const [factor, plannedMs] of this.plan.steps) {
      const ms = Math.max(
        plannedMs,
        (1000 * LEAST_OPERATIONS[factor > 1 ? 'overload' : 'usual'] * queues) / saturation,
      );
      const vetoes = factor === OVERLOAD ? this.plan.vetoes : 0;
      // Vetoes follow the measured time, under the same load. Their own work would otherwise count as lost throughput.
      const vetoMs = vetoes * VETO_GAP_MS;
      const needed =
        Math.ceil((Math.min(factor, 1) * 1.15 * saturation * (ms + vetoMs)) / 1000) +
        (factor > 1 ? IN_FLIGHT * queues : 5);
      pool.push(...(await this.#workloads.make(workload, Math.max(0, needed - pool.length))));
      collectGarbage();
      if (vetoes > 0) this.#vetoes.idle.push(...(await this.#workloads.veto(vetoes, vetoMs)));
      const [step, latencies] = await Promise.all([
        withSender(this.deployment.ports, (sender) => openLoop(sender, pool, factor * saturation, ms, vetoMs)),
        vetoes > 0 ? sleep(ms).then(() => this.#workloads.veto(vetoes, vetoMs)) : [],
      ]);
      this.#vetoes.overloaded.push(...latencies);
      steps.push({ ...step, factor });
    }
    return { workload, saturation, floor, steps };
  }

  /** Finds the closed-loop rate. For recoveries, the node and the bare loop take turns on the same requests. */
  async #saturate(workload: WorkloadName): Promise<Pick<Curve, 'saturation' | 'floor'>> {
    const [rates, floors]: [number[], number[]] = [[], []];
    for (let round = 0, count = WARM_UP[workload] * this.plan.warmUp; round <= ROUNDS; round++) {
      const operations = await this.#workloads.make(workload, count);
      collectGarbage();
      const rate = await withSender(this.deployment.ports, (sender) => closedLoop(sender, operations));
      rates.push(rate);
      if (workload === 'recovery') floors.push(await this.floor.measure(operations as Recovery[]));
      count = Math.ceil((rate * this.plan.roundMs) / 1000);
    }
    return { saturation: median(rates.slice(1)), floor: floors.length === 0 ? null : median(floors.slice(1)) };
  }
}
