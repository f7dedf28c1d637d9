import { type CaseView, findLookupGap, type MatchRequest } from '@wardkeep/operator';
import {
  DEATH_CHECKS,
  EVIDENCE_KINDS,
  FULL_DEATH_CHECKS,
  OTHER_PERSON_FINDINGS,
  toAsciiDigits,
} from '@wardkeep/protocol/internal';
import type { Command } from 'commander';
import * as z from 'zod';
import { noBackupText } from '../cases/case-progress.view.js';
import { caseOutcome, CLAIM_ARGUMENT, findCase } from '../cases/find-case.js';
import { reviewAndConfirm } from '../cases/review-case.js';
import { CliError } from '../command/cli-error.js';
import { defineCommand, oneOf, type Session } from '../command/define-command.js';
import { readIdentity } from '../input/identity.js';
import { DIR_OPTION, dirField, consoleOf } from '../node/node-console.js';
import type { Terminal } from '../terminal/terminal.js';
import { typedDate } from '../terminal/time.js';
import { participantsOf, executorsOf } from './case-people.js';

const dateField = typedDate.pipe(z.iso.date('must be a date such as 2026-03-01'));

/** Options of `case approve` that state how the guardian verified a death. */
export const DEATH_OPTIONS = {
  '--deceased-file <file...>':
    'inheritance: one identity file for each name of the deceased, as written in the documents',
  '--date-of-death <date>': 'inheritance: date of death from the documents, YYYY-MM-DD in the Gregorian calendar',
  '--death-check <check>': `inheritance: how you verified the death: ${DEATH_CHECKS.join(', ')}`,
  '--independent': 'inheritance: confirm that you verified the death yourself, without relying on anyone else',
} as const;
export const deathFields = {
  deceasedFile: z.array(z.string()).max(3, 'takes at most three files').optional(),
  dateOfDeath: dateField.optional(),
  deathCheck: oneOf(DEATH_CHECKS).optional(),
  independent: z.literal(true).optional(),
};

/**
 * Reads the proof of death from {@link DEATH_OPTIONS}.
 *
 * @returns undefined if none of the options is given, as for a recovery claim
 * @throws CliError USAGE if only some are
 */
export async function readDeath(options: z.output<z.ZodObject<typeof deathFields>>, terminal: Terminal) {
  const { deceasedFile, dateOfDeath: date, deathCheck: check, independent } = options;
  const given = [deceasedFile, date, check, independent].filter((each) => each !== undefined);
  if (given.length === 0) return undefined;
  if (deceasedFile === undefined || date === undefined || check === undefined || independent === undefined)
    throw new CliError(
      'USAGE',
      'an inheritance claim needs all of --deceased-file, --date-of-death, --death-check and --independent',
    );
  const names = [];
  for (const file of deceasedFile) names.push((await readIdentity(file, terminal, 'the deceased')).input);
  return { names, date, check, independent };
}

/** `case match|confirm-death|other-person|hold`. */
export function defineHeirsCommands(group: Command, session: Session): void {
  defineCommand(group, session, {
    usage: 'match <claim>',
    args: [CLAIM_ARGUMENT],
    summary: 'record which backups belonged to the deceased, which documents you checked, and who the heirs are',
    help: [
      'wardkeep case show lists the backups by id, the claimants by letter, and the heirs whom the owner named by number.',
      "A claimant whose name matches an heir's needs no --person. A new match replaces your previous one.",
    ].join('\n'),
    options: {
      ...DIR_OPTION,
      '--backup <id...>':
        'backups that belonged to the deceased (anyone can enrol under any name); optional if there is only one',
      '--none': 'none of the backups belonged to the deceased',
      '--seen <kind...>': `documents you checked: ${EVIDENCE_KINDS.join(', ')}; write death=2 for file 2 of case evidence, or just death for paper`,
      '--person <who...>': 'map claimants to heirs, such as a=1, or b=stand-in for a court-appointed substitute',
    },
    schema: z.strictObject({
      dir: dirField,
      backup: z.array(z.string()).optional(),
      none: z.boolean().default(false),
      seen: z.array(z.string()).min(1),
      person: z.array(z.string()).default([]),
    }),
    async run({ options: { dir, ...stated }, args: [claim = ''], terminal }) {
      const node = consoleOf(dir);
      const view = await reviewAndConfirm(node, claim, terminal);
      const request = matchOf(view, stated);
      const outcome = caseOutcome(await node.send('match', { params: { claimId: view.claimId }, body: request }));
      for (const id of stated.none ? [] : (stated.backup ?? []))
        if (request.backups.every(({ backupId }) => backupId !== id))
          terminal.err(`Backup ${id} names nobody in this claim, so your match leaves it out.\n`);
      return outcome;
    },
  });

  defineCommand(group, session, {
    usage: 'confirm-death <claim>',
    args: [CLAIM_ARGUMENT],
    summary: 'record that you have verified the death from more than a copy since your approval',
    help: 'If the person differs from your approval, reject the claim instead. To correct the date of death, run case approve again.',
    options: {
      ...DIR_OPTION,
      '--death-check <check>': `how you verified the death: ${FULL_DEATH_CHECKS.join(', ')}`,
      '--independent': 'you verified it yourself, without relying on the claimant or another guardian',
    },
    schema: z.strictObject({
      dir: dirField,
      deathCheck: oneOf(FULL_DEATH_CHECKS),
      independent: z.literal(true, 'is required'),
    }),
    async run({ options: { dir, deathCheck: check, independent }, args: [claim = ''], terminal }) {
      const node = consoleOf(dir);
      const { claimId } = await reviewAndConfirm(node, claim, terminal);
      return caseOutcome(
        await node.send('confirmDeath', {
          params: { claimId },
          body: { check, independent },
        }),
      );
    },
  });

  defineCommand(group, session, {
    usage: 'other-person <claim> <other>',
    args: [CLAIM_ARGUMENT, 'id of the claim that contradicts it, from `case show`'],
    summary: 'record that the claimant of a recovery is not the deceased of an inheritance claim',
    options: {
      ...DIR_OPTION,
      '--finding <finding>': `who asked for the recovery: ${OTHER_PERSON_FINDINGS.join(', ')}`,
    },
    schema: z.strictObject({ dir: dirField, finding: oneOf(OTHER_PERSON_FINDINGS) }),
    async run({ options: { dir, finding }, args: [claim = '', other = ''] }) {
      const node = consoleOf(dir);
      const body = { otherClaimId: await findCase(node, other), finding };
      return caseOutcome(await node.send('otherPerson', { params: { claimId: await findCase(node, claim) }, body }));
    },
  });

  defineCommand(group, session, {
    usage: 'hold <claim>',
    args: [CLAIM_ARGUMENT],
    summary: 'delay the release to heirs by two weeks; each guardian can do this once',
    options: { ...DIR_OPTION, '--reason <text>': 'reason for the hold; visible to all guardians' },
    schema: z.strictObject({ dir: dirField, reason: z.string() }),
    async run({ options: { dir, reason }, args: [claim = ''] }) {
      const node = consoleOf(dir);
      return caseOutcome(
        await node.send('hold', { params: { claimId: await findCase(node, claim) }, body: { reason } }),
      );
    },
  });
}

