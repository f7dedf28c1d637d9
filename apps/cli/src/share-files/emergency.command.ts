import {
  recoverFromShares,
  type EmergencyFindings,
  type EmergencyInput,
  type ShareFileReport,
} from '@wardkeep/client/emergency';
import { EARLY_FORMAT_GUIDE } from '@wardkeep/protocol/internal/early-format';
import type { Command } from 'commander';
import { createHash } from 'node:crypto';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import * as z from 'zod';
import { OPENER_FILES } from '@wardkeep/protocol/internal';
import { incompleteLine } from '../command/advice.js';
import { defineCommand, type Session, type CommandOutcome } from '../command/define-command.js';
import { failureOf } from '../command/failure.js';
import { askSecret, readMemorable } from '../input/ask-secret.js';
import { toFileError } from '../input/file-error.js';
import { IDENTITY_HELP, readStoredIdentity } from '../input/identity.js';
import { NewFiles, writeNewFile } from '../input/out-file.js';
import { requireOneStandardInput } from '../input/read-input.js';
import { SecretFiles, MAX_SECRETS, writeSecrets, writtenLines } from '../release/secret-files.js';
import type { Terminal } from '../terminal/terminal.js';
import { collectPile } from './emergency-input.js';
import { cautionLines, fileLine, versionText } from './emergency.view.js';

/** The relative path is the same in a checkout and in an installation. */
const PAGE = fileURLToPath(new URL('../../../portal/emergency/dist/index.html', import.meta.url));
const OPENER_FOLDER = fileURLToPath(new URL('../../../../docs/protocol', import.meta.url));

const EARLY_HELP = `It also reads exports of early-format nodes, where titles, birth names and punctuation must match: see ${EARLY_FORMAT_GUIDE}.`;

const OPTIONS = {
  '--share <file...>': "guardians' share files or folders of them, of any dates; those that combine are used",
  '--sheet <file...>':
    "text files with one guardian's rescue sheet each, in any order (- for stdin; prompts if omitted)",
  '--passphrase-file <file...>': 'files with one passphrase each, in any order (- for stdin; prompts if omitted)',
  '--identity-file <file>': "the owner's identity (- for stdin; prompts if omitted)",
  '--memorable-file <file>': "the owner's memorable information, or the heirs' phrase (prompts if a backup has one)",
  '--out <file>': 'new file for the secret (further secrets get a numeric suffix), or an existing folder',
} as const;

/** @returns null if none are given, since a backup may need none */
async function readWords(file: string | undefined, terminal: Terminal): Promise<string | null> {
  if (file !== undefined) return readMemorable(file, terminal, { isNew: false });
  if (!terminal.isInteractive) return null;
  const typed = await askSecret(terminal, "Memorable information, or the heirs' phrase (hidden; Enter if none): ");
  return typed === '' ? null : typed;
}

/** If nothing opens, it lists the files before the error: they show what to ask the guardians for. */
async function recover(input: EmergencyInput, terminal: Terminal): Promise<EmergencyFindings> {
  const reports: ShareFileReport[] = [];
  const onStep = (step: string): void => {
    if (terminal.showsProgress) terminal.err(step === '' ? 'trying …\n' : `reading ${step} …\n`);
  };
  try {
    return await recoverFromShares({ ...input, onStep, onFile: (report) => void reports.push(report) }, Date.now());
  } catch (error) {
    for (const report of reports) terminal.err(`${fileLine(report)}\n`);
    throw error;
  }
}

function describeFault(fault: Error): { code: string; message: string } {
  const { code, message } = failureOf(fault);
  return { code, message };
}

/** Writes each secret to its own file, and reports the files by backup. */
async function writeBackups(
  { backups, unopened, incomplete, faults, files = [] }: EmergencyFindings,
  outputs: SecretFiles,
): Promise<CommandOutcome> {
  const secrets = backups.flatMap((backup) => backup.secrets);
  const written = await writeSecrets(secrets, outputs).finally(() => {
    for (const { bytes } of secrets) bytes.wipe();
  });
  const shown = backups.map(({ secrets: own, ...about }) => ({ ...about, secrets: written.splice(0, own.length) }));
  const failures = faults.map(describeFault);
  const reports = files.map((file) => ({ ...file, error: file.error && describeFault(file.error) }));
  return {
    json: { backups: shown, unopened, incomplete, faults: failures, files: reports },
    text: [
      ...files.map(fileLine),
      ...shown.flatMap((backup) => [
        `Backup with ${backup.federation}, version ${versionText(backup)}:`,
        ...writtenLines(backup.secrets),
        ...cautionLines(backup),
      ]),
      ...incomplete.map(incompleteLine),
      ...(unopened === 0
        ? []
        : [`Backups of this person that need different memorable information: ${String(unopened)}.`]),
      ...failures.map(({ message }) => `Another backup or version could not be opened: ${message}.`),
    ],
  };
}

