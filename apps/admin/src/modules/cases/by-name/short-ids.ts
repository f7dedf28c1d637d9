import type { CaseView } from '@wardkeep/operator';
import { createContext, useContext } from 'react';
import { currentVersions } from '../case-state.js';

/** The backups of the case that is shown. */
export const ShownBackups = createContext<CaseView['backups']>([]);

/** Names an item by the start of its id. A backup that is locked by a name gets a number, because its id is a ground for a match. */
export function shortIdOf(backups: CaseView['backups'], backupId: string): string {
  if (!backups.some((each) => each.backupId === backupId && each.byName !== undefined)) return backupId.slice(0, 8);
  return String(currentVersions({ backups }).findIndex((each) => each.backupId === backupId) + 1);
}

export function useShortId(): (backupId: string) => string {
  const backups = useContext(ShownBackups);
  return (backupId) => shortIdOf(backups, backupId);
}
