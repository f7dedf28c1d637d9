import { join } from 'node:path';
import { makeFolder } from '@wardkeep/client/internal/make-folder';
import { discardBytes } from '@wardkeep/crypto/internal';
import { CASE_FILTERS, hasUnusedOverride } from '@wardkeep/operator';
import { VOTE_REASONS } from '@wardkeep/protocol/internal';
import type { Command } from 'commander';
import * as z from 'zod';
import { defineCommand, oneOf, wholeNumber, type Session, type CommandOutcome } from '../command/define-command.js';
import { defineDeathCommands } from '../inheritance/death-notice.command.js';
import { DEATH_OPTIONS, deathFields, defineHeirsCommands, readDeath } from '../inheritance/match.command.js';
import { defineBounceCommand } from '../inheritance/bounce.command.js';
import { toFileError } from '../input/file-error.js';
import { IDENTITY_HELP } from '../input/identity.js';
import { NewFiles } from '../input/out-file.js';
import { type NodeConsole, DIR_OPTION, dirField, consoleOf } from '../node/node-console.js';
import { joinLines } from '../terminal/safe-terminal.js';
import { formatTime } from '../terminal/time.js';
import { confirmOmittedNames, defineConfirmName, withClaimedSpellings } from './case-names.js';
import { caseLines, caseListLines } from './case.view.js';
import { caseOutcome, chooseBackup, CLAIM_ARGUMENT, findCase, getCase, listCases } from './find-case.js';
import { defineMatchBackupCommand, GROUND_OPTIONS, groundFields, readGrounds } from './grounds.js';
import { findQuestionHistories } from './key-history.js';
import { shownQuestions } from './key-question.view.js';
import {
  BACKUP_OPTION,
  documentsField,
  METHOD_OPTION,
  methodField,
  MEETING_OPTIONS,
  meetingFields,
  readMeeting,
} from './meeting-options.js';
import { defineMatchWillCommand } from './match-will.command.js';
import { defineObjectionCommands } from './objection.command.js';
import { defineOverrideCommand } from './override.command.js';
import { reviewAndConfirm, reviewCase } from './review-case.js';
import { defineRevokeOverrideCommand } from './revoke-override.command.js';

const OVERRIDE_STAYS = [
  "Rejecting does not end this claim's override. If the key was never stolen, also run: wardkeep case revoke-override",
  'If the theft was real, one rejection should have --reason given-up, or the key can still check in and rehearse.',
];

