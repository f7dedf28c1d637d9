/** Public routes by name: method and path. */
export const PUBLIC_ROUTES = Object.freeze({
  federation: { method: 'GET', path: '/v1/federation' },
  currency: { method: 'POST', path: '/v1/federation/currency' },
  stage: { method: 'POST', path: '/v1/enrolments/stage' },
  commit: { method: 'POST', path: '/v1/enrolments/commit' },
  checkUp: { method: 'POST', path: '/v1/owner/check-up' },
  queryRehearsal: { method: 'POST', path: '/v1/rehearsals/query' },
  ticketRehearsal: { method: 'POST', path: '/v1/rehearsals/ticket' },
  evaluateRehearsal: { method: 'POST', path: '/v1/rehearsals/evaluate' },
  carry: { method: 'POST', path: '/v1/statements' },
  openClaim: { method: 'POST', path: '/v1/claims' },
  nameEvidence: { method: 'POST', path: '/v1/claims/evidence-list' },
  evidence: { method: 'POST', path: '/v1/claims/evidence' },
  queryClaim: { method: 'POST', path: '/v1/claims/query' },
  ticket: { method: 'POST', path: '/v1/attempts/ticket' },
  evaluate: { method: 'POST', path: '/v1/attempts/evaluate' },
  release: { method: 'POST', path: '/v1/releases' },
} as const);
