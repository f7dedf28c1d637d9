/** What the sheet shows of the protocol's `EstateRecord`, which this package cannot import. Times are milliseconds since 1970. */

export interface Person {
  readonly givenNames: string;
  readonly surname: string;
  readonly dateOfBirth: string;
}

interface Signed {
  /** The guardian's. */
  readonly name: string;
  readonly at: number;
}

export interface Evidence extends Signed {
  readonly check: 'issuer' | 'register' | 'original' | 'copy' | null;
  readonly papers: readonly ('identity' | 'death' | 'appointment' | 'court-order' | 'other')[];
}

export interface Vote extends Signed {
  readonly decision: 'approve' | 'reject';
  readonly method: 'in-person' | 'video' | 'known-personally' | null;
  readonly documents: readonly string[];
  readonly diedOn: string | null;
  readonly counts: boolean;
}

export interface Release {
  readonly id: string;
  readonly claim: 'this' | 'other' | 'recovery';
  readonly to: Person | null;
  readonly at: number;
  readonly by: readonly Pick<Signed, 'name'>[];
  readonly isComplete: boolean;
  readonly isEarlierVersion: boolean;
}

export interface Item {
  readonly backupId: string;
  readonly committedAt: number;
  readonly state: 'ready' | 'waiting' | 'incomplete' | 'unconfirmed' | 'stopped' | 'disputed' | 'ended' | 'unknown';
  readonly opensAt: number | null;
  readonly releases: readonly Release[];
  readonly mayLackReleases: boolean;
}

export interface EstateFacts {
  readonly asOf: number;
  readonly reportedBy: readonly string[];
  readonly federation: string;
  readonly words: readonly string[];
  readonly status: 'approved' | 'stopped' | 'rejected' | 'withdrawn' | 'expired' | 'unknown';
  readonly deceased: readonly Person[];
  readonly claimant: Person | null;
  readonly diedOn: string | null;
  readonly evidence: readonly Evidence[];
  readonly votes: readonly Vote[];
  readonly items: readonly Item[];
  readonly mayLackEntries: boolean;
}
