/** A founded federation on this machine, and the calls with which a test plays its guardians. */
import type { CaseView } from '@wardkeep/operator';
import { join } from 'node:path';
import { CliError, NodeError } from '../command/cli-error.js';
import { until, type DevFederation } from './dev-federation.js';
import type { DevNode } from './dev-node.js';
import * as acts from './guardian-acts.js';
import { ShiftedClock } from './shifted-clock.js';
import type {
  ClaimChoice,
  MatchChoice,
  TheftChoice,
  TrialIdentity,
  TrialStatus,
  TrialWarning,
} from './unbundled/api.js';

const INVITE = { uses: 1000, expiresInSeconds: 365 * 86_400 };

export class TrialFederation {
  readonly #warnings: TrialWarning[] = [];

  private constructor(
    readonly federation: DevFederation,
    readonly clock: ShiftedClock,
    private readonly invite: string,
  ) {}

  /** @param federation - nodes that have not started yet */
  static async found(federation: DevFederation): Promise<TrialFederation> {
    const clock = new ShiftedClock(join(federation.plan.folder, 'clock'));
    await federation.start();
    await federation.found(() => undefined);
    const { code } = await federation.first.console.send('createInvite', { body: INVITE });
    return new TrialFederation(federation, clock, code);
  }

  get status(): TrialStatus {
    const { plan, home, nodes } = this.federation;
    return {
      ...{ dir: plan.folder, invite: this.invite, home, clockFile: this.clock.file, now: this.clock.now() },
      guardians: nodes.map((node) => ({
        name: node.plan.name,
        url: node.url,
        dir: node.plan.folder,
        isRunning: node.isUp,
      })),
      warnings: this.#warnings,
    };
  }

