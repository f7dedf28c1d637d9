/** Progress events of operations. */
import type { OutcomeKind } from './outcome.js';

/** The steps of operations, in the order in which they occur. */
export type ProgressStep =
  | 'find-federation'
  | 'check-currency'
  | 'derive-keys'
  | 'seal-parts'
  | 'stage'
  | 'commit'
  | 'check-up'
  | 'carry'
  | 'open-claim'
  | 'send-evidence'
  | 'query-claim'
  | 'ticket'
  | 'evaluate'
  | 'release'
  | 'open-backup'
  | 'install-owner-key';

/** A progress event, for display to a waiting user. */
export type ProgressEvent =
  | { readonly step: ProgressStep; readonly state: 'begun' | 'done' }
  /** A request to one guardian has finished, successfully or not. */
  | {
      readonly step: ProgressStep;
      readonly state: 'answered';
      readonly index: number;
      readonly outcome: OutcomeKind;
      /** Set with `unreachable` if the guardian is not offline, but has asked to wait. */
      readonly isBusy?: true;
    }
  /** A large payload is being sent or received. The figures cover all guardians, and fall when a request fails. */
  | {
      readonly step: ProgressStep;
      readonly state: 'transferring';
      readonly doneBytes: number;
      readonly totalBytes: number;
    }
  /** One guardian has too many requests, from this network or in all. He works, and is asked again after `waitMs`. */
  | { readonly step: ProgressStep; readonly state: 'waiting'; readonly index: number; readonly waitMs: number }
  /** One guardian is in an epoch transition and is retried until it ends, which can take minutes. */
  | { readonly step: ProgressStep; readonly state: 'renewing'; readonly index: number };

export type ProgressListener = (event: ProgressEvent) => void;
