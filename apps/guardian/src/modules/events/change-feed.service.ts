import { Inject, Injectable, type OnModuleInit } from '@nestjs/common';
import type { AdminEvent } from '@wardkeep/operator';
import { AuditRepository } from '../../platform/audit/audit.repository.js';
import { Database } from '../../platform/database/index.js';
import { LOG, type Log } from '../../platform/logging/logger.js';
import { SettingsRepository } from '../../platform/settings/settings.repository.js';
import type { RepeatingTask } from '../../platform/tasks/repeating-task.js';
import { TaskRegistry } from '../../platform/tasks/task-registry.js';
import { ConfigRepository } from '../membership/config.repository.js';
import { LogService } from '../log/log.service.js';
import { PeerStatusService } from '../peers/peer-status.service.js';
import { StatementRegistryService } from '../statements/statement-registry.service.js';
import { StatementRepository } from '../statements/statement.repository.js';

/** Interval at which the database is polled for changes made by this guardian's other processes. */
const POLL_MS = 1000;
const DEBOUNCE_MS = 50;
/** Polls for which a `cases` event is repeated: a new claim's identity check ends without storing a statement. */
const CLAIM_REPEATS = 4;
/** Makes a page that reconnects reload its data. */
const START: readonly AdminEvent[] = [{ kind: 'cases' }];

/** The database state at the last poll. */
type Position = {
  readonly statements: number;
  readonly actions: number;
  readonly evidence: string | null;
  readonly state: string;
};
type ChangeListener = (events: readonly AdminEvent[]) => void;

/** Turns database changes, by any process, into events for the admin app. Polls only while there is a subscriber. */
@Injectable()
export class ChangeFeedService implements OnModuleInit {
  readonly #listeners = new Set<ChangeListener>();
  #position: Position | undefined;
  /** Set while there is a subscriber. */
  #task: RepeatingTask | undefined;
  #repeats = 0;

  constructor(
    private readonly database: Database,
    private readonly statements: StatementRepository,
    private readonly configs: ConfigRepository,
    private readonly audit: AuditRepository,
    private readonly settings: SettingsRepository,
    private readonly logService: LogService,
    private readonly peers: PeerStatusService,
    private readonly registry: StatementRegistryService,
    @Inject(LOG) private readonly log: Log,
    private readonly taskRegistry: TaskRegistry,
  ) {}

  onModuleInit(): void {
    this.logService.onAppended(() => this.#task?.poke(DEBOUNCE_MS));
  }

  /** Calls a listener once the starting position is known, and then with every change. Returns a function that unsubscribes. */
  subscribe(listener: ChangeListener): () => void {
    this.#listeners.add(listener);
    if (this.#task === undefined) {
      this.#position = undefined;
      this.#task = this.#newTask();
      this.#task.poke();
    } else if (this.#position !== undefined) queueMicrotask(() => listener(START));
    return () => {
      this.#listeners.delete(listener);
      if (this.#listeners.size > 0) return;
      void this.#task?.stop();
      this.#task = undefined;
    };
  }

  #newTask(): RepeatingTask {
    return this.taskRegistry.create({
      work: () => this.#poll(),
      everyMs: POLL_MS,
      retryMs: POLL_MS,
      onFailure: (error) => this.log.error({ err: error }, 'cannot poll the database for changes'),
    });
  }

  async #poll(): Promise<void> {
    const before = this.#position;
    const now = await this.#read();
    this.#position = now;
    if (before === undefined) {
      for (const listener of this.#listeners) listener(START);
      return;
    }
    const events = await this.#changesSince(before, now);
    if (events.some(({ kind }) => kind === 'cases')) this.#repeats = CLAIM_REPEATS;
    else if (this.#repeats > 0) {
      this.#repeats -= 1;
      events.push({ kind: 'cases' });
    }
    const distinct = [...new Map(events.map((event) => [JSON.stringify(event), event])).values()];
    if (distinct.length > 0) for (const listener of this.#listeners) listener(distinct);
  }

  async #read(): Promise<Position> {
    const statements = await this.statements.lastSeq(this.database);
    const actions = await this.audit.lastId();
    const configs = await this.configs.listSizes();
    const peers = (await this.peers.list()).map(({ index, reachable }) => [index, reachable]);
    const state = JSON.stringify({ configs, peers });
    const evidence = await this.settings.find('newest-evidence');
    return { statements, actions, evidence, state };
  }

  async #changesSince(before: Position, now: Position): Promise<AdminEvent[]> {
    const events: AdminEvent[] = [];
    if (now.statements > before.statements) {
      const rows = await this.statements.listSubjects(this.database, before.statements, now.statements);
      events.push(
        ...rows.flatMap(({ type, claim_id: claimId }) => eventsOfStatement(this.registry.find(type)?.event, claimId)),
      );
    }
    if (now.actions > before.actions) {
      const actions = await this.audit.actionsBetween(before.actions, now.actions);
      events.push(...actions.flatMap(eventsOfAction));
    }
    if (now.evidence !== before.evidence) events.push({ kind: 'cases' });
    if (now.state !== before.state) events.push({ kind: 'federation' }, { kind: 'peers' });
    return events;
  }
}

const ACTIONS: readonly (readonly [RegExp, AdminEvent['kind']])[] = [
  [/^(operator|login|passkey|key-source)\./, 'operators'],
  [/^(federation|node|reshare)\./, 'federation'],
  [/^(invite|member)\./, 'invites'],
  [/^case\.(note|unnote|assign)$/, 'cases'],
];

/** Maps a new statement to the admin views that it invalidates. `kind` is undefined for types without a handler. */
function eventsOfStatement(kind: AdminEvent['kind'] | undefined, claimId: string | null): AdminEvent[] {
  const log: AdminEvent = { kind: 'log' };
  if (kind === undefined || kind === 'log' || kind === 'case') return [log];
  const one: AdminEvent[] = kind === 'cases' && claimId !== null ? [{ kind: 'case', id: claimId }] : [];
  return [log, { kind }, ...one];
}

/** Maps an audit action to the admin views that it invalidates. */
function eventsOfAction(action: string): AdminEvent[] {
  return ACTIONS.filter(([pattern]) => pattern.test(action)).map(([, kind]) => ({ kind }));
}
