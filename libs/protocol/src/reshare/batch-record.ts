/** A node's record of one batch of a reshare. */
import type { FederationSize, GuardianIndex } from '../membership/federation-size.js';
import type { StatementId } from '../statements/fields.js';
import { DealtBatch } from './dealt-batch.js';

/** A guardian's dealing of a batch. */
export interface DealingRecord {
  readonly id: StatementId;
  readonly dealer: GuardianIndex;
  /** Merkle root over its content, base64url. */
  readonly root: string;
}

/** The t dealings of a batch that all new guardians combine. */
export interface SelectionRecord {
  readonly id: StatementId;
  readonly dealings: readonly DealingRecord[];
}

/** A new guardian's complaint that a dealing gave it invalid sub-shares. */
export interface ComplaintRecord {
  readonly id: StatementId;
  readonly dealingId: StatementId;
  readonly dealer: GuardianIndex;
  readonly recipient: GuardianIndex;
  /** Manifest ids of the affected backups. */
  readonly bad: readonly StatementId[];
  /** The dealer's answer, with the SHA-256 of the data that it publishes. */
  readonly answer: { readonly id: StatementId; readonly digest: string } | null;
}

/** A batch that the coordinator announced, with all statements about it. */
export class BatchRecord {
  readonly dealt: DealtBatch;
  readonly dealings = new Map<StatementId, DealingRecord>();
  /** For each old guardian that could not deal, the backups for which it has no valid shares. */
  readonly lacking = new Map<GuardianIndex, ReadonlySet<StatementId>>();
  /** The new guardians that have checked each dealing, by dealing id. */
  readonly checked = new Map<StatementId, Set<GuardianIndex>>();
  readonly complaints = new Map<StatementId, ComplaintRecord>();
  readonly #judged = new Set<StatementId>();
  /** The first selection received. The one that counts in the end is the one in the course. */
  selected: SelectionRecord | null = null;

  constructor(
    readonly id: StatementId,
    readonly number: number,
    readonly manifestIds: readonly StatementId[],
    /** Time at which this node received it, in milliseconds since 1970. */
    readonly seenAt: number,
    size: FederationSize,
    recipients: readonly GuardianIndex[],
  ) {
    this.dealt = new DealtBatch(size, recipients);
  }

  /** Records a complaint. The dealing is unusable until it is answered. */
  complain(complaint: ComplaintRecord): void {
    this.complaints.set(complaint.id, complaint);
    this.dealt.complain(complaint.dealer, complaint.recipient);
  }

  /** Records the first answer by the accused dealer, and ignores all others. */
  answer(complaintId: StatementId, by: GuardianIndex, answer: NonNullable<ComplaintRecord['answer']>): void {
    const complaint = this.complaints.get(complaintId);
    if (complaint?.dealer === by && complaint.answer === null)
      this.complaints.set(complaintId, { ...complaint, answer });
  }

  /** Complaints whose answers this node has not verified yet. */
  get answered(): readonly ComplaintRecord[] {
    return [...this.complaints.values()].filter(({ id, answer }) => answer !== null && !this.#judged.has(id));
  }

  /** Records whether an answer's published data matches the dealer's commitments. */
  judge({ id, dealer, recipient }: ComplaintRecord, isValid: boolean): void {
    this.#judged.add(id);
    this.dealt.answer(dealer, recipient, isValid);
  }

  /** Whether an old guardian has dealt this batch or reported that it cannot. */
  hasHeardOf(dealer: number): boolean {
    const isDealt = [...this.dealings.values()].some((each) => each.dealer === dealer);
    return isDealt || [...this.lacking.keys()].some((index) => index === dealer);
  }
}

/** A batch with the dealings that a course uses. */
export interface SelectedBatch extends Pick<BatchRecord, 'id' | 'number' | 'manifestIds'> {
  readonly selected: SelectionRecord;
}
