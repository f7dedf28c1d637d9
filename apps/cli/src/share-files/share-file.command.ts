import { createReadStream } from 'node:fs';
import { mkdir, readFile, stat, writeFile } from 'node:fs/promises';
import { homedir } from 'node:os';
import { resolve, join } from 'node:path';
import { encodeRescueSheet, parseNodeAddress, type ShareFileHeader, shareFileLock } from '@wardkeep/protocol/internal';
import { EARLY_FORMAT_GUIDE, isEarlyExport } from '@wardkeep/protocol/internal/early-format';
import type { Command } from 'commander';
import * as z from 'zod';
import { CliError } from '../command/cli-error.js';
import { defineCommand, type Session } from '../command/define-command.js';
import { readNewPassphrase, readPassphrase } from '../input/ask-secret.js';
import { readRescueSheet } from '../input/ask-sheet.js';
import { codeOf } from '../input/file-error.js';
import { runNodeProgram } from '../node/guardian-program.js';
import { flagsOf, INIT_OPTIONS, initFields } from '../node/init-options.js';
import { DIR_OPTION, dirField, nodeFolder } from '../node/node-console.js';
import type { Terminal } from '../terminal/terminal.js';

const WORDS = { write: 'writing the database', check: "verifying each part against its owner's signature" } as const;

interface RestoreProgress {
  /** Receives each line of the node's standard error. */
  readonly listener: (line: string) => void;
  /** Ends the current line, if any. */
  end(): void;
}

/** Draws the progress of a restore, which takes an hour for a million backups. */
export function restoreProgressOn(terminal: Terminal): RestoreProgress {
  let isOpen = false;
  const listener = (line: string): void => {
    const [, step, percent] = /^\{"step":"(write|check)","percent":(\d+)\}$/.exec(line) ?? [];
    if (step === undefined || !terminal.showsProgress) return;
    terminal.err(`\r\u001B[2K  ${WORDS[step as keyof typeof WORDS]} … ${String(percent)} %`);
    isOpen = true;
  };
  return {
    listener,
    end: () => {
      if (isOpen) terminal.err('\n');
    },
  };
}

const PASSPHRASE_OPTIONS = {
  '--passphrase-file <file>':
    "the share file's passphrase, as one line of plain text (- for stdin; prompts if omitted)",
  '--unencrypted': 'use no passphrase',
} as const;
const passphraseFields = { passphraseFile: z.string().optional(), unencrypted: z.boolean().default(false) };

interface PassphraseOptions {
  readonly passphraseFile?: string | undefined;
  readonly unencrypted: boolean;
}

async function passphraseOf(
  { passphraseFile, unencrypted }: PassphraseOptions,
  terminal: Terminal,
  isNew: boolean,
): Promise<string> {
  if (unencrypted) return '';
  if (isNew) return readNewPassphrase(passphraseFile, terminal, 'passphrase');
  const text = await readPassphrase(passphraseFile, terminal, 'passphrase');
  if (text === '') throw new CliError('USAGE', 'passphrase is empty: pass --unencrypted for a file without one');
  return text;
}

async function needsSheet(path: string): Promise<boolean> {
  try {
    // A pipe can be read only once.
    if (!(await stat(path)).isFile()) return false;
    const stream = createReadStream(path);
    return (await shareFileLock(stream).finally(() => stream.destroy())) === 'sheet';
  } catch (error) {
    // The restore itself reports an unreadable or damaged file.
    if (codeOf(error) === '') throw error;
    return false;
  }
}

/** Reads what opens the file, as the standard input of the node's program. Without an option, the file decides what to ask for. */
async function readRestoreSecret(
  file: string,
  options: PassphraseOptions & { readonly sheet: string | undefined },
  terminal: Terminal,
): Promise<{ input: string; isSheet: boolean }> {
  const namesPassphrase = options.passphraseFile !== undefined || options.unencrypted;
  if (namesPassphrase && options.sheet !== undefined)
    throw new CliError('USAGE', 'pass only one of --sheet, --passphrase-file and --unencrypted');
  const isSheet = options.sheet !== undefined || (!namesPassphrase && (await needsSheet(file)));
  if (!isSheet) return { input: await passphraseOf(options, terminal, false), isSheet };
  const sheet = await readRescueSheet(options.sheet, terminal);
  const input = encodeRescueSheet(sheet);
  sheet.identity.wipe();
  return { input, isSheet };
}

