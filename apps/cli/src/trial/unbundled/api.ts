/** The types of `wardkeep/trial`. They import nothing, so that they need no other package. */

/** Which guardians act on which claims. */
export interface ClaimChoice {
  /** Defaults to every claim that is still open. */
  readonly claimId?: string | undefined;
  /** Their numbers, from 1. Defaults to all that are running. */
  readonly guardians?: readonly number[] | undefined;
}

/** How guardians tie backups to a claim. */
export interface MatchChoice extends ClaimChoice {
  /** The number or address that the claimant states. With it they know nothing else of her, so the seed is `doubted`. */
  readonly contact?: string | undefined;
  /** When she lost her phone, in milliseconds since 1970. Defaults to now. */
  readonly lostAt?: number | undefined;
}

/** A report of a stolen device. */
export interface TheftChoice extends ClaimChoice {
  /** From when the thief had it, in milliseconds since 1970. Defaults to now. */
  readonly since?: number | undefined;
}

/** A person, as in `protectWallet`. */
export interface TrialIdentity {
  readonly surname: string;
  readonly givenNames: string;
  readonly dateOfBirth: string;
}

/** A warning that a guardian has sent to an owner's phone. Its text has the link that `vetoFromWarning` takes. */
export interface TrialWarning {
  readonly from: string;
  readonly to: string;
  readonly text: string;
}

export interface TrialGuardian {
  readonly name: string;
  readonly url: string;
  /** The node's folder, for the `--dir` of any other `wardkeep` command. */
  readonly dir: string;
  readonly isRunning: boolean;
}

/** The state of a trial, which every call returns. */
export interface TrialStatus {
  /** The trial's folder, for the `--dir` of `wardkeep trial`. */
  readonly dir: string;
  /** A Wardkeep invite for 1,000 owners. It lasts a year of the trial's time. */
  readonly invite: string;
  /** The address of the portal. */
  readonly home: string;
  /** A file with the milliseconds by which the trial is ahead of this machine, as a decimal number. */
  readonly clockFile: string;
  /** The trial's time, in milliseconds since 1970. */
  readonly now: number;
  readonly guardians: readonly TrialGuardian[];
  /** Oldest first. */
  readonly warnings: readonly TrialWarning[];
}

/**
 * What a test can have the guardians do. Each call resolves once the running guardians show its effect, and rejects with an
 * error that has a `code`.
 */
export interface TrialCalls {
  /** Changes nothing. */
  status(): Promise<TrialStatus>;
  /** Guardians approve claims, and warn the owner. They believe whatever the claimant has typed. */
  approve(choice?: ClaimChoice): Promise<TrialStatus>;
  /** Guardians reject claims. */
  reject(choice?: ClaimChoice): Promise<TrialStatus>;
  /** Guardians who have approved match the backups that are locked by a name, and confirm the heirs. */
  match(choice?: MatchChoice): Promise<TrialStatus>;
  /** Moves the time ahead by so many milliseconds. */
  skip(ms: number): Promise<TrialStatus>;
  /** Moves the time to just after the last wait that is running. */
  skipWait(): Promise<TrialStatus>;
  /** @param guardian - its number, from 1 */
  stopGuardian(guardian: number): Promise<TrialStatus>;
  /** Starts a stopped guardian with its data. It catches up only if enough others are running. */
  startGuardian(guardian: number): Promise<TrialStatus>;
  /** A guardian is told that this person has died. */
  reportDeath(identity: TrialIdentity): Promise<TrialStatus>;
  /** Guardians who have approved a claim override the key of the owner's former device. */
  reportStolen(choice?: TheftChoice): Promise<TrialStatus>;
  /** The guardians declare that they are closing their federation. */
  windDown(): Promise<TrialStatus>;
  /** Every guardian writes a share file. */
  saveCopies(): Promise<TrialStatus>;
  /** A fire: every guardian is restored from the last `saveCopies`, and forgets what followed. */
  restoreCopies(): Promise<TrialStatus>;
  /** Restored guardians restart all waits. Until then no claim has a date, and afterwards open ones need new approvals. */
  restartWaits(): Promise<TrialStatus>;
}

/** A running trial federation. */
export interface Trial extends TrialCalls, Pick<TrialStatus, 'dir' | 'invite' | 'home'> {
  /** The trial's time. Pass it to `clientContext` as `clock`. */
  readonly clock: {
    now(): number;
    sleep(ms: number, signal?: AbortSignal): Promise<void>;
  };
  /** Stops the guardians and erases their data. That also happens when this process ends. */
  close(): Promise<void>;
}

export interface TrialOptions {
  /** 3 to 12, of whom a majority decides. Defaults to 3. */
  readonly guardians?: number | undefined;
}
