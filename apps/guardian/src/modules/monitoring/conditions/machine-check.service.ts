import { Injectable } from '@nestjs/common';
import { NodeConfig } from '../../../platform/config/node-config.js';
import { Database } from '../../../platform/database/index.js';
import { Keystore } from '../../../platform/keystore/index.js';
import { type ConditionCheck, finding, type Observations } from './condition-state.js';

const MIB = 1024 * 1024;
/** Space above `freeBytesFloor` below which operators are warned. */
export const DISK_MARGIN_BYTES = 1024 * MIB;

/** The seal and the disk. */
@Injectable()
export class MachineCheckService implements ConditionCheck {
  constructor(
    private readonly config: NodeConfig,
    private readonly database: Database,
    private readonly keystore: Keystore,
  ) {}

  async observe(): Promise<Observations> {
    const { freeBytesFloor } = this.config.file;
    const free = await this.database.freeBytes();
    const inMib = (bytes: number): string => `${String(Math.floor(bytes / MIB))} MiB`;
    return {
      'node-sealed': this.keystore.isSealed ? finding('The root key is not in memory.') : null,
      'disk-space':
        free < freeBytesFloor + DISK_MARGIN_BYTES
          ? finding(`${inMib(free)} are free. New work is rejected below ${inMib(freeBytesFloor)}.`, { count: free })
          : null,
    };
  }
}
