import {
  checkInForOwner,
  checkUp,
  deleteBackup,
  dropEnrolment,
  exposuresOf,
  FederationSplitError,
  findWarnedClaim,
  finishEnrolments,
  haveOtherKeys,
  isInOtherEpoch,
  isPendingError,
  pendingActsOf,
  readState,
  unfinishedChangesIn,
  refreshFederation,
  TooFewGuardiansError,
  veto,
  vetoFromWarning,
} from '@wardkeep/client/internal';
import { LIMITS, verificationWords } from '@wardkeep/protocol/internal';
import type { Command } from 'commander';
import { z } from 'zod';
import { CliError } from '../command/cli-error.js';
import { defineCommand, failingWith, type Session } from '../command/define-command.js';
import { STATE_OPTION, stateField, withDevice } from '../command/device-state.js';
import { formatDuration, formatTime } from '../terminal/time.js';
import { checkUpLines, findUnknownClaimsError, checkUpView } from './check-up.view.js';
import { enrolmentLines } from './pending-enrolments.view.js';
import { chooseOwnBackup, chooseOwner, findUnfinished, OWN_BACKUP_OPTION, willIdsOf } from './choose-backup.js';
import { unwarnedLines } from '../notifications/mail.command.js';
import { addAnswerCommand } from './answer.command.js';
import { addKitCommand } from './kit.command.js';
import { nameLockTasks } from './name-lock.view.js';
import { askingAboutClaims } from './open-claims.js';
import { addEraseCommand } from './erase.command.js';
import { addPendingCommand } from './pending.command.js';
import { addRehearseCommand } from './rehearse.command.js';
import { findShortageError } from './shortage.view.js';
import { addTestPhraseCommand } from './test-phrase.command.js';
import { chooseClaim, MIN_ID_PREFIX, vetoEach, vetoLines } from './veto-claim.js';
import { addKeepCommand, unfinishedChangeLines } from './unfinished-changes.js';
import { fetchUnrestored, unrestoredLines } from './unrestored.js';

const UNCONFIRMED_VETO =
  'NOT CONFIRMED: too few guardians have confirmed your veto, so the claim may go on. Run wardkeep veto again until it succeeds, and call your guardians, who can pause or reject the claim.';