  /** A wait begins only once a warning was attempted. */
  async tellOwners(): Promise<void> {
    for (const node of this.#running) this.#warnings.push(...(await acts.tellOwners(node)));
  }

  async approve(choice: ClaimChoice): Promise<void> {
    await this.#act(choice, (node, claimId) => acts.approve(node, claimId, this.clock.now()));
  }

  async reject(choice: ClaimChoice): Promise<void> {
    await this.#act(choice, async (node, claimId) => {
      const { status } = await acts.untilCase(node, claimId, () => true);
      // The first rejections can close the claim.
      if (status !== 'rejected') await node.console.send('vote', { params: { claimId }, body: { decision: 'reject' } });
    });
  }

  async match({ contact, lostAt = this.clock.now(), ...choice }: MatchChoice): Promise<void> {
    await this.#act(choice, async (node, claimId) => {
      const found = await this.#approvedCase(node, claimId);
      await acts.matchHeirs(node, found);
      if (!found.backups.some(({ byName }) => byName?.mayMatch === true)) return;
      const grounds =
        contact === undefined ? acts.memberGrounds(found) : [{ kind: 'contact', stated: contact } as const];
      const body = { grounds, lostAt: found.heirs === null ? lostAt : null };
      await node.console.send('matchBackup', { params: { claimId }, body });
    });
  }

  async reportStolen({ since = this.clock.now(), ...choice }: TheftChoice): Promise<void> {
    await this.#act(choice, async (node, claimId) => {
      const found = await this.#approvedCase(node, claimId);
      if (found.backups.length === 0) throw new NodeError('NOTHING_TO_OVERRIDE', 'the claim has found no backup');
      const byKey = new Map(
        found.backups.flatMap((each) => (each.toOverride ? [[each.toOverride.ownerKey, each]] : [])),
      );
      for (const { backupId } of byKey.values())
        await node.console.send('override', {
          params: { claimId },
          body: { backupId, ...acts.meetingOf(found), since },
        });
    });
  }

  /** @throws CliError USAGE if no claim is waiting */
  async skipWait(): Promise<void> {
    await this.tellOwners();
    const end = await acts.findEndOfWaits(this.#actors(), this.clock.now());
    if (end === null)
      throw new CliError('USAGE', 'no claim is waiting: approve one first, and match it if it needs that');
    await this.clock.skipTo(end + acts.MARGIN_MS);
  }

  async startGuardian(number: number): Promise<void> {
    const node = this.guardian(number);
    if (!node.isUp) await node.start();
    // Fewer cannot tell whether they have missed something, so they never become ready.
    if (this.#running.length >= this.federation.plan.approvalThreshold) await this.federation.untilReady(this.#running);
  }

  async reportDeath(identity: TrialIdentity): Promise<void> {
    const [told] = this.#actors();
    const { noticeId } = await told.console.send('tellDeath', { body: { identity } });
    for (const { console, plan } of this.#running)
      await until(`${plan.name} to hear of the death`, async () => {
        const { notices } = await console.send('deathNotices');
        return notices.find((each) => each.noticeId === noticeId) ?? null;
      });
  }

  async windDown(): Promise<void> {
    for (const { console } of this.#actors()) await console.send('windDown', { body: { name: this.federation.name } });
  }

  async restartWaits(): Promise<void> {
    for (const { console } of this.#actors()) await console.send('restartAllWaits');
  }

  /** @throws CliError USAGE */
  guardian(number: number): DevNode {
    const { nodes } = this.federation;
    const node = nodes[number - 1];
    if (node !== undefined) return node;
    throw new CliError('USAGE', `guardian must be 1 to ${String(nodes.length)}, got ${String(number)}`);
  }

  get #running(): DevNode[] {
    return this.federation.nodes.filter((node) => node.isUp);
  }

  /** @param numbers - defaults to all that are running */
  #actors(numbers?: readonly number[]): [DevNode, ...DevNode[]] {
    const [first, ...others] = numbers === undefined ? this.#running : numbers.map((each) => this.guardian(each));
    if (first === undefined) throw new CliError('NODE_NOT_RUNNING', 'every guardian is stopped');
    const stopped = [first, ...others].find((node) => !node.isUp);
    if (stopped !== undefined) throw new CliError('NODE_NOT_RUNNING', `${stopped.plan.name} is stopped`);
    return [first, ...others];
  }

  /** Has the guardians act on each claim, and then waits until every running one has what they signed. */
  async #act(choice: ClaimChoice, act: (node: DevNode, claimId: string) => Promise<void>): Promise<void> {
    const actors = this.#actors(choice.guardians);
    for (const claimId of await this.#claimIds(choice)) {
      for (const node of actors) await act(node, claimId);
      const cases = await Promise.all(actors.map((node) => acts.untilCase(node, claimId, () => true)));
      const signed = cases.flatMap(({ timeline }) => timeline.filter(({ type }) => SHARED_ACTS.has(type)));
      const isCurrent = (found: CaseView): boolean =>
        signed.every(({ id }) => found.timeline.some((each) => each.id === id)) &&
        (found.approvals < found.approvalsNeeded || found.status === 'rejected' || acts.isSearched(found));
      await Promise.all(this.#running.map((node) => acts.untilCase(node, claimId, isCurrent)));
    }
    await this.tellOwners();
  }

  async #claimIds({ claimId }: ClaimChoice): Promise<string[]> {
    const known = this.#running.map(async (node) =>
      claimId === undefined ? acts.openCases(node) : ((await acts.findCase(node, claimId)) ?? []),
    );
    const ids = new Set((await Promise.all(known)).flat().map((each) => each.claimId));
    if (ids.size > 0) return [...ids];
    throw new NodeError('CLAIM_NOT_FOUND', claimId === undefined ? 'no claim is open' : `there is no claim ${claimId}`);
  }

  async #approvedCase(node: DevNode, claimId: string): Promise<CaseView> {
    const found = await acts.untilCase(node, claimId, () => true);
    if (acts.isSearched(found)) return found;
    const approvals = `${String(found.approvals)} of ${String(found.approvalsNeeded)} approvals`;
    throw new NodeError('NOT_APPROVED', `the claim ${claimId} has ${approvals}: approve it first`);
  }
}

/** The statements of the calls above, which guardians pass on to each other. */
const SHARED_ACTS: ReadonlySet<string> = new Set(['vote', 'match', 'backup-match', 'override']);
