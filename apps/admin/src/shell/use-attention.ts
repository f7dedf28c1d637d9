import type { OperatorRole } from '@wardkeep/protocol/internal';
import { useAdminQuery, useFederation } from '../api/queries.js';
import { countFederationTasks } from './federation-tasks.js';

/** Counts the decisions outside cases that wait for this guardian. Only admins can make them. */
export function useAttention(role: OperatorRole): { readonly federation: number; readonly founding: number } {
  const status = useFederation().data;
  const isAdmin = role === 'admin' && status !== undefined;
  const ofMember = { isWanted: isAdmin && status.sealed };
  const ofNewcomer = { isWanted: isAdmin && !status.sealed };
  const reshares = useAdminQuery('reshares', ofMember).data?.reshares ?? [];
  const terms = useAdminQuery('terms', ofMember).data?.proposals ?? [];
  const proposals = useAdminQuery('proposals', ofNewcomer).data?.proposals ?? [];
  return {
    federation: isAdmin && status.sealed ? countFederationTasks(status, reshares, terms) : 0,
    founding: proposals.filter((proposal) => proposal.status === 'proposed').length,
  };
}
