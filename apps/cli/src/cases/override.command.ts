import { type CaseKey, type CaseView, heirsAtDate, type KeyHistory } from '@wardkeep/operator';
import { backupIdField, LIMITS } from '@wardkeep/protocol/internal';
import type { Command } from 'commander';
import * as z from 'zod';
import { CliError } from '../command/cli-error.js';
import { defineCommand, type Session } from '../command/define-command.js';
import { IDENTITY_HELP } from '../input/identity.js';
import { consoleOf, DIR_OPTION, dirField } from '../node/node-console.js';
import { confirmSigning } from '../terminal/confirm.js';
import { joinLines } from '../terminal/safe-terminal.js';
import type { Terminal } from '../terminal/terminal.js';
import { formatDuration } from '../terminal/time.js';
import { caseOutcome, chooseBackup, CLAIM_ARGUMENT, findCase, getCase } from './find-case.js';
import { findHistory } from './key-history.js';
import { BACKUP_OPTION, MEETING_OPTIONS, meetingFields, readMeeting } from './meeting-options.js';
import { askSince, resolveSince, SINCE_HELP, sinceField } from './override-date.js';
import { effectLines, overrideLines } from './override.view.js';
import { reviewCase } from './review-case.js';

const HELP = `Ask when someone else could first have used the owner's device. What the key did before then stands.
Once an approval quorum has signed, the key can change nothing under this name, and its later acts give nobody anything.
They stop blocking this claim ${formatDuration(LIMITS.overrideSeconds)} later, or ${formatDuration(LIMITS.overrideForHeirsSeconds)} for heirs. Any other claim needs its own override.
${SINCE_HELP} Run the command again to sign another date.
Without a terminal, heirs' days start at midnight UTC and default to the death, and a recovery requires --since.
The override also covers the owner's other backups in the case that the same key holds or has vetoed.
It covers a deleted will only if --backup names it.`;

const schema = z.strictObject({
  dir: dirField,
  backup: z.string().optional(),
  since: sinceField.optional(),
  adopt: z.string().optional(),
  key: z.string().optional(),
  preview: z.boolean().default(false),
  ...meetingFields,
});
type Options = z.output<typeof schema>;

interface Target {
  readonly backupId: string;
  /** Null if the case does not say what a signature would cover. The node then selects the key, or refuses. */
  readonly scope: CaseKey['toOverride'];
  readonly adopted?: { readonly claimId: string; readonly since: number };
}

/** `case override`. */
export function defineOverrideCommand(group: Command, session: Session): void {
  defineCommand(group, session, {
    usage: 'override <claim>',
    args: [CLAIM_ARGUMENT],
    summary: 'vote that an owner key has been in the wrong hands since a date, after meeting the claimant again',
    help: `${HELP}\n${IDENTITY_HELP}`,
    options: {
      ...DIR_OPTION,
      ...BACKUP_OPTION,
      ...MEETING_OPTIONS,
      '--since <date>': 'when someone else could first have used the key (prompts if omitted)',
      '--adopt <claim>': "inheritance: take the key and the date from this recovery's override",
      '--key <key>': 'the owner key, as case show prints it; required for a former key, or if several are overridden',
      '--preview': 'show what the date would void and who would inherit, and sign nothing',
    },
    schema,
    async run({ options, args: [claim = ''], terminal }) {
      const node = consoleOf(options.dir);
      const view = await reviewCase(node, claim, terminal);
      const { claimId } = view;
      const { backupId, scope, adopted }: Target =
        options.adopt === undefined
          ? targetOf(view, options)
          : adoptionOf(view, await findCase(node, options.adopt), options);
      const history = scope && (await findHistory(node, claimId, scope));
      const since = adopted?.since ?? (await readSince(options.since, view, history, terminal));
      const effects = history === null ? [] : effectLines(history, since ?? deathOf(history));
      if (options.preview) {
        if (history === null) throw new CliError('USAGE', 'there is nothing to preview: approve the claim first');
        const { acts, hasOtherNames } = history;
        const date = since ?? deathOf(history);
        return {
          json: { claimId, since: date, acts, heirs: heirsAtDate(history, date), hasOtherNames },
          text: [...effects, 'Nothing was signed.'],
        };
      }
      const met = await readMeeting(options, terminal, () => getCase(node, claimId));
      terminal.err(joinLines(effects));
      await confirmSigning(!terminal.isInteractive, [], terminal);
      const ownerKey = history === null ? undefined : scope?.ownerKey;
      const body = { backupId, ownerKey, since, adopts: adopted?.claimId, ...met };
      return caseOutcome(await node.send('override', { params: { claimId }, body }));
    },
  });
}