const afterSheetLines = (folder: string, keepsAccounts: boolean): string[] => [
  ...(keepsAccounts
    ? []
    : [
        `The file's accounts are disabled. To sign in to the admin app and confirm them: wardkeep operator setup-code --dir ${folder}`,
      ]),
  'Keep the rescue sheet that you have just used: only it opens your next copies. Make a new one after a theft, or if you had already replaced this one.',
  'The storage and any schedule were not restored: enter them again in the admin app.',
];

const OPEN_WARNING = 'This file is not encrypted: anyone who obtains it can impersonate this guardian.';
const RULES = [
  "Store the file off this machine and apart from other guardians' files. Store the passphrase separately.",
  'Destroy older share files: a threshold of them can still open backups, indefinitely.',
] as const;

const EARLY_EXPORT = `This node uses the early format, so the file is an export: wardkeep emergency recover reads it, but it cannot be restored. Keep the node's folder and database. See ${EARLY_FORMAT_GUIDE}.`;

function describe({ guardian, place, createdAt, backups }: ShareFileHeader): string {
  const time = new Date(createdAt).toISOString().slice(0, 16).replace('T', ' ');
  if (place === null) return `${guardian}, not in a federation yet, as of ${time} UTC.`;
  const { index, guardians, recoverThreshold, federation, epoch, generation } = place;
  const share = `guardian ${String(index)} of ${String(guardians)} (threshold ${String(recoverThreshold)})`;
  const when = `epoch ${String(epoch)}, generation ${String(generation)}, as of ${time} UTC`;
  return `${guardian}, ${share} of ${federation}, ${when}, with ${String(backups)} backups.`;
}

interface Report {
  readonly header: ShareFileHeader;
  readonly versions: number;
  readonly damaged: number;
  readonly opensAtStart: boolean;
  readonly oldDatabase: string | null;
}

const restoredLines = (folder: string, { opensAtStart, oldDatabase }: Report): string[] => [
  ...(oldDatabase === null
    ? []
    : [
        `The unreadable database was moved to ${oldDatabase}`,
        'It may hold shares that the file lacks. The node reminds you of it until you delete it: wardkeep guardian delete-newer-files',
      ]),
  `Restored. Start it: wardkeep guardian start --dir ${folder}`,
  ...(opensAtStart
    ? [
        'The root key is now in a file on this machine, so the node unseals automatically, regardless of its previous key source.',
        `To require a passphrase, once the node is running: wardkeep guardian key-source set passphrase --dir ${folder}`,
        `To require several operators' keys: wardkeep guardian key-source set unseal-keys --count 5 --needed 3 --dir ${folder}`,
      ]
    : []),
];

