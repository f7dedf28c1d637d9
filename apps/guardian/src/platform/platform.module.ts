import { type DynamicModule, Global, Module, type Provider } from '@nestjs/common';
import type { Rng } from '@wardkeep/crypto/internal';
import { AuditRepository } from './audit/audit.repository.js';
import { Clock } from './clock/clock.js';
import { RNG } from './clock/rng.js';
import { NodeConfig } from './config/node-config.js';
import { Database } from './database/index.js';
import { DatabaseReadiness } from './health/database-readiness.js';
import { DiskCapacityService } from './health/disk-capacity.service.js';
import { HealthController } from './health/health.controller.js';
import { ReadinessService } from './health/readiness.service.js';
import { ConnectionLimits } from './http/connection-limits.js';
import { Keystore } from './keystore/keystore.js';
import { LOG, type Log } from './logging/logger.js';
import { OutboxService } from './outbox/outbox.service.js';
import { OutboxRepository } from './outbox/outbox.repository.js';
import { SettingsRepository } from './settings/settings.repository.js';
import { RollbackService } from './rollback/rollback.service.js';
import { TaskRegistry } from './tasks/task-registry.js';

/** Objects created before the application starts. */
export type NodeResources = {
  readonly config: NodeConfig;
  readonly database: Database;
  readonly keystore: Keystore;
  /** Belongs to the listeners, which stay open when the application is replaced. */
  readonly connections: ConnectionLimits;
  readonly clock: Clock;
  readonly rng: Rng;
  readonly log: Log;
};

const valuesOf = (resources: NodeResources): Provider[] => [
  { provide: NodeConfig, useValue: resources.config },
  { provide: Database, useValue: resources.database },
  { provide: Keystore, useValue: resources.keystore },
  { provide: ConnectionLimits, useValue: resources.connections },
  { provide: Clock, useValue: resources.clock },
  { provide: RNG, useValue: resources.rng },
  { provide: LOG, useValue: resources.log },
];

const VALUES = [NodeConfig, Database, Keystore, ConnectionLimits, Clock, RNG, LOG];
/** Providers without background work of their own, which a sealed node has too. */
const PASSIVE = [AuditRepository, DatabaseReadiness, ReadinessService, SettingsRepository, TaskRegistry];
const ACTIVE = [DiskCapacityService, OutboxService, RollbackService];

/** Global infrastructure that every module can inject. */
@Global()
@Module({})
export class PlatformModule {
  /** The platform of an unsealed node. */
  static with(resources: NodeResources): DynamicModule {
    return {
      module: PlatformModule,
      controllers: [HealthController],
      providers: [...valuesOf(resources), ...PASSIVE, ...ACTIVE, OutboxRepository],
      exports: [...VALUES, ...PASSIVE, ...ACTIVE],
    };
  }

  static sealed(resources: NodeResources): DynamicModule {
    return {
      module: PlatformModule,
      providers: [...valuesOf(resources), ...PASSIVE],
      exports: [...VALUES, ...PASSIVE],
    };
  }
}
