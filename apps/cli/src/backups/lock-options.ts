/** The options of `enrol` and `renew` that choose between her name and her memorable information. */
import * as z from 'zod';
import { CliError } from '../command/cli-error.js';
import { oneOf } from '../command/define-command.js';

const LOCKS = ['memorable', 'name'] as const;
export type Lock = (typeof LOCKS)[number];

export const LOCK_OPTIONS = {
  '--lock <lock>':
    'memorable, or name: you have nothing to remember, but a threshold of dishonest or deceived guardians could open the backup (default: unchanged, or memorable)',
  '--with-kit': 'with a lock by name and no phone number, email address or slip: you will save a kit with wardkeep kit',
} as const;

export const lockFields = { lock: oneOf(LOCKS).optional(), withKit: z.boolean().default(false) };

interface Given {
  readonly lock?: Lock | undefined;
  readonly withKit: boolean;
  readonly memorableFile?: string | undefined;
  readonly phraseFile?: string | undefined;
  readonly newMemorable?: boolean;
}

/**
 * @param before - the lock of the version that a renewal replaces
 * @returns whether the backup is to be locked by her name
 * @throws CliError USAGE for an option that the lock would ignore
 */
export function readsAsNameLock(
  options: Given,
  about: { readonly before: Lock | undefined; readonly isWill: boolean; readonly asksPhrase: boolean },
): boolean {
  const refuse = (message: string): never => {
    throw new CliError('USAGE', message);
  };
  if (about.isWill && options.lock !== undefined) refuse('only heirs can open this backup: omit --lock');
  if (about.isWill || (options.lock ?? about.before) !== 'name')
    return options.withKit ? refuse('--with-kit is only for --lock name') : false;
  if (options.memorableFile !== undefined || options.newMemorable === true)
    refuse('a backup that is locked by your name has no memorable information: omit it, or pass --lock memorable');
  if (options.phraseFile !== undefined || about.asksPhrase)
    refuse('a backup that is locked by your name has no phrase for heirs: name them, or pass --lock memorable');
  return true;
}
