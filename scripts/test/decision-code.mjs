/** The decision code: the `decision` folder, and the rules on quorums, guesses and interrupted renewals. */
export const DECISION_CODE = Object.freeze(
  [
    'decision',
    'backups/succession.ts',
    'membership/federation-size.ts',
    'membership/terms.ts',
    'rehearsal/rehearsal.ts',
    'release/attempt.ts',
    'release/guess-limit.ts',
    'release/ticket.ts',
    'times.ts',
  ].map((path) => `libs/protocol/src/${path}`),
);

/** The percentage of its mutants that tests must kill. */
export const REQUIRED_SCORE = 95;
