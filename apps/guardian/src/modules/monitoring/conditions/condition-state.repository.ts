import { Injectable } from '@nestjs/common';
import { z } from 'zod';
import type { Tx } from '../../../platform/database/index.js';
import { SettingsRepository } from '../../../platform/settings/settings.repository.js';
import { conditionState, type ConditionStates } from './condition-state.js';

/** Not part of a share file: a restored node is on another machine, and finds its own conditions. */
const NAME = 'health/conditions';
const Stored = z.record(z.string(), conditionState);

/** The pending and raised conditions, shared by all processes of a guardian. Readable while the node is sealed. */
@Injectable()
export class ConditionStateRepository {
  constructor(private readonly settings: SettingsRepository) {}

  async find(tx?: Tx): Promise<ConditionStates> {
    const text = await this.settings.find(NAME, tx);
    return text === null ? {} : Stored.parse(JSON.parse(text));
  }

  save(tx: Tx, states: ConditionStates): Promise<void> {
    return this.settings.save(tx, NAME, JSON.stringify(states));
  }
}
