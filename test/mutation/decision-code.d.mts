/** The decision code: the derivation of an owner's state, and the pure rules that it, releases and erasure call. */
export declare const DECISION_CODE: readonly string[];
/** The percentage of its mutants that tests must kill. */
export declare const REQUIRED_SCORE = 90;
//# sourceMappingURL=decision-code.d.mts.map