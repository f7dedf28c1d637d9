import { performance } from 'node:perf_hooks';
import { setTimeout as sleep } from 'node:timers/promises';
import { Acknowledged } from './acknowledged.js';
import type { Deployment } from './deployment.js';
import { arrivals, closedLoop, type Operation } from './generator.js';
import * as people from './people.js';
import { type Prepared, withSender } from './sender.js';

export const WORKLOADS = ['enrolment', 'check-up', 'recovery'] as const;
export type WorkloadName = (typeof WORKLOADS)[number];

/** Claims opened through one peer at a time; a node limits the live claims of each. */
const CLAIMS_AT_ONCE = 150;
/** A node appends to its log and replicates twice a second. */
const SETTLE_MS = 600;

/**
 * Owners have different addresses, and a node gives priority to only a few waiting vetoes of each. Linux has a whole
 * network of loopback addresses; other systems have one.
 */
const addressOf = (owner: number): string | undefined =>
  process.platform === 'linux' ? `127.0.1.${String(1 + (owner % 250))}` : undefined;

export interface Recovery extends Operation {
  readonly claimant: people.Claimant;
  readonly bodies: people.RecoveryBodies;
}

/** Prepares the operations of each workload. Owners that have enrolled go on to check up and to recover. */
export class Workloads {
  readonly acknowledged = new Acknowledged();
  readonly #enrolled: people.Owner[];
  readonly #vetoes: Prepared[] = [];
  /** Owners before this position have a claim. */
  #claimed = 0;

  constructor(
    private readonly deployment: people.Signers & Pick<Deployment, 'ports'>,
    enrolled: readonly people.Owner[] = [],
  ) {
    this.#enrolled = [...enrolled];
  }

  async make(name: WorkloadName, count: number): Promise<Operation[]> {
    if (name === 'recovery') return (await this.#claim(count)).map((claimant) => this.#recovery(claimant));
    const operations: Operation[] = [];
    while (operations.length < count) operations.push(name === 'enrolment' ? await this.#enrolment() : this.#checkUp());
    return operations;
  }

  /** Opens claims until there are `count`, each of which {@link veto} stops once. */
  async prepareVetoes(count: number): Promise<void> {
    for (const { owner, claim } of await this.#claim(Math.max(0, count - this.#vetoes.length)))
      this.#vetoes.push(people.ownerStatementOf(this.deployment, owner, 'veto', { claimId: claim.claim.id }));
  }

  /**
   * Sends vetoes, each over a new connection from its owner's address, and returns their latencies in milliseconds.
   *
   * @throws Error if one is shed or rejected
   */
  async veto(count: number, overMs: number): Promise<number[]> {
    const vetoes = this.#vetoes.splice(0, count);
    const latencies: number[] = [];
    const send = async (veto: Prepared, dueAt: number, turn: number): Promise<void> => {
      const { ports } = this.deployment;
      const response = await withSender(ports, (to) => to.call<people.Submitted>(veto, turn), addressOf(turn));
      latencies.push(performance.now() - dueAt);
      people.requireAccepted(response);
      const { statements } = JSON.parse(Buffer.from(veto.bytes).toString()) as { statements: string[] };
      this.acknowledged.statements.push(...statements);
    };
    await arrivals((count * 1000) / overMs, Infinity, (dueAt, turn) => {
      const veto = vetoes.pop();
      return veto === undefined ? null : send(veto, dueAt, turn);
    });
    return latencies;
  }

  async #enrolment(): Promise<Operation> {
    const owner = await people.makeOwner(this.deployment);
    return {
      requests: await people.enrolmentOf(this.deployment, owner),
      onResponse: (step, json) => {
        if (step === 0) this.acknowledged.statements.push((JSON.parse(json) as { receipt: string }).receipt);
        else {
          this.acknowledged.commits.push(owner.backup.manifest.id);
          this.#enrolled.push(owner);
        }
      },
    };
  }

  #checkUp(): Operation {
    const unclaimed = this.#enrolled.length - this.#claimed;
    const owner = this.#enrolled[this.#claimed + Math.floor(Math.random() * unclaimed)]!;
    return {
      requests: [people.checkUpOf(this.deployment, owner)],
      onResponse: (_, json) => {
        if (!json.includes(owner.backup.manifest.id)) throw new Error('check-up does not report the backup');
      },
    };
  }

  #recovery(claimant: people.Claimant): Recovery {
    const bodies = people.recoveryOf(this.deployment, claimant);
    return {
      claimant,
      bodies,
      requests: people.recoveryRequests(bodies),
      onResponse: (_, json) => {
        const { ticket, evaluation, release } = JSON.parse(json) as Record<string, string | undefined>;
        this.acknowledged.statements.push((ticket ?? evaluation ?? release)!);
      },
    };
  }

  async #claim(count: number): Promise<people.Claimant[]> {
    const { ports } = this.deployment;
    const enrolments = await this.make('enrolment', this.#claimed + count - this.#enrolled.length);
    await withSender(ports, (sender) => closedLoop(sender, enrolments));
    const claimants: people.Claimant[] = [];
    while (claimants.length < count) {
      const from = this.#claimed;
      this.#claimed += Math.min(CLAIMS_AT_ONCE, count - claimants.length);
      const owners = this.#enrolled.slice(from, this.#claimed);
      claimants.push(...(await withSender(ports, (sender) => people.openClaims(this.deployment, sender, owners))));
    }
    if (count > 0) await sleep(SETTLE_MS);
    return claimants;
  }
}
