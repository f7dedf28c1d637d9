import {
  CYRILLIC_LANGUAGES,
  IDENTITY_WARNINGS,
  isProtocolError,
  normalizeIdentity,
  type IdentityInput,
  type NormalizedIdentity,
  plainDate,
} from '@wardkeep/protocol/internal';
import { isEarlyIdentity } from '@wardkeep/protocol/internal/early-format';
import * as z from 'zod';
import { CliError } from '../command/cli-error.js';
import type { Terminal } from '../terminal/terminal.js';
import { readJson } from './text-input.js';

export const IDENTITY_HELP = `The identity file is JSON, with the details as in the passport or another document, in its own script if need be:
  {"surname": "ERIKSSON", "givenNames": "ANNA MARIA", "dateOfBirth": "1974-08-12"}
The date is in the Western (Gregorian) calendar. If the day or month is unknown, write "1974-XX-XX".
Include every name. Case, accents, titles and the order of names do not matter. You can copy either the printed names
or the machine-readable line; one field may hold that whole line, including <<.
For a Cyrillic name you can add "cyrillicLanguage": one of ${CYRILLIC_LANGUAGES.join(', ')}.
On a terminal, the command prints the normalized name, in both forms if states spell it in two ways. Compare it with the passport.`;

const identityFile = z.strictObject({
  surname: z.string(),
  givenNames: z.string(),
  dateOfBirth: z.string(),
  cyrillicLanguage: z.enum(CYRILLIC_LANGUAGES).optional(),
});

interface ReadIdentity {
  readonly input: IdentityInput;
  readonly normalized: NormalizedIdentity;
}

/**
 * Reads an identity and prints its normalized form.
 *
 * @param file - path, `-` for standard input, or undefined to prompt
 * @param whose - printed first, if the command reads several identities
 * @throws CliError FILE_UNREADABLE, FILE_INVALID; USAGE if the terminal is not interactive
 * @throws ProtocolError IDENTITY_MALFORMED, IDENTITY_DATE_INVALID, IDENTITY_DATE_FUTURE, SCRIPT_NOT_SUPPORTED
 */
export async function readIdentity(
  file: string | undefined,
  terminal: Terminal,
  whose?: string,
): Promise<ReadIdentity> {
  const input = await readTyped(file, terminal, whose);
  return { input, normalized: normalizeAndShow(input, terminal) };
}

/** Like {@link readIdentity}, but also accepts, without printing it, a name that is valid only in the early format. */
export async function readStoredIdentity(
  file: string | undefined,
  terminal: Terminal,
  whose?: string,
): Promise<IdentityInput> {
  const input = await readTyped(file, terminal, whose);
  try {
    normalizeAndShow(input, terminal);
  } catch (error) {
    if (!isProtocolError(error) || !isEarlyIdentity(input, Date.now())) throw error;
  }
  return input;
}

async function readTyped(file: string | undefined, terminal: Terminal, whose?: string): Promise<IdentityInput> {
  if (whose !== undefined && terminal.showsProgress) terminal.err(`Identity of ${whose}:\n`);
  const typed = await (file === undefined ? askIdentity(terminal) : readIdentityFile(file, terminal));
  return { ...typed, dateOfBirth: plainDate(typed.dateOfBirth).trim() };
}

function normalizeAndShow(input: IdentityInput, terminal: Terminal): NormalizedIdentity {
  const normalized = normalizeIdentity(input, Date.now());
  if (terminal.showsProgress) {
    terminal.err(`Identity, to compare with the passport: ${normalized.display}\n`);
    for (const warning of normalized.warnings) terminal.err(`  note: ${IDENTITY_WARNINGS[warning]}\n`);
  }
  return normalized;
}

async function readIdentityFile(file: string, terminal: Terminal): Promise<IdentityInput> {
  const { cyrillicLanguage, ...names } = await readJson(file, terminal, 'identity', identityFile);
  return cyrillicLanguage === undefined ? names : { ...names, cyrillicLanguage };
}

async function askIdentity(terminal: Terminal): Promise<IdentityInput> {
  if (!terminal.isInteractive) throw new CliError('USAGE', 'pass --identity-file F, or - for standard input');
  return {
    surname: await terminal.ask('Surname, as in the passport: '),
    givenNames: await terminal.ask('All given names: '),
    dateOfBirth: await terminal.ask('Date of birth (Gregorian calendar, YYYY-MM-DD, with XX if unknown): '),
  };
}
