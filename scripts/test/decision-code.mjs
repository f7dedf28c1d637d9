/** The decision code: the derivation of an owner's state, and the pure rules that it, releases and erasure call. */
export const DECISION_CODE = Object.freeze(
  [
    'owner',
    'backups/applicable-policies.ts',
    'backups/backup-history.ts',
    'backups/owner-rights.ts',
    'backups/succession.ts',
    'backups/version-rules.ts',
    'claims/backup-state.ts',
    'claims/certificate.ts',
    'claims/claim-rules.ts',
    'claims/claim-state.ts',
    'claims/vote.ts',
    'inheritance/certificate-time.ts',
    'inheritance/death-checks.ts',
    'inheritance/heirs-certificate.ts',
    'inheritance/heirs-state.ts',
    'inheritance/heirs-terms.ts',
    'inheritance/names.ts',
    'inheritance/override-for-heirs.ts',
    'inheritance/waiting.ts',
    'membership/federation-size.ts',
    'membership/terms.ts',
    'recovery/policy-in-force.ts',
    'recovery/veto.ts',
    'recovery/will-take-over.ts',
    'rehearsal/rehearsal.ts',
    'release/attempt.ts',
    'release/claimable-versions.ts',
    'release/guess-limit.ts',
    'release/release-decision.ts',
    'release/ticket.ts',
    'replication/owner-history.ts',
  ].map((path) => `libs/protocol/src/${path}`),
);

/** The percentage of its mutants that tests must kill. */
export const REQUIRED_SCORE = 90;
