import {
  checkUp,
  checkUpFully,
  FederationSplitError,
  findWarnedClaim,
  haveOtherKeys,
  isInOtherEpoch,
  isPendingError,
  isSlow,
  pendingActsOf,
  readState,
  refreshFederation,
  TooFewGuardiansError,
  veto,
  vetoFromWarning,
} from '@wardkeep/client/internal';
import { verificationWords } from '@wardkeep/protocol/internal';
import type { Command } from 'commander';
import * as z from 'zod';
import { defineAction, type Session } from '../command/define-command.js';
import { STATE_OPTION, stateField, withDevice } from '../command/device-state.js';
import { findUnknownClaimsError, checkUpView } from './check-up.view.js';
import { chooseOwnBackup } from './choose-backup.js';
import { chooseClaim, listsClaim, MIN_ID_PREFIX, vetoEach, vetoLines } from './veto-claim.js';

const UNCONFIRMED_VETO =
  'NOT CONFIRMED: too few guardians have confirmed your veto, so the claim may go on. Run wardkeep veto again until it succeeds, and call your guardians, who can pause or reject the claim.';

export function defineVetoCommand(command: Command, session: Session): void {
  command.argument(
    '[claim]',
    `claim id, its first ${String(MIN_ID_PREFIX)} or more characters, six words, or the link in a warning; optional if there is only one claim`,
  );
  defineAction(command, session, {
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
        const quick = await checkUp(context).catch((error: unknown) => {
          if (warned === null || !(error instanceof FederationSplitError)) throw error;
          return warned;
        });
        if (typeof quick === 'string') return vetoUnseen(quick);
        const only = backup === undefined ? undefined : await chooseOwnBackup(context, backup);
        // A slow guardian may be the only one who knows the claim that she means.
        const isKnown =
          warned !== null || listsClaim(checkUpView(quick).claims, call.args[0], only?.backupId, unconfirmed);
        const found = !isKnown && quick.outcomes.some(isSlow) ? await checkUpFully(context) : quick;
        if (warned !== null && found.claims.every((claim) => claim.claimId !== warned)) return vetoUnseen(warned);
        const unknownClaims = findUnknownClaimsError(found);
        if (found.claims.length === 0 && unknownClaims !== null) {
          // After a reshare that this device has missed, only the refresh can name the guardians that are missing.
          if (isInOtherEpoch(found.outcomes) && !haveOtherKeys(found.outcomes))
            await refreshFederation(context).catch(warnIfUnconfirmed);
          throw unknownClaims;
        }
        const { claims } = checkUpView(found);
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
}
