import {
  recoverFromShares,
  type EmergencyFindings,
  type EmergencySecrets,
  type ShareToRead,
} from '@wardkeep/client/emergency';
import { EARLY_FORMAT_GUIDE } from '@wardkeep/protocol/early-format';
import type { Command } from 'commander';
import { createHash } from 'node:crypto';
import { createReadStream } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { z } from 'zod';
import { isEncryptedShareFile, OPENER_FILES } from '@wardkeep/protocol/internal';
import { incompleteLine } from '../command/advice.js';
import { CliError } from '../command/cli-error.js';
import { defineCommand, type Session, type CommandOutcome } from '../command/define-command.js';
import { failureOf } from '../command/failure.js';
import { readMemorable, readPassphrase } from '../input/ask-secret.js';
import { formatTime } from '../terminal/time.js';
import { toFileError } from '../input/file-error.js';
import { IDENTITY_HELP, readStoredIdentity } from '../input/identity.js';
import { NewFiles, writeNewFile } from '../input/out-file.js';
import { requireOneStandardInput } from '../input/read-input.js';
import { SecretFiles, MAX_SECRETS, writeSecrets, writtenLines } from '../release/secret-files.js';
import type { Terminal } from '../terminal/terminal.js';

/** The relative path is the same in a checkout and in an installation. */
const PAGE = fileURLToPath(new URL('../../../portal/emergency/dist/index.html', import.meta.url));
const OPENER_FOLDER = fileURLToPath(new URL('../../../../docs/protocol', import.meta.url));

const EARLY_HELP = `It also reads exports of early-format nodes, where titles, birth names and punctuation must match: see ${EARLY_FORMAT_GUIDE}.`;

const UNFINISHED =
  'The owner had not finished saving this version when the files were made, and may have abandoned it.';
const UNAUTHENTICATED =
  "It needed no words, so anyone could have made it in the owner's name. Treat instructions with care.";

const OPTIONS = {
  '--share <file...>': "guardians' share files, at least as many as the recovery threshold",
  '--passphrase-file <file...>':
    'one passphrase file for each share file, in the same order, or one for all (- for stdin; prompts if omitted)',
  '--identity-file <file>': "the owner's identity (- for stdin; prompts if omitted)",
  '--memorable-file <file>': "the owner's memorable information, or the heirs' phrase (prompts if omitted)",
  '--heirs': 'open the backups as an heir',
  '--out <file>': 'new file for the secret (further secrets get a numeric suffix), or an existing folder',
} as const;

async function* readShareFile(path: string): AsyncGenerator<Uint8Array> {
  try {
    yield* createReadStream(path, { highWaterMark: 256 * 1024 }) as AsyncIterable<Buffer>;
  } catch (cause) {
    throw toFileError(cause, `cannot read share file ${path}`) ?? cause;
  }
}

/** Prompts only for encrypted files, and before the slow work starts. */
export async function passphrasesOf(
  shares: readonly string[],
  files: readonly string[],
  terminal: Terminal,
): Promise<(string | null)[]> {
  if (files.length > 1 && files.length !== shares.length)
    throw new CliError('USAGE', 'pass one --passphrase-file for all share files, or one for each');
  const passphrases: (string | null)[] = [];
  let forAll: string | undefined;
  for (const [at, share] of shares.entries()) {
    if (!(await isEncrypted(share))) {
      passphrases.push(null);
      continue;
    }
    if (files.length === 0) terminal.err(`Share file ${basename(share)}:\n`);
    // Standard input and pipes can be read only once.
    const passphrase = forAll ?? (await readPassphrase(files[at] ?? files[0], terminal, 'passphrase'));
    if (files.length === 1) forAll = passphrase;
    passphrases.push(passphrase);
  }
  return passphrases;
}

async function isEncrypted(path: string): Promise<boolean> {
  const chunks = readShareFile(path);
  return isEncryptedShareFile(chunks).finally(() => chunks.return(undefined));
}

const versionText = ({ backupVersion, createdAt }: Pick<EmergencySecrets, 'backupVersion' | 'createdAt'>): string =>
  `${String(backupVersion)} of ${formatTime(createdAt)}`;

/** Writes each secret to its own file, and reports the files by backup. */
async function writeBackups(
  { backups, unopened, incomplete, faults }: EmergencyFindings,
  outputs: SecretFiles,
): Promise<CommandOutcome> {
  const secrets = backups.flatMap((backup) => backup.secrets);
  const written = await writeSecrets(secrets, outputs).finally(() => {
    for (const { bytes } of secrets) bytes.wipe();
  });
  const shown = backups.map(({ secrets: own, ...about }) => ({ ...about, secrets: written.splice(0, own.length) }));
  const failures = faults.map((fault) => failureOf(fault)).map(({ code, message }) => ({ code, message }));
  return {
    json: { backups: shown, unopened, incomplete, faults: failures },
    text: [
      ...shown.flatMap(({ federation, backupVersion, createdAt, newer, secrets: own, ...about }) => [
        `Backup with ${federation}, version ${versionText({ backupVersion, createdAt })}:`,
        ...writtenLines(own),
        ...(about.isUnfinished ? [UNFINISHED] : []),
        ...(about.isUnauthenticated ? [UNAUTHENTICATED] : []),
        ...(newer === null
          ? []
          : [`This version is outdated: version ${versionText(newer)} needs different memorable information.`]),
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

export function addEmergencyCommands(program: Command, session: Session): void {
  const group = program
    .command('emergency')
    .description("recover from the guardians' share files when no node is running");
  defineCommand(group, session, {
    usage: 'recover',
    summary: "open a person's backups offline from share files",
    help: `It uses no network and writes only the output files. Use a trusted machine: anyone with enough share files can guess the memorable information without limit.\n${IDENTITY_HELP}\n${EARLY_HELP}`,
    options: OPTIONS,
    schema: z.strictObject({
      share: z.array(z.string()).min(1),
      passphraseFile: z.array(z.string()).default([]),
      identityFile: z.string().optional(),
      memorableFile: z.string().optional(),
      heirs: z.boolean().default(false),
      out: z.string(),
    }),
    async run({ options, terminal }) {
      const { share, identityFile, memorableFile, passphraseFile, heirs, out } = options;
      requireOneStandardInput(identityFile, memorableFile, ...passphraseFile);
      const outputs = await SecretFiles.reserve(out, MAX_SECRETS);
      try {
        const passphrases = await passphrasesOf(share, passphraseFile, terminal);
        const identity = await readStoredIdentity(identityFile, terminal, heirs ? 'the owner' : undefined);
        const what = heirs ? 'phrase' : 'memorable';
        const isAsked = memorableFile !== undefined || terminal.isInteractive || !heirs;
        const memorable = isAsked ? await readMemorable(memorableFile, terminal, { isNew: false, what }) : null;
        const shares = share.map((path, at): ShareToRead => {
          return { name: basename(path), file: readShareFile(path), passphrase: passphrases[at] ?? null };
        });
        const onStep = (step: string): void => {
          if (terminal.showsProgress) terminal.err(step === '' ? 'trying …\n' : `reading ${step} …\n`);
        };
        const found = await recoverFromShares({ shares, identity, memorable, isOfHeirs: heirs, onStep }, Date.now());
        return await writeBackups(found, outputs);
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
