import { isErasureWaitingFor } from '@wardkeep/operator';
import type { OperatorRole } from '@wardkeep/protocol/internal';
import { useAdminQuery, useFederation } from '../api/queries.js';
import { findSelf } from '../modules/federation/find-self.js';
import { countFederationTasks } from './federation-tasks.js';

/** Counts the decisions outside cases that wait for this guardian. Only admins can make them. */
export function useAttention(role: OperatorRole): { readonly federation: number; readonly founding: number } {
  const status = useFederation().data;
  const isAdmin = role === 'admin' && status !== undefined;
  const ofMember = { isWanted: isAdmin && status.sealed };
  const ofNewcomer = { isWanted: isAdmin && !status.sealed };
  const reshares = useAdminQuery('reshares', ofMember).data?.reshares ?? [];
  const terms = useAdminQuery('terms', ofMember).data?.proposals ?? [];
  const homeTasks = Number((useAdminQuery('home', ofMember).data?.task ?? null) !== null);
  const proposals = useAdminQuery('proposals', ofNewcomer).data?.proposals ?? [];
  return {
    federation: isAdmin && status.sealed ? countFederationTasks(status, reshares, terms) + homeTasks : 0,
    founding: proposals.filter((proposal) => proposal.status === 'proposed').length,
  };
}

/** Polled, because an allowance fills without an event. */
const ALLOWANCES_EVERY_MS = 5 * 60_000;

/** Counts the requests to erase and the full allowances: all of them, and those that wait for this operator. */
export function useErasureCounts(role: OperatorRole): { readonly all: number; readonly waiting: number } {
  const status = useFederation().data;
  const self = findSelf(status?.config)?.index;
  const isWanted = status?.sealed === true && self !== undefined;
  const items = useAdminQuery('erasures', { query: {}, isWanted }).data?.items ?? [];
  const full = useAdminQuery('allowances', { everyMs: ALLOWANCES_EVERY_MS, isWanted }).data?.full ?? [];
  const asked = items.filter((item) => self !== undefined && isErasureWaitingFor(item, self));
  return { all: items.length + full.length, waiting: role === 'admin' ? asked.length + full.length : 0 };
}