/** Writes both files or neither. */
async function copyOpener(folder: string | undefined): Promise<CommandOutcome> {
  const copies = new NewFiles();
  const files = [];
  try {
    for (const name of Object.values(OPENER_FILES)) {
      const content = await readFile(join(OPENER_FOLDER, name)).catch((cause: unknown) => {
        throw toFileError(cause, `cannot read ${name} in ${OPENER_FOLDER}`) ?? cause;
      });
      const file = folder === undefined ? null : join(folder, name);
      if (file !== null) await copies.add(file, content);
      files.push({ name, file, sha256: createHash('sha256').update(content).digest('hex') });
    }
    await copies.commit();
  } finally {
    await copies.discard();
  }
  return { json: { files }, text: files.map(({ name, file, sha256 }) => `${sha256}  ${file ?? name}`) };
}

function addOpenerCommand(group: Command, session: Session): void {
  defineCommand(group, session, {
    usage: 'opener',
    summary: 'write the Python opener and its specification, and print their SHA-256 digests',
    help: 'The opener does the same as emergency recover, and needs only Python 3. Keep both files with the share files.',
    options: { '--out <folder>': 'existing folder for the two files; if omitted, only the digests are printed' },
    schema: z.strictObject({ out: z.string().optional() }),
    run: ({ options }) => copyOpener(options.out),
  });
}

export function addEmergencyCommands(group: Command, session: Session): void {
  defineCommand(group, session, {
    usage: 'recover',
    summary: "open a person's backups offline from share files",
    help: `It uses no network and writes only the output files. Use a trusted machine: anyone with enough share files can guess the memorable information without limit.\n${IDENTITY_HELP}\n${EARLY_HELP}`,
    options: OPTIONS,
    schema: z.strictObject({
      share: z.array(z.string()).min(1),
      sheet: z.array(z.string()).default([]),
      passphraseFile: z.array(z.string()).default([]),
      identityFile: z.string().optional(),
      memorableFile: z.string().optional(),
      out: z.string(),
    }),
    async run({ options, terminal }) {
      const { sheet, identityFile, memorableFile, passphraseFile, out } = options;
      requireOneStandardInput(identityFile, memorableFile, ...passphraseFile, ...sheet);
      const outputs = await SecretFiles.reserve(out, MAX_SECRETS);
      try {
        const pile = await collectPile(options, terminal);
        const identity = await readStoredIdentity(identityFile, terminal, 'the owner');
        const ask = () => readWords(memorableFile, terminal);
        const memorable = memorableFile === undefined ? ask : await ask();
        return await writeBackups(await recover({ ...pile, identity, memorable }, terminal), outputs);
      } finally {
        await outputs.release();
      }
    },
  });
  addOpenerCommand(group, session);
  defineCommand(group, session, {
    usage: 'page',
    summary: "write this version's emergency page and print its digest",
    help: "The page does the same as emergency recover, offline in any browser. Nodes of this version serve identical bytes, so you can compare the digest with another copy's.",
    options: { '--out <file>': 'new file for the page; if omitted, only the digest is printed' },
    schema: z.strictObject({ out: z.string().optional() }),
    async run({ options: { out } }) {
      const page = await readFile(PAGE).catch((cause: unknown) => {
        throw toFileError(cause, `cannot read emergency page ${PAGE}`) ?? cause;
      });
      if (out !== undefined) await writeNewFile(out, page);
      const sha256 = createHash('sha256').update(page).digest('hex');
      const written = out === undefined ? [] : [`Written: ${out}`];
      return { json: { sha256, file: out ?? null }, text: [...written, `SHA-256: ${sha256}`] };
    },
  });
}
