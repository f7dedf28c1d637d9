import { Injectable } from '@nestjs/common';
import type { FederationStatus, PeerView } from '@wardkeep/operator';
import { hasRecordGap, type Membership, memoryOf } from '@wardkeep/protocol/internal';
import { Clock } from '../../platform/clock/clock.js';
import { DatabaseReadiness } from '../../platform/health/database-readiness.js';
import { FreezeService } from '../membership/freeze.service.js';
import { HelloClient, HelloError } from '../peers/hello.client.js';
import { PeerStatusService } from '../peers/peer-status.service.js';
import { ReadinessGuardService } from '../peers/readiness-guard.service.js';
import { DepartureService } from '../peers/departure.service.js';
import { FederationService } from '../membership/federation.service.js';
import { SOFTWARE_VERSION } from '../membership/software-version.js';
import { HomeMonitorWorker } from './app-home/home-monitor.worker.js';
import { OwnInstanceWorker } from './instances/own-instance.worker.js';
import { WindingDownService } from './winding-down/winding-down.service.js';
import { ConfigViewService } from './config-view.service.js';

/** Short, because an operator is waiting for the page. */
const HELLO_TIMEOUT_MS = 3000;

/** Reports the federation's status to operators: this node's readiness and the state of every peer. */
@Injectable()
export class FederationStatusService {
  constructor(
    private readonly federation: FederationService,
    private readonly hello: HelloClient,
    private readonly status: PeerStatusService,
    private readonly departures: DepartureService,
    private readonly readiness: ReadinessGuardService,
    private readonly instance: OwnInstanceWorker,
    private readonly home: HomeMonitorWorker,
    private readonly clock: Clock,
    private readonly winding: WindingDownService,
    private readonly configs: ConfigViewService,
    private readonly storage: DatabaseReadiness,
    private readonly freeze: FreezeService,
  ) {}

  /** Probes every peer first. */
  async show(): Promise<FederationStatus> {
    const membership = await this.federation.find();
    const node = { softwareVersion: SOFTWARE_VERSION, time: this.clock.now() };
    if (membership === null) {
      return {
        sealed: false,
        acting: false,
        putBack: null,
        superseded: false,
        instances: [],
        self: null,
        config: null,
        peers: [],
        node,
        homeCheck: null,
        windingDown: null,
      };
    }
    const contacted = await this.departures.listPeers(membership);
    const problems = await this.#probeOthers(membership, contacted);
    const view = {
      ...(await this.configs.view(membership.current, membership)),
      name: membership.name,
      policies: membership.policies,
    };
    const self = this.federation.ownPosition(membership).index;
    const others = membership.members.filter(({ guardian }) => contacted.includes(guardian.index));
    const names = new Map(others.map(({ guardian }) => [guardian.index, guardian.name]));
    const peers = (await this.status.list([...names.keys()])).map((peer): PeerView => ({
      ...peer,
      name: names.get(peer.index) ?? '',
      urls: view.guardians.find(({ index }) => index === peer.index)?.urls ?? [],
      problem: problems.get(peer.index) ?? null,
    }));
    const homeCheck = await this.home.describe();
    const windingDown = await this.winding.describe(membership);
    const instances = membership.current.guardians.flatMap(({ index }) => {
      const generation = membership.generationOf(membership.current.epoch, index);
      const isAttended = membership.attended.includes(index);
      return generation === 1 ? [] : [{ guardian: index, generation, isAttended }];
    });
    const readiness = { ...(await this.#readiness(membership)), ...(await this.#storageFault()) };
    return { sealed: true, ...readiness, instances, self, config: view, peers, node, homeCheck, windingDown };
  }

  /** Renews what `PeerStatusService` knows of the other current guardians. */
  async probeGuardians(): Promise<void> {
    const membership = await this.federation.find();
    if (membership === null) return;
    const own = this.federation.ownPosition(membership).index;
    const others = membership.current.guardians.map(({ index }) => index).filter((index) => index !== own);
    await this.#probeOthers(membership, others);
  }

  /** Whether this node is ready and, if not, why. */
  async #readiness(
    membership: Membership,
  ): Promise<Pick<FederationStatus, 'acting' | 'pausedBy' | 'putBack' | 'superseded' | 'outdatedKeysEpoch'>> {
    const outdatedKeysEpoch = this.federation.findOutdatedEpoch(membership);
    if (outdatedKeysEpoch !== null) return { acting: false, putBack: null, superseded: false, outdatedKeysEpoch };
    // A departed guardian is up to date, but never ready.
    const acting = this.readiness.isReady && this.federation.findSelf(membership.current) !== null;
    const putBack = await this.instance.describe(membership);
    const status = { acting, putBack, superseded: putBack === null && this.federation.isSuperseded };
    if (!acting) return status;
    if (hasRecordGap(memoryOf(membership))) return { ...status, pausedBy: 'restore' };
    return (await this.freeze.find()) === null ? status : { ...status, pausedBy: 'reshare' };
  }

  async #storageFault(): Promise<Pick<FederationStatus, 'storageFault'>> {
    const storageFault = (await this.storage.findFault()) ?? this.storage.obstacle;
    return storageFault === null ? {} : { storageFault };
  }

  /** Probes peers. Returns the error codes of those that failed or are not ready, by index. */
  async #probeOthers(membership: Membership, others: readonly number[]): Promise<ReadonlyMap<number, string>> {
    const problems = new Map<number, string>();
    await Promise.all(
      others.map(async (index) => {
        try {
          const hello = await this.hello.probeMember(membership, index, HELLO_TIMEOUT_MS);
          await this.status.noteSuccess(index, hello);
          if (hello.unready !== undefined) problems.set(index, hello.unready);
        } catch (error) {
          if (!(error instanceof HelloError)) throw error;
          this.status.noteFailure(index);
          this.status.noteProbe(index, error.code);
          problems.set(index, this.status.hasOutdatedKeys(index) ? 'KEYS_OUTDATED' : error.code);
        }
      }),
    );
    return problems;
  }
}
