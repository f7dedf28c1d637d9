import { LIMITS } from '@wardkeep/protocol/internal';
import type { Command } from 'commander';
import * as z from 'zod';
import { CliError } from '../command/cli-error.js';
import { defineCommand, type Session } from '../command/define-command.js';
import { IDENTITY_HELP } from '../input/identity.js';
import { consoleOf, DIR_OPTION, dirField } from '../node/node-console.js';
import { formatDuration } from '../terminal/time.js';
import { caseOutcome, chooseBackup, CLAIM_ARGUMENT, getCase } from './find-case.js';
import { BACKUP_OPTION, MEETING_OPTIONS, meetingFields, readMeeting } from './meeting-options.js';
import { reviewAndConfirm } from './review-case.js';

const HELP = `The claimant proves no secret, so ask whom the will names before you reveal anything, and make sure that they are not an heir.
They take it over, unopened, at least ${formatDuration(LIMITS.matchedWillSeconds)} after enough guardians have matched it.`;

/** `case match-will`. */
export function defineMatchWillCommand(group: Command, session: Session): void {
  defineCommand(group, session, {
    usage: 'match-will <claim>',
    args: [CLAIM_ARGUMENT],
    summary: "confirm that a will belongs to a recovery's claimant, after meeting them again",
    help: `${HELP}\n${IDENTITY_HELP}`,
    options: { ...DIR_OPTION, ...BACKUP_OPTION, ...MEETING_OPTIONS },
    schema: z.strictObject({
      dir: dirField,
      backup: z.string().optional(),
      ...meetingFields,
    }),
    async run({ options: { dir, backup, ...meeting }, args: [claim = ''], terminal }) {
      const node = consoleOf(dir);
      const { claimId, wills } = await reviewAndConfirm(node, claim, terminal);
      if (wills === undefined)
        throw new CliError('USAGE', 'this case shows no will: it must be a recovery that a quorum has approved');
      const { backupId } = chooseBackup({ backups: wills }, backup);
      const met = await readMeeting(meeting, terminal, () => getCase(node, claimId));
      return caseOutcome(
        await node.send('matchWill', {
          params: { claimId },
          body: { backupId, ...met },
        }),
      );
    },
  });
}
