import { restoreDeletedWill, withdrawClaim } from '@wardkeep/client/internal';
import type { Command } from 'commander';
import * as z from 'zod';
import { CONDITIONS_OPTION } from '../backups/choose-conditions.command.js';
import { CliError } from '../command/cli-error.js';
import { defineCommand, failingWith, type Session } from '../command/define-command.js';
import { STATE_OPTION, stateField, withDevice } from '../command/device-state.js';
import { defineRecord } from '../inheritance/estate-record.command.js';
import { joinStatusLines } from '../inheritance/claim.view.js';
import { defineJoin, findJoinStatus } from '../inheritance/join-claim.command.js';
import { runRecover } from '../release/recover.js';
import { findWaitError, statusAndSend, waitForRelease } from '../release/wait-for-release.js';
import { claimStatusLines } from './claim.view.js';
import { defineAddEvidence } from './evidence.command.js';
import { defineOpen } from './open.command.js';
import { chooseSpelling, linesBeside } from './spellings.js';

const CLAIM_OPTION = { '--claim <id>': 'claim id (default: the newest claim in the state folder)' } as const;

/** `claim …`: the claimant's side of recovery and inheritance. */
export function addClaimCommands(group: Command, session: Session): void {
  defineOpen(group, session);
  defineJoin(group, session);
  defineAddEvidence(group, session);

  defineCommand(group, session, {
    usage: 'status',
    summary: 'show the status of a claim, and upload any documents that a guardian has requested',
    options: {
      ...STATE_OPTION,
      ...CLAIM_OPTION,
      '--wait': 'wait until the secret can be recovered; fails if waiting cannot bring that about',
      '--words': 'print only the six words',
      '--restore-will <id>':
        'take over a will whose deletion guardians have overridden; its heirs can then inherit it again',
    },
    schema: z.strictObject({
      state: stateField,
      claim: z.string().optional(),
      wait: z.boolean().default(false),
      words: z.boolean().default(false),
      restoreWill: z.string().optional(),
    }),
    async run(call) {
      const { state, claim, wait, words, restoreWill: backupId } = call.options;
      if (backupId !== undefined)
        await withDevice(call, state, async (context) =>
          restoreDeletedWill(context, { claimId: claim ?? (await chooseSpelling(context)), backupId }),
        );
      const joined = wait ? null : await withDevice(call, state, (context) => findJoinStatus(context, claim));
      if (joined !== null)
        return { json: { ...joined }, text: words ? [joined.words.join(' ')] : joinStatusLines(joined) };
      const report = await withDevice(call, state, (context) =>
        wait ? waitForRelease(context, claim) : statusAndSend(context, claim),
      );
      const others = await withDevice(call, state, (context) => linesBeside(context, report.claimId));
      const json = { ...report, releasable: report.outlook === 'ready' };
      const text = words ? [report.words.join(' ')] : [...claimStatusLines(report), ...others];
      return failingWith(call, { json, text }, wait ? findWaitError(report) : null);
    },
  });

  defineCommand(group, session, {
    usage: 'recover',
    summary: 'recover the secrets of an approved claim',
    help: [
      'Each wrong attempt uses one guess; a correct one does not. Output files are new and readable only by you.',
      'Several secrets are written to FILE, FILE.2 and so on. If --out is a folder, each file is named after its label.',
      'Heirs enter the phrase that the owner gave them. No phrase is needed if the guardians alone can unlock the backup.',
      'A backup that is locked by a name needs no words. If someone else may have chosen its seeds, it is not renewed: move its funds to a new wallet.',
      'After a recovery, this device becomes the owner of each opened backup, the lost device loses its rights over it and every guardian gets new keys. Heirs do not become the owner.',
      'The conditions are printed before they are signed again. On a terminal you confirm those for heirs. Those that a thief may have changed are signed only once you choose.',
      'Your wills are not opened. After their waiting period, claim status takes them over.',
    ].join('\n'),
    options: {
      ...STATE_OPTION,
      ...CLAIM_OPTION,
      '--backup <id>': 'backup or version id, if there are several; claim status lists them',
      '--memorable-file <file>':
        "the owner's memorable information, or the heirs' phrase (- for stdin; prompts if the backup has one)",
      '--out <file>': 'new file or existing folder for the secrets; nothing is overwritten',
      '--all': 'open all your backups, or all that you inherit, into the folder --out, until the text fails on one',
      '--own-version': 'after an override: confirm that you made this version',
      ...CONDITIONS_OPTION,
      '--keep-keys': "do not replace the owner key and the guardians' keys now",
    },
    schema: z.strictObject({
      state: stateField,
      claim: z.string().optional(),
      backup: z.string().optional(),
      memorableFile: z.string().optional(),
      out: z.string(),
      conditions: z.string().optional(),
      ownVersion: z.boolean().default(false),
      keepKeys: z.boolean().default(false),
      all: z.boolean().default(false),
    }),
    run: runRecover,
  });

  defineRecord(group, session);
  defineWithdraw(group, session);
}

function defineWithdraw(group: Command, session: Session): void {
  defineCommand(group, session, {
    usage: 'withdraw',
    summary: 'withdraw a claim permanently, without using a guess',
    help: 'To correct a mistake such as a wrong name, open a new claim first, then withdraw the old one with --claim. The withdrawn claim is removed from the state folder.',
    options: { ...STATE_OPTION, ...CLAIM_OPTION },
    schema: z.strictObject({ state: stateField, claim: z.string().optional() }),
    async run(call) {
      const { state, claim } = call.options;
      if (call.terminal.isInteractive) {
        const answer = await call.terminal.ask('Withdraw the claim and lose its approvals? Type withdraw: ');
        if (answer !== 'withdraw') throw new CliError('NOT_CONFIRMED', 'nothing was withdrawn');
      }
      return withDevice(call, state, async (context) => {
        const chosen = claim ?? (await chooseSpelling(context));
        const others = await linesBeside(context, chosen);
        const { claimId, guardians } = await withdrawClaim(context, chosen);
        return { json: { claimId, guardians }, text: [`Claim ${claimId} is withdrawn.`, ...others] };
      });
    },
  });
}
