import type { Argon2idParams } from '@wardkeep/crypto/internal';
import type { IdentityInput } from '@wardkeep/protocol/internal';
import type { Goal, Row } from '../frame/row.js';
import type { DelayedLink } from './delayed-link.js';

export interface Enrolment {
  readonly identity: IdentityInput;
  readonly memorable: string;
  /** A mnemonic, enrolled with the kind `bip39`. */
  readonly secret: string;
  /** If set, the device has no state, and calls `joinAndEnrol`. */
  readonly invite?: string;
}

/**
 * A JavaScript engine with a build of the client. Each method starts a new instance without connections or caches, loads the
 * client, and times one call in milliseconds. `state` is the text of its `DeviceStore`.
 */
export interface Engine {
  readonly name: string;
  /** The bound on enrolment and recovery, relative to their floors. */
  readonly goal: Goal | null;
  enrol(state: string | null, enrolment: Enrolment): Promise<number>;
  /** Calls `recover` with `afterwards: 'nothing'`. */
  recover(state: string, memorable: string): Promise<{ readonly ms: number; readonly secret: string }>;
  /** As `recover`, after an untimed `claimStatus` and a reset of the link. */
  readonly recoverAfterStatus?: Engine['recover'];
  /** Starts all calls at once, and waits for the last. */
  argon2id(calls: readonly Argon2idParams[]): Promise<number>;
  /** Further figures, read after the last sample. */
  rows?(): readonly Row[];
  close(): Promise<void>;
}

/** The engine must send every request through the link. */
export type OpenEngine = (link: DelayedLink) => Promise<Engine>;
