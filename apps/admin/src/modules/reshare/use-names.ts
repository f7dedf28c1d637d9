import type { ReshareView } from '@wardkeep/operator';
import { useAdminQuery } from '../../api/queries.js';
import { guardianName } from '../federation/find-self.js';

/** Looks up guardian names across all epochs, including the next. Indexes are never reused. */
export function useNames({ successor }: Pick<ReshareView, 'successor'>): (indexes: readonly number[]) => string[] {
  const configs = useAdminQuery('configHistory').data?.configs ?? [];
  const guardians = [successor, ...configs].flatMap((config) => config.guardians);
  return (indexes) => indexes.map((index) => guardianName(guardians, index));
}