/** `case …`: the operators' view of claims. */
export function addCaseCommands(group: Command, session: Session): void {
  defineCommand(group, session, {
    usage: 'list',
    summary: 'list the claims on this node, newest first',
    help: 'Use --status todo for the claims that wait for this guardian.',
    options: { ...DIR_OPTION, '--status <status>': `filter: ${CASE_FILTERS.join(', ')} (default: live)` },
    schema: z.strictObject({ dir: dirField, status: oneOf(CASE_FILTERS).default('live') }),
    async run({ options: { dir, status } }) {
      const cases = await listCases(consoleOf(dir), status);
      return { json: { cases }, text: caseListLines(cases) };
    },
  });

  defineCommand(group, session, {
    usage: 'show <claim>',
    args: [CLAIM_ARGUMENT],
    summary: 'show the details of a claim',
    options: { ...DIR_OPTION },
    schema: z.strictObject({ dir: dirField }),
    async run({ options: { dir }, args: [claim = ''] }) {
      const node = consoleOf(dir);
      const view = await getCase(node, await findCase(node, claim));
      const histories = await findQuestionHistories(node, view.claimId, shownQuestions(view));
      return { json: { case: view }, text: caseLines(view, histories) };
    },
  });

  defineCommand(group, session, {
    usage: 'evidence <claim>',
    args: [CLAIM_ARGUMENT],
    summary: 'save the documents of a claim to a folder for review',
    options: { ...DIR_OPTION, '--out <folder>': 'destination folder; existing files are never overwritten' },
    schema: z.strictObject({ dir: dirField, out: z.string().min(1) }),
    async run({ options: { dir, out }, args: [claim = ''] }) {
      const node = consoleOf(dir);
      return saveEvidence(node, await findCase(node, claim), out);
    },
  });

  defineCommand(group, session, {
    usage: 'admit <claim>',
    args: [CLAIM_ARGUMENT],
    summary: 'request the documents of a claim, after you have talked to the claimant',
    help: `The claimant's device then uploads the documents to every guardian.`,
    options: { ...DIR_OPTION },
    schema: z.strictObject({ dir: dirField }),
    async run({ options: { dir }, args: [claim = ''], terminal }) {
      const node = consoleOf(dir);
      const { claimId } = await reviewAndConfirm(node, claim, terminal);
      return caseOutcome(await node.send('admit', { params: { claimId } }));
    },
  });

  defineCommand(group, session, {
    usage: 'approve <claim>',
    args: [CLAIM_ARGUMENT],
    summary: 'approve a claim after meeting the claimant, checking their documents and hearing the verification words',
    help: IDENTITY_HELP,
    options: { ...DIR_OPTION, ...MEETING_OPTIONS, ...GROUND_OPTIONS, ...DEATH_OPTIONS },
    schema: z.strictObject({
      dir: dirField,
      ...meetingFields,
      ...groundFields,
      ...deathFields,
    }),
    async run({ options: { dir, ...about }, args: [claim = ''], terminal }) {
      const node = consoleOf(dir);
      const { claimId, kind } = await reviewAndConfirm(node, claim, terminal);
      const match = readGrounds(about, { kind });
      const met = await readMeeting(about, terminal, () => getCase(node, claimId));
      const death = await readDeath(about, terminal);
      if (death !== undefined) {
        const view = await getCase(node, claimId);
        if (about.sameName) death.names = withClaimedSpellings(view, death.names);
        await confirmOmittedNames(view, death.names.length, terminal);
      }
      return caseOutcome(
        await node.send('vote', {
          params: { claimId },
          body: { decision: 'approve', ...met, match, death },
        }),
      );
    },
  });

  defineConfirmName(group, session);
  defineObjectionCommands(group, session);
  defineHeirsCommands(group, session);
  defineBounceCommand(group, session);
  defineMatchBackupCommand(group, session);
  defineMatchWillCommand(group, session);
  defineDeathCommands(group, session);

  defineCommand(group, session, {
    usage: 'reject <claim>',
    args: [CLAIM_ARGUMENT],
    summary: "reject a claim, which also revokes this guardian's earlier approval",
    help: `A rejection is final: this guardian cannot approve the claim later. The claimant and all guardians can read the reason.`,
    options: {
      ...DIR_OPTION,
      '--reason <reason>': `reason: ${VOTE_REASONS.join(', ')}, or given-up if the theft was real but the claimant no longer uses this claim (takes no note)`,
      '--note <text>': 'free-text explanation; requires --reason',
      ...METHOD_OPTION,
    },
    schema: z
      .strictObject({
        dir: dirField,
        reason: oneOf([...VOTE_REASONS, 'given-up']).optional(),
        note: z.string().optional(),
        method: methodField.optional(),
        document: documentsField.default([]),
      })
      .refine(({ reason, note }) => note === undefined || reason !== undefined, { path: ['reason'] })
      .refine(({ reason, note }) => note === undefined || reason !== 'given-up', { path: ['note'] }),
    async run({ options: { dir, reason: kind, note = null, method, document }, args: [claim = ''], terminal }) {
      const node = consoleOf(dir);
      const view = await reviewCase(node, claim, terminal);
      const { claimId } = view;
      if (kind !== 'given-up' && hasUnusedOverride(view)) terminal.err(joinLines(OVERRIDE_STAYS));
      const reason = kind === 'given-up' ? { kind } : kind && { kind, text: note };
      return caseOutcome(
        await node.send('vote', {
          params: { claimId },
          body: { decision: 'reject', reason, method, documents: document },
        }),
      );
    },
  });

  defineOverrideCommand(group, session);
  defineRevokeOverrideCommand(group, session);

  defineCommand(group, session, {
    usage: 'unlock <claim>',
    args: [CLAIM_ARGUMENT],
    summary: 'vote to allow more guesses at the memorable information for an approved claim',
    help: `The limit rises once an approval quorum has agreed to it.`,
    options: { ...DIR_OPTION, ...BACKUP_OPTION, '--limit <count>': 'total number of guesses, at most 30' },
    schema: z.strictObject({ dir: dirField, backup: z.string().optional(), limit: wholeNumber(1, 30) }),
    async run({ options: { dir, backup, limit }, args: [claim = ''], terminal }) {
      const node = consoleOf(dir);
      const view = await reviewAndConfirm(node, claim, terminal);
      const { claimId } = view;
      const { manifestId, path: on } = chooseBackup(view, backup);
      const done = await node.send('unlock', { params: { claimId }, body: { manifestId, path: on, limit } });
      const text = [
        `Voted for a limit of ${String(limit)} guesses. Current limit on this node: ${String(done.limit)}.`,
      ];
      return { json: { claimId, manifestId, limit: done.limit }, text };
    },
  });

  defineCommand(group, session, {
    usage: 'admission-code',
    summary: 'create a one-time code that admits one claim while this node has too many open',
    help: 'Give the code to a claimant you have talked to. They save it in a file and run: wardkeep claim open --admission-code FILE',
    options: { ...DIR_OPTION },
    schema: z.strictObject({ dir: dirField }),
    async run({ options: { dir } }) {
      const { code, expiresAt } = await consoleOf(dir).send('createAdmissionCode');
      return { json: { code, expiresAt }, text: [code, `Valid for one use, until ${formatTime(expiresAt)}.`] };
    },
  });
}

const EXTENSIONS = new Map([
  ['application/pdf', 'pdf'],
  ['image/png', 'png'],
  ['image/jpeg', 'jpg'],
]);

/**
 * Writes each document of a claim to its own file.
 *
 * @param folder - created if missing
 * @throws CliError FILE_EXISTS, FILE_UNREADABLE
 */
async function saveEvidence(node: NodeConsole, claimId: string, folder: string): Promise<CommandOutcome> {
  const { evidence, isAdmitted } = await getCase(node, claimId);
  await makeFolder(folder).catch((cause: unknown) => {
    throw toFileError(cause, `cannot create folder ${folder}`) ?? cause;
  });
  const files: string[] = [];
  const written = new NewFiles();
  try {
    for (const [at, { digest, mediaType }] of evidence.filter(({ isHere }) => isHere).entries()) {
      const content = await node.download('evidenceFile', { params: { claimId, digest } });
      const file = join(folder, `evidence-${String(at + 1)}.${EXTENSIONS.get(mediaType) ?? 'bin'}`);
      await written.add(file, content);
      discardBytes(content);
      files.push(file);
    }
    await written.commit();
  } finally {
    await written.discard();
  }
  const absent = evidence.length - files.length;
  const missing = absent === 0 ? [] : [`${String(absent)} more have not reached this node.`];
  if (absent > 0 && !isAdmitted)
    missing.push('No guardian has requested them yet. Talk to the claimant, then run: wardkeep case admit');
  const text = evidence.length === 0 ? ['The claimant sent no documents.'] : [...files, ...missing];
  const warning =
    files.length === 0 ? [] : ['These files are untrusted: open them in a sandbox or on an isolated machine.'];
  return { json: { claimId, files, absent }, text: [...text, ...warning] };
}
