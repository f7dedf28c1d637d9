/** What a caller gives for one version of a backup. */
import type { SecretBytes } from '@wardkeep/crypto/internal';
import type { IdentityInput, InheritancePolicy, LookupId, Plan, RecoveryPolicy } from '@wardkeep/protocol/internal';
import type { SecretToEnrol, VaultShareConflict } from '../inspect-vault-shares.js';

/** The contents of one backup version. */
export interface VersionToEnrol {
  /** The owner's identity as written in their identity document, or a lookup id already derived from it. */
  readonly identity: IdentityInput | LookupId;
  /** Stores the name in the device state, to tell whose item this is. By default, only if the device has the backup's name. */
  readonly remembersName?: boolean | undefined;
  /** The memorable information as typed; null for a will, which only heirs can open. Required unless `lock` is given. */
  readonly memorable?: string | null | undefined;
  /**
   * Locks the backup by the owner's name instead of memorable information. She has nothing to remember, but t dishonest or
   * deceived guardians can open it. It needs `identity` as written, and takes no phrase for heirs.
   */
  readonly lock?: 'name' | undefined;
  /**
   * With `lock`: the program has her save a kit with this backup's id, and then calls `recordKit`. Required if she has given
   * neither a phone number with its country code nor a mail address, and has not joined with her slip.
   */
  readonly savesKit?: boolean | undefined;
  /**
   * With `lock`: the owner did not ask for this version, so it is no sign of life. During a claim or a death notice the call
   * throws `UPDATE_PUT_OFF`.
   */
  readonly isUnattended?: boolean | undefined;
  readonly secrets: readonly SecretToEnrol[];
  /** Vault share conflicts that the owner has accepted. */
  readonly despite?: readonly VaultShareConflict[] | undefined;
  /** The user's name for the backup. Defaults to the label of the first secret. */
  readonly label?: string | undefined;
  /** Release conditions of the recovery path. Missing fields default to the federation's policies. */
  readonly policy?: RecoveryPolicy | undefined;
  /** The owner's contact text, sealed to each guardian. An e-mail address in it gets warnings. `plan` overrides it. */
  readonly contact?: string | undefined;
  /** The address at which guardians warn the owner of a claim. It overrides the one in `contact`, `plan` or the previous version. */
  readonly mail?: string | undefined;
  /** The language of warnings, ISO 639-1. Defaults to the previous one, or English. */
  readonly language?: string | undefined;
  /** Information that guardians need to handle a claim, sealed to each of them. */
  readonly plan?: Plan | undefined;
  /** The inheritance path. Null removes an existing one. */
  readonly inheritance?: InheritanceToEnrol | null | undefined;
}

/** The unlock method and release conditions for heirs. */
export interface InheritanceToEnrol {
  /** The executor phrase; null if the guardians' approval alone opens the backup. */
  readonly phrase: string | SecretBytes | null;
  /** Release conditions. Its executors come from `nameExecutors`. */
  readonly policy?: InheritancePolicy | undefined;
}
