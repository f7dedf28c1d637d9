import type { Database } from '../../platform/database/index.js';
import { ConfigRepository } from '../membership/config.repository.js';
import { OperatorsRepository } from './operators.repository.js';

/**
 * Whether a node has nothing to lose: no operator, and no federation that it has joined or agreed to. A guardian that
 * is run from the console has no operator and a valid setup code, but is not fresh.
 */
export async function isFreshNode(database: Database): Promise<boolean> {
  return !(await new OperatorsRepository(database).hasAny()) && !(await new ConfigRepository(database).hasSigned());
}