/** `check-up`, `check-in`, `rehearse`, `veto`, `delete` and `erase`. */
export function addOwnBackupCommands(program: Command, session: Session): void {
  defineCommand(program, session, {
    usage: 'check-up',
    summary: 'verify that every guardian holds its part, and check for claims',
    help: 'It first finishes any enrolment or renewal of the last four weeks that waited for an unreachable guardian. It fails if guardians have lost a backup or its last change, or if too few prove that they hold it.',
    options: { ...STATE_OPTION },
    schema: z.strictObject({ state: stateField }),
    async run(call) {
      const { enrolments, found, unrestored, state } = await withDevice(call, call.options.state, async (context) => {
        const attempts = await finishEnrolments(context);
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

  defineCommand(program, session, {
    usage: 'check-in',
    summary: 'tell the guardians that you are alive; to stop a claim, use veto',
    help: 'While a claim of your death is open, it asks who you are, and then vetoes that claim. Without a terminal it fails instead.',
    options: {
      ...STATE_OPTION,
      '--backup <id>': 'any one of your backups; required if this folder may hold several people’s',
    },
    schema: z.strictObject({ state: stateField, backup: z.string().optional() }),
    async run(call) {
      const { state, backup } = call.options;
      const { backupIds, at, outcomes } = await withDevice(call, state, async (context) => {
        const chosen = await chooseOwner(context, backup);
        return askingAboutClaims(context, call.terminal, () =>
          checkInForOwner(context, [chosen.backupId], chosen.federationId),
        );
      });
      return {
        json: { backupId: backupIds[0], backupIds, at, guardians: outcomes },
        text: backupIds.map((backupId) => `Checked in for backup ${backupId}: ${formatTime(at)}.`),
      };
    },
  });

  addRehearseCommand(program, session);
  addTestPhraseCommand(program, session);
  addAnswerCommand(program, session);
  addKitCommand(program, session);
  addKeepCommand(program, session);

  defineCommand(program, session, {
    usage: 'veto [claim]',
    args: [
      `claim id, its first ${String(MIN_ID_PREFIX)} or more characters, six words, or the link in a warning; optional if there is only one claim`,
    ],
    summary: 'stop a claim on your backups that you did not open',
    options: {
      ...STATE_OPTION,
      '--backup <id>': 'send the veto for this backup only; it counts for the others of the same owner key too',
    },
    schema: z.strictObject({ state: stateField, backup: z.string().optional() }),
    async run(call) {
      const { state, backup } = call.options;
      const warnIfUnconfirmed = (error: unknown): never => {
        if (error instanceof TooFewGuardiansError || error instanceof FederationSplitError || isPendingError(error))
          call.terminal.err(`${UNCONFIRMED_VETO}\n`);
        throw error;
      };
      const { claimId, backupIds, guardians, text } = await withDevice(call, state, async (context) => {
        const warned = findWarnedClaim(call.args[0] ?? '');
        const vetoUnseen = async (id: string) => {
          const outcomes = await vetoFromWarning(context, id).catch(warnIfUnconfirmed);
          const isVoid = outcomes.some((outcome) => outcome.isVoid);
          const lines = isVoid
            ? vetoLines([], { claimId: id, backupIds: [] }, true)
            : [`Vetoed: the claim “${verificationWords(id).join(' ')}” cannot open the backups in this folder.`];
          return { claimId: id, backupIds: [], guardians: outcomes, text: lines };
        };
        // The check-up delivers these, and then shows their claims as ended.
        const unconfirmed = pendingActsOf(await readState(context)).flatMap(({ type, claimId }) =>
          type === 'veto' ? (claimId ?? []) : [],
        );
        const found = await checkUp(context).catch((error: unknown) => {
          if (warned === null || !(error instanceof FederationSplitError)) throw error;
          return warned;
        });
        if (typeof found === 'string') return vetoUnseen(found);
        if (warned !== null && found.claims.every((claim) => claim.claimId !== warned)) return vetoUnseen(warned);
        const unknownClaims = findUnknownClaimsError(found);
        if (found.claims.length === 0 && unknownClaims !== null) {
          // After a reshare that this device has missed, only the refresh can name the guardians that are missing.
          if (isInOtherEpoch(found.outcomes) && !haveOtherKeys(found.outcomes))
            await refreshFederation(context).catch(warnIfUnconfirmed);
          throw unknownClaims;
        }
        const { claims } = checkUpView(found);
        const only = backup === undefined ? undefined : await chooseOwnBackup(context, backup);
        const chosen = chooseClaim(claims, warned ?? call.args[0], only?.backupId, unconfirmed);
        const submit = (backupId: string) => veto(context, { claimId: chosen.claimId, backupId });
        const results = await vetoEach(chosen.backupIds, submit, call.terminal).catch(warnIfUnconfirmed);
        const voided = results.find((outcomes) => outcomes.some(({ isVoid }) => isVoid));
        return {
          ...chosen,
          guardians: voided ?? results[0] ?? [],
          text: vetoLines(claims, chosen, voided !== undefined),
        };
      });
      return {
        json: { claimId, backupId: backupIds[0], backupIds, words: verificationWords(claimId), guardians },
        text,
      };
    },
  });

  defineCommand(program, session, {
    usage: 'delete',
    summary: `close a backup to new claims after ${formatDuration(LIMITS.ownerChangeSeconds)} (${formatDuration(LIMITS.looserInheritanceSeconds)} if heirs can open it)`,
    help: 'This erases nothing, because a thief could do it too. Guardians keep the backup until you run erase and meet them. An enrolment that was never finished is discarded at once.',
    options: { ...STATE_OPTION, ...OWN_BACKUP_OPTION },
    schema: z.strictObject({ state: stateField, backup: z.string().optional() }),
    async run(call) {
      const { state, backup } = call.options;
      const confirm = async (label: string): Promise<void> => {
        if (!call.terminal.isInteractive) return;
        const answer = await call.terminal.ask(`Delete the backup “${label}”? Type delete: `);
        if (answer !== 'delete') throw new CliError('NOT_CONFIRMED', 'nothing was deleted');
      };
      return withDevice(call, state, async (context) => {
        const unfinished = findUnfinished(await readState(context), backup);
        if (unfinished !== undefined) {
          await confirm(unfinished.label);
          await dropEnrolment(context, unfinished.backupId);
          return {
            json: { backupId: unfinished.backupId, effectiveAt: context.clock.now(), guardians: [] },
            text: [`Discarded the unfinished enrolment ${unfinished.backupId}.`],
          };
        }
        const { backupId, federationId, label } = await chooseOwnBackup(context, backup);
        await confirm(label);
        const { effectiveAt, outcomes } = await deleteBackup(context, backupId, federationId);
        return {
          json: { backupId, effectiveAt, guardians: outcomes },
          text: [
            `Deleted backup ${backupId}. After ${formatTime(effectiveAt)}, no new claim opens it.`,
            `It is closed, not erased. To have your guardians erase it: wardkeep erase --backup=${backupId}`,
          ],
        };
      });
    },
  });

  addEraseCommand(program, session);
  addPendingCommand(program, session);
}