/** Selects the key that blocks the claim, or the one that guardians have begun to override. */
function targetOf(view: CaseView, { backup, key, since }: Options): Target {
  const { backups, wills = [], overriddenKeys = [], formerKeys = [], keyQuestions = [] } = view;
  const items = backup === undefined && backups.length > 0 ? backups : [...backups, ...wills];
  const { backupId, status, toOverride } = chooseBackup({ backups: items }, backup);
  const named = [...formerKeys, ...keyQuestions].filter(({ ownerKey }) => ownerKey === key);
  const begun = [...overriddenKeys, ...named]
    .filter(({ backupIds }) => backupIds.includes(backupId))
    .map((each) => each.toOverride ?? each);
  // After a recovery, the key in force is the owner's new one.
  const isRecovered =
    view.heirs === null &&
    items.some((each) => each.backupId === backupId && ['released', 'taken-over'].includes(each.status));
  if (isRecovered && begun.length === 0 && formerKeys.some(({ backupIds }) => backupIds.includes(backupId)))
    throw new CliError('AMBIGUOUS', 'the claimant has taken this backup over: select a former key with --key');
  const blocking = toOverride === null || (isRecovered && begun.length > 0) ? [] : [toOverride];
  // A recovery's new date is for the key that guardians have begun to override, unless another key's veto stands.
  const isPlain = key === undefined && (status === 'vetoed' || since === undefined || view.heirs !== null);
  return { backupId, scope: chooseKey(isPlain && blocking.length > 0 ? blocking : [...begun, ...blocking], key) };
}

function chooseKey(scopes: readonly NonNullable<Target['scope']>[], key: string | undefined): Target['scope'] {
  const keys = [...new Set(scopes.map(({ ownerKey }) => ownerKey))];
  if (key === undefined && keys.length > 1)
    throw new CliError('AMBIGUOUS', `select the owner key with --key: ${keys.join(', ')}`);
  if (key !== undefined && !keys.includes(key))
    throw new CliError('USAGE', 'this backup has no such key to override: see wardkeep case show');
  return scopes.find(({ ownerKey }) => ownerKey === (key ?? ownerKey)) ?? null;
}

function adoptionOf({ otherOverrides = [] }: CaseView, recovery: string, { since, key, backup }: Options): Target {
  if (since !== undefined) throw new CliError('USAGE', '--adopt takes the date of the recovery, so omit --since');
  const [adopted, ...others] = otherOverrides
    .filter(
      ({ claimId, isAdoptable, ownerKey }) => isAdoptable && claimId === recovery && ownerKey === (key ?? ownerKey),
    )
    .filter(({ backupIds }) => backup === undefined || backupIds.includes(backup));
  if (adopted === undefined)
    throw new CliError('USAGE', 'that claim has no override that this one could still adopt: see wardkeep case show');
  if (others.length > 0)
    throw new CliError('AMBIGUOUS', 'that claim has several overrides: select one with --key or --backup');
  return { backupId: backupIdField.parse(backup ?? adopted.backupIds[0]), scope: adopted.toOverride, adopted };
}

/** The date that a node signs for heirs if it is given none. */
const deathOf = ({ diedOn }: KeyHistory): number | null => (diedOn === null ? null : Date.parse(diedOn));

/**
 * @returns Undefined only for heirs, whose date defaults to the day of death.
 * @throws CliError USAGE for a recovery without a date
 */
async function readSince(
  given: string | undefined,
  view: CaseView,
  history: KeyHistory | null,
  terminal: Terminal,
): Promise<number | undefined> {
  const isOfHeirs = view.heirs !== null;
  if (given !== undefined)
    return history === null || (isOfHeirs && !terminal.isInteractive)
      ? Date.parse(given)
      : resolveSince(given, history, terminal);
  if (history === null || !terminal.isInteractive) {
    if (isOfHeirs) return undefined;
    throw new CliError('USAGE', 'pass --since: when someone else could first have used the key');
  }
  terminal.err(joinLines(overrideLines(view)));
  return resolveSince(await askSince(history, terminal), history, terminal);
}
