/** The grounds on which a guardian matches a backup that is locked by a name. */
import type { BackupMatchRequest, CaseView } from '@wardkeep/operator';
import { backupIdField } from '@wardkeep/protocol/internal';
import type { Command } from 'commander';
import * as z from 'zod';
import { CliError } from '../command/cli-error.js';
import { defineCommand, type Session } from '../command/define-command.js';
import { consoleOf, DIR_OPTION, dirField } from '../node/node-console.js';
import { caseOutcome, CLAIM_ARGUMENT } from './find-case.js';
import { sinceField } from './override-date.js';
import { reviewAndConfirm } from './review-case.js';

export const GROUND_OPTIONS = {
  '--kit <id>': "for a backup without a sentence: the id on the owner's kit, or the kit's code",
  '--stated-contact <contact>': 'the number or address that the claimant says was enrolled',
  '--member <backup>': 'the id of a backup that you know this member to have enrolled',
  '--lost-at <date>': 'with a ground in a recovery: the first day or time without the phone, or "never"',
} as const;

export const groundFields = {
  kit: z.string().min(1).optional(),
  statedContact: z.string().min(1).optional(),
  member: backupIdField.optional(),
  lostAt: z
    .union([z.literal('never'), sinceField], 'must be a day such as 2026-03-01, a time with its zone, or never')
    .optional(),
};

/**
 * Reads {@link GROUND_OPTIONS}; undefined without a ground. A day counts from its start on this machine.
 *
 * @throws CliError USAGE if the date of the loss is missing, superfluous or in the future
 */
export function readGrounds(
  { kit, statedContact, member, lostAt }: z.output<z.ZodObject<typeof groundFields>>,
  { kind }: Pick<CaseView, 'kind'>,
): BackupMatchRequest | undefined {
  const grounds: BackupMatchRequest['grounds'] = [
    ...(kit === undefined ? [] : [{ kind: 'kit', code: kit } as const]),
    ...(statedContact === undefined ? [] : [{ kind: 'contact', stated: statedContact } as const]),
    ...(member === undefined ? [] : [{ kind: 'member', backupId: member } as const]),
  ];
  const needsDate = grounds.length > 0 && kind === 'recovery';
  if (needsDate && lostAt === undefined)
    throw new CliError('USAGE', 'ask when the phone was lost, and give --lost-at a day, or "never"');
  if (!needsDate && lostAt !== undefined)
    throw new CliError('USAGE', '--lost-at is for a recovery, with --kit, --stated-contact or --member');
  if (grounds.length === 0) return undefined;
  if (lostAt === undefined || lostAt === 'never') return { grounds, lostAt: null };
  const time = Date.parse(lostAt.includes('T') ? lostAt : `${lostAt}T00:00`);
  if (time < 0 || time > Date.now()) throw new CliError('USAGE', '--lost-at must be between 1970 and now');
  return { grounds, lostAt: time };
}

/** `case match-backup`. */
export function defineMatchBackupCommand(group: Command, session: Session): void {
  defineCommand(group, session, {
    usage: 'match-backup <claim>',
    args: [CLAIM_ARGUMENT],
    summary: 'match a backup without a sentence to a claim that you have approved',
    help: 'Papers alone never match. Let the claimant state the number or address, and give no hint of it.',
    options: { ...DIR_OPTION, ...GROUND_OPTIONS },
    schema: z.strictObject({ dir: dirField, ...groundFields }),
    async run({ options: { dir, ...given }, args: [claim = ''], terminal }) {
      const node = consoleOf(dir);
      const view = await reviewAndConfirm(node, claim, terminal);
      const body = readGrounds(given, view);
      if (body === undefined) throw new CliError('USAGE', 'give a ground: --kit, --stated-contact or --member');
      return caseOutcome(await node.send('matchBackup', { params: { claimId: view.claimId }, body }));
    },
  });
}
