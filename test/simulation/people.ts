// The people of a life. Their records extend the oracle's with what only the real system needs: devices, ids and secrets.
import type { ClientContext } from '@wardkeep/client/internal';
import type { BackupId, Plan, StatementId } from '@wardkeep/protocol/internal';
import type { Backup, Claim, Kind, Version } from './oracle/history.js';
import type { Guardian } from './world/guardian.js';

export const OWNERS = 'Ada Ben Cleo Dov Edda Femi Gus Hana Ivo Jun Kai Lena Milo Nora Otis Pia'.split(' ');

/** Owners name the first two as executors, a thief names himself, and nobody ever names the stranger. */
export const EXECUTORS = ['Eva', 'Finn'] as const;
export const THIEF = 'Thief';
export const STRANGER = 'Stranger';
/** Has false papers in the owner's name, and can only guess. */
export const IMPOSTOR = 'Impostor';

export const identityOf = (name: string) => ({ surname: 'Keller', givenNames: name, dateOfBirth: '1980-02-29' });

export interface RealVersion extends Version {
  /** Such as "Ada's version 2". */
  readonly name: string;
  readonly manifestId: StatementId;
  readonly secret: string;
  readonly phrases: Readonly<Record<Kind, string>>;
  readonly isByThief: boolean;
  /** Guardians that do not hold it intact, and since when. */
  readonly damagedOn: Map<Guardian, number>;
  /** Guardians that were seen to hold it after they should have erased it, and when. */
  readonly overdueOn: Map<Guardian, number>;
  /** Whether it was damaged on more guardians than the federation tolerates. */
  isLost: boolean;
}

export interface RealClaim extends Claim {
  readonly name: string;
  readonly owner: Owner;
  readonly claimId: StatementId;
  readonly device: ClientContext;
  isReleased: boolean;
  /** How many more audits probe it after it may have been closed. */
  auditsLeft: number;
}

export interface Owner extends Backup {
  readonly name: string;
  readonly versions: RealVersion[];
  readonly claims: RealClaim[];
  backupId: BackupId | null;
  /** The device with the owner key in force, and who has it. */
  device: ClientContext;
  holder: 'owner' | 'thief' | 'nobody';
  /** A stolen device whose key a recovery has replaced. */
  replacedDevice: ClientContext | null;
  diedAt: number | null;
  /** Everybody who was ever named, so that a person keeps one digest. */
  executors: Plan['executors'];
  /** When a command last chose this owner. */
  activeAt: number;
}

export const newestOf = (owner: Owner): RealVersion => owner.versions.at(-1)!;

/** The version whose phrase a claimant knows or guesses at. */
export const targetOf = ({ owner, claimant }: RealClaim): RealVersion =>
  claimant === THIEF || claimant === IMPOSTOR ? newestOf(owner) : owner.versions.findLast((each) => !each.isByThief)!;