/** `guardian backup|restore`. */
export function addShareFileCommands(group: Command, session: Session): void {
  defineCommand(group, session, {
    usage: 'backup',
    summary: 'write a share file, from which this guardian can be restored on any machine',
    help: 'The node can keep running. The file is in the age format (https://age-encryption.org), so `age -d` also decrypts it.',
    options: {
      ...DIR_OPTION,
      '--out <file>': 'new file, or an existing folder to use the default file name',
      ...PASSPHRASE_OPTIONS,
    },
    schema: z.strictObject({ dir: dirField, out: z.string(), ...passphraseFields }),
    async run({ options: { dir, out, ...rest }, terminal }) {
      const passphrase = await passphraseOf(rest, terminal, true);
      const args = ['backup', '--dir', resolve(nodeFolder(dir)), '--out', resolve(out)];
      const made = JSON.parse(await runNodeProgram(args, passphrase)) as { file: string; header: ShareFileHeader };
      const early = isEarlyExport(made.header) ? [EARLY_EXPORT] : [];
      const warnings = [...early, ...(rest.unencrypted ? [OPEN_WARNING] : []), ...(await noteShareSeen(made.header))];
      return {
        json: { ...made, encrypted: !rest.unencrypted, warnings },
        text: [`Written: ${made.file}`, describe(made.header), ...RULES, ...warnings],
      };
    },
  });

  defineCommand(group, session, {
    usage: 'restore <file>',
    args: ['share file to restore, binary or armored'],
    summary: 'restore a guardian from a share file',
    help: 'For an empty folder, pass at least --url, as for init. Existing data is not touched until the whole file has been read. Then start the node: it asks the other guardians to acknowledge the restore, and resumes automatically.',
    options: {
      ...DIR_OPTION,
      '--check': "only describe the file and verify every part against its owner's signature; change nothing",
      '--replace <guardian>':
        'name of the guardian on this machine, to replace it even if shares would be lost; a damaged or newer SQLite database is moved aside',
      '--sheet <file>':
        "the rescue sheet's text, or its key and check code (- for stdin; prompts if the file needs one)",
      '--keep-accounts': "with a rescue sheet, leave the file's operator accounts enabled; never after a theft",
      ...PASSPHRASE_OPTIONS,
      ...INIT_OPTIONS,
    },
    schema: z.strictObject({
      dir: dirField,
      check: z.boolean().default(false),
      replace: z.string().optional(),
      sheet: z.string().optional(),
      keepAccounts: z.boolean().default(false),
      ...passphraseFields,
      ...initFields,
      name: z.string().optional(),
      url: z.string().optional(),
    }),
    async run({ options: { dir, check, replace, sheet, passphraseFile, unencrypted, url, ...node }, args, terminal }) {
      const [file] = args;
      if (file === undefined) throw new CliError('USAGE', 'the share file argument is required');
      const { input, isSheet } = await readRestoreSecret(file, { sheet, passphraseFile, unencrypted }, terminal);
      const folder = resolve(check ? (dir ?? '.') : nodeFolder(dir));
      const options = { ...node, check, replace, ...(url === undefined ? {} : { url: parseNodeAddress(url) }) };
      const progress = restoreProgressOn(terminal);
      const answer = await runNodeProgram(
        ['restore', '--dir', folder, '--file', resolve(file), ...flagsOf({ ...options, sheet: isSheet })],
        input,
        progress.listener,
      ).finally(() => progress.end());
      const report = JSON.parse(answer) as Report;
      const { versions, damaged } = report;
      const warnings = await noteShareSeen(report.header);
      const parts =
        damaged === 0
          ? `All parts of ${String(versions)} backup versions are intact.`
          : `Parts of ${String(damaged)} of ${String(versions)} backup versions are damaged. The running node repairs what it can: wardkeep guardian scrub`;
      const afterSheet = isSheet ? afterSheetLines(folder, node.keepAccounts) : [];
      const next = check ? ['Nothing was changed.'] : [...restoredLines(folder, report), ...afterSheet];
      return { json: { ...report, warnings }, text: [describe(report.header), parts, ...next, ...warnings] };
    },
  });
}

/** Tracks whose share files have been on this machine, to warn when two guardians' files meet. */

const Seen = z.array(z.object({ federationId: z.string(), index: z.int(), guardian: z.string() }));

// XDG_STATE_HOME: Base folder for the record of share files seen on this machine. Defaults to `~/.local/state`.
const stateFolder = (): string => join(process.env.XDG_STATE_HOME ?? join(homedir(), '.local', 'state'), 'wardkeep');

/** Records a share file, best effort. Returns a warning if another guardian of its federation was recorded before. */
async function noteShareSeen({ guardian, place }: Pick<ShareFileHeader, 'guardian' | 'place'>): Promise<string[]> {
  if (place === null) return [];
  const file = join(stateFolder(), 'share-files.json');
  const seen = await readSeen(file);
  const { federationId, federation, index } = place;
  const others = seen.filter((each) => each.federationId === federationId && each.index !== index);
  if (!seen.some((each) => each.federationId === federationId && each.index === index)) {
    try {
      await mkdir(stateFolder(), { recursive: true, mode: 0o700 });
      await writeFile(file, JSON.stringify([...seen, { federationId, index, guardian }]), { mode: 0o600 });
    } catch (error) {
      // The command itself succeeded; only a future warning is lost.
      if (codeOf(error) === '') throw error;
    }
  }
  if (others.length === 0) return [];
  const names = others.map((each) => each.guardian).join(', ');
  return [
    `Share files of ${names} have also been on this machine. Anyone with enough of them can impersonate ${federation}: keep each on a separate machine and medium.`,
  ];
}

async function readSeen(file: string): Promise<z.infer<typeof Seen>> {
  try {
    return Seen.parse(JSON.parse(await readFile(file, 'utf8')));
  } catch {
    // The record is only advisory, so a missing or corrupt file counts as empty.
    return [];
  }
}
