import { checkUp, readState, type CheckUpResult, type StoredBackup } from '@wardkeep/client/internal';
import { parseEnvelope, parseEnvelopeOf } from '@wardkeep/protocol/internal';
import type { Command } from 'commander';
import * as z from 'zod';
import { defineAction, failingWith, type Session } from '../command/define-command.js';
import { STATE_OPTION, stateField, withDevice } from '../command/device-state.js';
import { formatTime } from '../terminal/time.js';
import { findUnknownClaimsError, claimViews } from './check-up.view.js';
import { shownLabel, willIdsOf } from './choose-backup.js';

interface ActivityEvent {
  /** Milliseconds since 1970. */
  readonly at: number;
  readonly backupId: string;
  readonly what: 'enrolled' | 'policy' | 'check-in' | 'veto' | 'deletion' | 'claim' | 'death-notice' | 'taken-over';
  readonly text: string;
}

/** A veto or deletion stays on the device even if no guardian accepted it, so its text claims no more than a signature. */
const OWNER_ACTIONS: Readonly<Record<string, string>> = Object.freeze({
  'check-in': 'you checked in',
  veto: 'you signed a veto; the status of the claim shows whether it counts',
  deletion: 'you signed a deletion; wardkeep check-up shows whether it counts',
});

export function defineActivityCommand(command: Command, session: Session): void {
  defineAction(command, session, {
    help: 'Runs a check-up to get the claims from the guardians.',
    options: { ...STATE_OPTION },
    schema: z.strictObject({ state: stateField }),
    async run(call) {
      const { backups, found } = await withDevice(call, call.options.state, async (context) => {
        const found = await checkUp(context);
        return { backups: (await readState(context)).backups, found };
      });
      const events = collectEvents(backups, found);
      const labels = new Map<string, string>(backups.map(({ backupId, label }) => [backupId, label]));
      const text = events.map(({ at, backupId, text: description }) => {
        return `${formatTime(at)}  ${labels.get(backupId) ?? backupId}: ${description}`;
      });
      for (const lost of found.backups.filter(({ isLost }) => isLost))
        text.push(`${shownLabel(lost, willIdsOf(backups))} ${lossOf(lost)}. To see what to do: wardkeep check-up`);
      const unknownClaims = findUnknownClaimsError(found);
      const json = { claimsKnown: unknownClaims === null, events };
      return failingWith(call, { json, text }, unknownClaims);
    },
  });
}

function lossOf({ isRecoveryForgotten, olderVersion }: CheckUpResult['backups'][number]): string {
  if (isRecoveryForgotten === true) return 'must be RECOVERED AGAIN';
  return olderVersion === undefined ? 'is LOST' : 'is BACK AT AN OLDER VERSION';
}

/** Merges the device's own history with the guardians' reports, oldest first. */
function collectEvents(
  backups: readonly StoredBackup[],
  { claims, deaths, backups: healths }: Pick<CheckUpResult, 'claims' | 'deaths' | 'backups'>,
): ActivityEvent[] {
  const own = backups.flatMap(
    ({ backupId, backupVersion, committedAt, policy, recentStatements = [] }): ActivityEvent[] => {
      const { body } = parseEnvelopeOf(policy, 'policy');
      const asked = `you set policy ${String(body.number)}`;
      return [
        { at: committedAt, backupId, what: 'enrolled', text: `version ${String(backupVersion)} was committed` },
        { at: body.issuedAt, backupId, what: 'policy', text: asked },
        ...recentStatements.map((text): ActivityEvent => {
          const { type, issuedAt } = parseEnvelope(text).body;
          return { at: issuedAt, backupId, what: type as 'veto', text: OWNER_ACTIONS[type] ?? type };
        }),
      ];
    },
  );
  const claimed = claimViews(claims).map(({ words, backupId, kind, status, openedAt, approvals }): ActivityEvent => {
    const who = kind === 'inheritance' ? 'someone as your heir' : 'someone as you';
    const text = `claimed by ${who} (“${words.join(' ')}”): ${status}, ${String(approvals)} approvals`;
    return { at: openedAt, backupId, what: 'claim', text };
  });
  const taken = healths.flatMap(({ backupId, takenOver }): ActivityEvent[] =>
    takenOver === null ? [] : [{ at: takenOver.at, backupId, what: 'taken-over', text: 'recovered and taken over' }],
  );
  const died = deaths.map(({ backupId, heardAt, isAnswered }): ActivityEvent => {
    const text = `a guardian received a notice of your death${isAnswered ? '; you have checked in since' : '; to show that you are alive: wardkeep check-in'}`;
    return { at: heardAt, backupId, what: 'death-notice', text };
  });
  return [...own, ...claimed, ...died, ...taken].sort((a, b) => a.at - b.at);
}