interface MatchOptions {
  readonly backup?: readonly string[] | undefined;
  readonly none: boolean;
  readonly seen: readonly string[];
  readonly person: readonly string[];
}

/**
 * Converts the options of `case match` into the node's request.
 *
 * @throws CliError USAGE for an unknown document, backup or person; AMBIGUOUS if the backup must be selected
 */
export function matchOf(view: CaseView, { backup, none, seen, person }: MatchOptions): MatchRequest {
  const files = view.evidence.filter(({ isHere }) => isHere);
  const papers = seen.map((typed) => {
    const [kind = '', number] = toAsciiDigits(typed).split('=');
    const document = number === undefined ? null : files[Number(number) - 1];
    if (document === undefined) throw new CliError('USAGE', `this node has no document ${String(number)} for the case`);
    return { kind: parseEvidenceKind(kind), digest: document?.digest ?? null };
  });
  const personsFor = personsIn(view, person.map(toAsciiDigits));
  // Without enough approvals the node lists no backups, and reports that itself.
  const selected = none || view.heirs?.mayMatch !== true ? [] : selectBackups(view, backup);
  const backups = selected
    .map((backupId) => ({ backupId, persons: personsFor(backupId) }))
    .filter(({ persons }) => persons.length > 0);
  if (selected.length > 0 && backups.length === 0)
    throw new CliError('USAGE', "no claimant's name matches an heir's: map them with --person");
  return { seen: papers, backups } as MatchRequest;
}

function parseEvidenceKind(kind: string) {
  const found = EVIDENCE_KINDS.find((each) => each === kind);
  if (found === undefined) throw new CliError('USAGE', `--seen must be one of ${EVIDENCE_KINDS.join(', ')}`);
  return found;
}

function selectBackups(view: CaseView, named: readonly string[] | undefined): readonly string[] {
  const known = new Set<string>(view.backups.map(({ backupId }) => backupId));
  if (known.size === 0 && findLookupGap(view) !== null) throw new CliError('USAGE', noBackupText(view));
  if (named !== undefined) {
    const unknown = named.find((backupId) => !known.has(backupId));
    if (unknown === undefined) return named;
    throw new CliError('USAGE', `this node has no backup ${unknown} under the names of the deceased`);
  }
  if (known.size > 1)
    throw new CliError('AMBIGUOUS', 'several backups match: select those of the deceased with --backup');
  if (known.size === 0) throw new CliError('USAGE', 'this node has no backup under the names of the deceased');
  return [...known];
}

/** A participant and the executor they are matched to; a null digest means a stand-in. */
interface Person {
  readonly personId: string;
  readonly executorDigest: string | null;
}

/** @returns a function of the backup, because each backup names its own executors */
function personsIn(view: CaseView, typed: readonly string[]) {
  const participants = participantsOf(view);
  const named = executorsOf(view);
  const stated = new Map(
    typed.map((each) => {
      const [letter = '', as = ''] = each.split('=');
      const participant = participants.find((one) => one.letter === letter);
      const executor = named.find(({ number }) => String(number) === as);
      if (participant === undefined || (executor === undefined && as !== 'stand-in'))
        throw new CliError('USAGE', `invalid --person ${each}: wardkeep case show lists the claimants and heirs`);
      return [participant.personId, executor ?? null] as const;
    }),
  );
  return (backupId: string): Person[] => {
    const versions = view.backups.filter((each) => each.backupId === backupId);
    const { heirs } = versions.find(({ isSuperseded }) => !isSuperseded) ?? versions.at(-1) ?? {};
    const asked = heirs?.named ?? [];
    // If anyone with the phrase may claim, the match still lists the claimant.
    if (asked.length === 0 && heirs?.namesNobody !== true) return [{ personId: view.claimId, executorDigest: null }];
    return participants.flatMap(({ personId }): Person[] => {
      const as = stated.get(personId);
      if (as === null) return [{ personId, executorDigest: null }];
      const one = asked.find(({ digest, sameAs }) => (as === undefined ? sameAs === personId : as.digests.has(digest)));
      return one === undefined ? [] : [{ personId, executorDigest: one.digest }];
    });
  };
}
