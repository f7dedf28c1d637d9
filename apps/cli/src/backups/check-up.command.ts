import {
  checkUp,
  exposuresOf,
  finishPromptEnrolments,
  pendingActsOf,
  readState,
  unfinishedChangesIn,
  waitingForAll,
} from '@wardkeep/client/internal';
import type { Command } from 'commander';
import * as z from 'zod';
import { defineAction, failingWith, type Session } from '../command/define-command.js';
import { STATE_OPTION, stateField, withDevice } from '../command/device-state.js';
import { checkUpLines, findUnknownClaimsError, checkUpView } from './check-up.view.js';
import { enrolmentLines } from './pending-enrolments.view.js';
import { willIdsOf } from './choose-backup.js';
import { unwarnedLines } from '../notifications/mail-advice.js';
import { nameLockTasks } from './name-lock.view.js';
import { findShortageError } from './shortage.view.js';
import { unfinishedChangeLines } from './unfinished-changes.js';
import { fetchUnrestored, unrestoredLines } from './unrestored.js';

export function defineCheckUpCommand(command: Command, session: Session): void {
  defineAction(command, session, {
    help: 'It first finishes any enrolment or renewal of the last four weeks that waited for an unreachable guardian. It fails if guardians have lost a backup or its last change, or if too few prove that they hold it.',
    options: { '--wait': 'wait up to 45 seconds for guardians who are slower than the others', ...STATE_OPTION },
    schema: z.strictObject({ wait: z.boolean().optional(), state: stateField }),
    async run(call) {
      const { enrolments, found, unrestored, state } = await withDevice(call, call.options.state, async (device) => {
        const context = call.options.wait === true ? waitingForAll(device) : device;
        const attempts = await finishPromptEnrolments(context);
        // The check-up is about to fail for lack of a backup, and would not say why there is none.
        if ((await readState(context)).backups.length === 0)
          for (const line of enrolmentLines(attempts)) call.terminal.err(`${line}\n`);
        return {
          enrolments: attempts,
          found: await checkUp(context),
          unrestored: await fetchUnrestored(context),
          state: await readState(context),
        };
      });
      const [exposures, pendingActs] = [exposuresOf(state), pendingActsOf(state)];
      const gone = found.backups.filter(
        ({ takenOver, deletedFrom }) => takenOver !== null || deletedFrom !== undefined,
      );
      const unfinishedChanges = await unfinishedChangesIn(
        state,
        Date.now(),
        gone.map(({ backupId }) => backupId),
      );
      const byName = nameLockTasks(state.backups);
      const view = {
        ...checkUpView(found),
        ...byName.json,
        ...(exposures.length > 0 && { exposures }),
        ...(pendingActs.length > 0 && { pendingActs }),
        ...(enrolments.length > 0 && { enrolments }),
        ...(unrestored.length > 0 && { unrestored }),
        ...(unfinishedChanges.length > 0 && { unfinishedChanges }),
      };
      const willIds = willIdsOf(state.backups);
      const text = [
        ...enrolmentLines(enrolments, state.backups),
        ...checkUpLines(view, willIds, state.claims),
        ...byName.text,
        ...(await unwarnedLines(state, found)),
        ...unrestoredLines(unrestored, 'See what is left'),
        ...unfinishedChangeLines(unfinishedChanges),
      ];
      return failingWith(call, { json: view, text }, findUnknownClaimsError(found) ?? findShortageError(found.backups));
    },
  });
}
