/** Reads the date of an override from `--since`, or asks for it. */
import { dateChoices, type KeyHistory } from '@wardkeep/operator';
import { toAsciiDigits } from '@wardkeep/protocol/internal';
import * as z from 'zod';
import { CliError } from '../command/cli-error.js';
import { joinLines } from '../terminal/safe-terminal.js';
import type { Terminal } from '../terminal/terminal.js';
import { typedDate } from '../terminal/time.js';
import { actLines, describeAct, sinceOption } from './override.view.js';

const FORMS = 'a Gregorian day such as 2026-03-01, or a time with its zone such as 2026-03-01T14:30+01:00';
export const SINCE_HELP = `--since takes ${FORMS}.`;

export const sinceField = typedDate.pipe(
  z.union(
    [z.iso.date(), z.iso.datetime({ offset: true }), z.iso.datetime({ offset: true, precision: -1 })],
    `must be ${FORMS}`,
  ),
);

/**
 * For heirs, an empty answer means the day of death.
 *
 * @throws CliError USAGE
 */
export async function askSince({ acts, diedOn }: KeyHistory, terminal: Terminal): Promise<string> {
  terminal.err(joinLines(actLines('What the key has done:', acts)));
  const typed = await terminal.ask(
    `When could someone else first have used the owner's device? [${diedOn ?? 'YYYY-MM-DD'}] `,
  );
  const { data } = sinceField.safeParse(typed === '' ? diedOn : typed);
  if (data === undefined) throw new CliError('USAGE', `nothing was signed: the date must be ${FORMS}`);
  return data;
}

/**
 * Turns a day or time into an instant. If the key acted around that day, the guardian says which acts were the owner's.
 *
 * @throws CliError AMBIGUOUS if nobody can be asked; USAGE for a day out of bounds, or an answer that is not offered
 */
export async function resolveSince(date: string, history: KeyHistory, terminal: Terminal): Promise<number> {
  if (date.includes('T')) return Date.parse(date);
  const choices = dateChoices({ date, startsAt: Date.parse(`${date}T00:00`) }, history);
  const [first, ...others] = choices;
  if (first === undefined)
    throw new CliError(
      'USAGE',
      'the day must not be in the future, before the death, or before a date that you move later',
    );
  if (others.length === 0) return first.since;
  const lines = choices.map(({ since, firstVoid }, at) => {
    const what = firstVoid === null ? 'none: the owner did all of these' : describeAct(firstVoid);
    return `  ${terminal.isInteractive ? String(at + 1) : sinceOption(since)}  ${what}`;
  });
  terminal.err(joinLines(['Which is the first that the owner did not do?', ...lines]));
  if (!terminal.isInteractive)
    throw new CliError('AMBIGUOUS', 'the key was used around that day: give --since a time with its zone');
  const chosen = choices[Number(toAsciiDigits(await terminal.ask('Number: '))) - 1];
  if (chosen === undefined)
    throw new CliError('USAGE', `nothing was signed: the number must be 1 to ${String(choices.length)}`);
  return chosen.since;
}
