import type { ClaimOverview } from '@wardkeep/client/browser';

/** Whether a claim is an inheritance claim. */
export const isOfHeirs = ({ sent }: Pick<ClaimOverview, 'sent'>): boolean => (sent?.heir ?? null) !== null;
