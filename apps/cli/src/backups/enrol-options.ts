import {
  isOnlyBrokenSeed,
  requireSoundSecrets,
  type SecretToEnrol,
  toLabel,
  type VaultShareConflict,
  WALLET_APP_KIND,
} from '@wardkeep/client/internal';
import {
  FEDIMINT_WALLET_KIND,
  hasFedimintWalletTitle,
  assessMemorable,
  type IdentityInput,
  mailAddressField,
  type MemorableAssessment,
  type PathHeader,
  type RecoveryPolicy,
} from '@wardkeep/protocol/internal';
import { basename } from 'node:path';
import * as z from 'zod';
import { CliError } from '../command/cli-error.js';
import { oneOf, wholeNumber } from '../command/define-command.js';
import { readMemorable, readPassphrase } from '../input/ask-secret.js';
import { readIdentity } from '../input/identity.js';
import { readSecretFile, requireOneStandardInput } from '../input/read-input.js';
import type { Terminal } from '../terminal/terminal.js';
import { type Lock, LOCK_OPTIONS, lockFields, readsAsNameLock } from './lock-options.js';
import { warnOfOwnHeir } from './own-heir.js';
import { type PolicyFile, readPolicyFile } from './policy-file.js';
import { type LabelledWarning, reviewSecrets } from './secret-warnings.js';
import { memorableLines } from './strength.view.js';
import { checkSurplus } from './surplus-options.js';

/** Values of `--path`. */
const OPENERS = ['recovery', 'inheritance', 'both'] as const;
type Openers = (typeof OPENERS)[number];

export interface KnownPaths {
  readonly openers: Openers;
  /** Missing without a recovery path. */
  readonly lock?: Lock;
  /** Null without an inheritance path. */
  readonly unlock: PathHeader['unlock'] | null;
}

/** The paths and recorded secrets of the version that a renewal replaces. */
interface ReplacedVersion extends KnownPaths {
  readonly secrets: readonly Pick<SecretToEnrol, 'label' | 'kind'>[];
}

export const LANGUAGE_OPTION = {
  '--language <code>': 'language of warnings: en or es (default: unchanged, or en)',
} as const;
export const languageField = oneOf(['en', 'es'] as const);
export const mailField = mailAddressField;

/** Options shared by `enrol` and `renew`. */
export const BACKUP_OPTIONS = {
  '--identity-file <file>': "the owner's identity (- for stdin; prompts if omitted)",
  '--secret-file <file...>': 'files to back up (- for stdin)',
  '--memorable-file <file>': "the owner's memorable information (- for stdin; prompts if omitted)",
  ...LOCK_OPTIONS,
  '--path <path>':
    'who can open the backup: recovery (you), inheritance (your heirs) or both (default: unchanged, or recovery)',
  '--policy-file <file>': 'release conditions and notes for guardians, in the format below (- for stdin)',
  '--phrase-file <file>': 'phrase that your heirs must know (- for stdin; prompts if omitted)',
  '--label <label...>':
    'label of each secret, and its file name when recovered, so include any extension (default: its file name)',
  '--kind <kind...>':
    'type of each secret, such as bip39, vault-share, nsec, will, or note for any text (default: fedimint-wallet if it is one; otherwise unchanged for its label, or file)',
  '--wallet-app <name>':
    'the app that restores the seed, saved as one more secret; for multisig, also back up the descriptor',
  '--vault-password-file <file...>':
    'password of a Vultisig vault share, used only to identify it; the share stays encrypted and the password is not stored',
  '--vault-shares-together':
    'allow shares from several devices of one vault with the same guardians, although anyone who opens them can spend from the vault',
  '--replace-vault-share': 'discard the other share of this vault that the backup holds',
  '--contact <text>': 'how guardians can reach the owner about a claim; visible only to them',
  '--mail <address>': 'email address for warnings about claims (default: unchanged)',
  ...LANGUAGE_OPTION,
  '--delay <seconds>': "waiting time after approval (default: the federation's)",
  '--approvals <count>': "number of approvals required; at least the federation's approval threshold",
  '--min-receipts <count>': 'succeed with this many guardians if others are unreachable (default: all)',
} as const;

export const backupFields = {
  identityFile: z.string().optional(),
  secretFile: z.array(z.string()).min(1).optional(),
  memorableFile: z.string().optional(),
  ...lockFields,
  path: oneOf(OPENERS).optional(),
  policyFile: z.string().optional(),
  phraseFile: z.string().optional(),
  label: z.array(z.string()).default([]),
  kind: z.array(z.string()).default([]),
  walletApp: z.string().trim().min(1).max(80).optional(),
  vaultPasswordFile: z.array(z.string()).default([]),
  vaultSharesTogether: z.boolean().default(false),
  replaceVaultShare: z.boolean().default(false),
  contact: z.string().optional(),
  mail: mailField.optional(),
  language: languageField.optional(),
  delay: wholeNumber(0, 3660 * 86_400).optional(),
  approvals: wholeNumber(1, 50).optional(),
  minReceipts: wholeNumber(1, 50).optional(),
};
type BackupOptions = z.output<z.ZodObject<typeof backupFields>>;

/** Whether any option says what a backup is to hold, or who may open it. */
export function givesContents(options: object): boolean {
  const names = [...Object.keys(backupFields), 'leaveTo'].filter((name) => name !== 'minReceipts');
  const isGiven = (value: unknown): boolean =>
    Array.isArray(value) ? value.length > 0 : value !== undefined && value !== false;
  return Object.entries(options).some(([name, value]) => names.includes(name) && isGiven(value));
}

/** The contents of a backup, read from files and prompts. */
export interface BackupInput {
  readonly identity: IdentityInput;
  /** As typed; null if the backup has only an inheritance path, or is locked by her name. */
  readonly memorable: string | null;
  readonly byName: { readonly lock: 'name'; readonly savesKit: boolean } | null;
  /** Null without an inheritance path. The phrase is null if the guardians alone unlock it. */
  readonly heirs: { readonly phrase: string | null } | null;
  readonly said: PolicyFile | null;
  readonly secrets: readonly SecretToEnrol[];
  readonly secretWarnings: readonly LabelledWarning[];
  readonly despite: readonly VaultShareConflict[];
  readonly policy: RecoveryPolicy | undefined;
  readonly contact: string | undefined;
  readonly mail: string | undefined;
  readonly language: string | undefined;
  readonly minReceipts: number | undefined;
  /** Estimated strength of the memorable information. */
  readonly strength: MemorableAssessment | null;
}

/**
 * Reads the contents of a backup.
 *
 * @param files - the secrets, at least one
 * @throws CliError, or ProtocolError for invalid input
 */
export async function readBackup(
  options: BackupOptions,
  files: readonly string[],
  terminal: Terminal,
  before: ReplacedVersion | null = null,
): Promise<BackupInput> {
  const { identityFile, memorableFile, policyFile, phraseFile, vaultPasswordFile } = options;
  requireOneStandardInput(identityFile, memorableFile, policyFile, phraseFile, ...vaultPasswordFile, ...files);
  const said = policyFile === undefined ? null : await readPolicyFile(policyFile, terminal);
  const openers = options.path ?? before?.openers ?? 'recovery';
  requireConsistentOptions(options, said, openers);
  const isWill = openers === 'inheritance';
  checkSurplus(options, { files: files.length, isWill });
  const asksPhrase = said?.heirs?.unlock === 'phrase';
  const isByName = readsAsNameLock(options, { before: before?.lock, isWill, asksPhrase });
  const { input: identity } = await readIdentity(identityFile, terminal);
  warnOfOwnHeir(identity, said?.heirs?.executors, terminal);
  const text = isWill || isByName ? null : await readMemorable(memorableFile, terminal, { isNew: true });
  const strength = text === null ? null : assessMemorable(text, identity);
  if (strength !== null && terminal.showsProgress) terminal.err(`${memorableLines(strength).join('\n')}\n`);
  const unlock = isByName ? 'quorum' : (said?.heirs?.unlock ?? before?.unlock ?? 'phrase');
  const heirs = openers === 'recovery' ? null : { phrase: await readPhrase(phraseFile, unlock, terminal) };
  const { contact, mail, language, minReceipts } = options;
  return {
    identity,
    memorable: text,
    byName: isByName ? { lock: 'name', savesKit: options.withKit } : null,
    heirs,
    said,
    ...(await readSecrets(options, files, terminal, before)),
    despite: [
      ...(options.vaultSharesTogether ? (['VAULT_SHARES_TOGETHER'] as const) : []),
      ...(options.replaceVaultShare ? (['VAULT_SHARE_REPLACED'] as const) : []),
    ],
    policy: policyOf(options),
    contact,
    mail,
    language,
    minReceipts,
    strength,
  };
}

async function readSecrets(
  options: BackupOptions,
  files: readonly string[],
  terminal: Terminal,
  before: ReplacedVersion | null,
): Promise<Pick<BackupInput, 'secrets' | 'secretWarnings'>> {
  const passwords = await readVaultPasswords(options.vaultPasswordFile, files.length, terminal);
  const secrets: SecretToEnrol[] = [];
  try {
    for (const [at, file] of files.entries()) {
      const bytes = await readSecretFile(file, terminal);
      const names = namesOf(file, options.label[at]);
      const kind = options.kind[at] ?? (await defaultKindOf(names.label, bytes.reveal(), before));
      const password = passwords[at] ?? passwords[0];
      secrets.push({ ...names, kind, bytes, password });
    }
    // The client refuses them too, but by then they would have been warned about. Only it knows what a backup holds.
    if (before === null) await requireSoundSecrets(secrets);
    if (before !== null && options.kind.length === 0) warnOfLostKinds(before, secrets, terminal);
    return await reviewSecrets(secrets, files, options.walletApp, terminal);
  } catch (error) {
    wipeBackup({ secrets });
    throw error;
  }
}

/**
 * A renewed secret keeps its kind, because wallets find a seed and its passphrase by their kinds. A mistyped seed counts as
 * a seed, so that it is refused as one.
 */
async function defaultKindOf(label: string, bytes: Uint8Array, before: ReplacedVersion | null): Promise<string> {
  if (hasFedimintWalletTitle(bytes)) return FEDIMINT_WALLET_KIND;
  const [kind = 'file', ...others] = new Set(
    before?.secrets.filter((each) => each.label === label).map((each) => each.kind),
  );
  const isKept = others.length === 0 && kind !== FEDIMINT_WALLET_KIND && kind !== 'file';
  if (isKept) return kind;
  return (await isOnlyBrokenSeed(bytes)) ? 'seed' : 'file';
}

/** A plain file under a new label may be an earlier secret whose `--label` was forgotten. */
function warnOfLostKinds(before: ReplacedVersion, secrets: readonly SecretToEnrol[], terminal: Terminal): void {
  const isNew = (label: string): boolean => before.secrets.every((each) => each.label !== label);
  if (!secrets.some(({ label, kind }) => kind === 'file' && isNew(label))) return;
  const kept = new Set(['file', WALLET_APP_KIND, ...secrets.map(({ kind }) => kind)]);
  for (const { label, kind } of before.secrets.filter((each) => !kept.has(each.kind)))
    terminal.err(
      `Warning: “${label}” was of kind ${kind}, and no new secret is. To keep that, pass its --label or --kind.\n`,
    );
}

function namesOf(file: string, label: string | undefined): Pick<SecretToEnrol, 'label' | 'fileName'> {
  const fileName = file === '-' ? undefined : basename(file);
  return { label: toLabel(label ?? fileName ?? '') || 'secret', fileName };
}

/** Rejects options for a path that the backup will not have. Ignoring them would hide the mistake until recovery. */
function requireConsistentOptions(
  { memorableFile, phraseFile }: BackupOptions,
  said: PolicyFile | null,
  openers: Openers,
): void {
  const asksHeirs = said?.heirs !== undefined || phraseFile !== undefined;
  if (openers === 'recovery' && asksHeirs)
    throw new CliError('USAGE', 'heirs cannot open this backup: pass --path inheritance or --path both');
  const asksOwner = said?.recovery !== undefined || memorableFile !== undefined;
  if (openers === 'inheritance' && asksOwner)
    throw new CliError('USAGE', 'only heirs can open this backup: pass --path both, or omit the recovery options');
}

async function readVaultPasswords(
  passwordFiles: readonly string[],
  secrets: number,
  terminal: Terminal,
): Promise<readonly string[]> {
  if (passwordFiles.length > 1 && passwordFiles.length !== secrets)
    throw new CliError('USAGE', 'pass one --vault-password-file for all secrets, or one for each');
  const passwords: string[] = [];
  for (const file of passwordFiles) passwords.push(await readPassphrase(file, terminal, 'vault-password'));
  return passwords;
}

async function readPhrase(
  file: string | undefined,
  unlock: PathHeader['unlock'],
  terminal: Terminal,
): Promise<string | null> {
  if (unlock !== 'quorum') return readMemorable(file, terminal, { isNew: true, what: 'phrase' });
  if (file === undefined) return null;
  throw new CliError(
    'USAGE',
    'the guardians alone unlock this backup for heirs: omit --phrase-file, or set "unlock": "phrase"',
  );
}

function policyOf({ delay, approvals }: BackupOptions): RecoveryPolicy | undefined {
  if (delay === undefined && approvals === undefined) return undefined;
  return {
    ...(delay === undefined ? {} : { delaySeconds: delay }),
    ...(approvals === undefined ? {} : { approvals }),
  };
}

export function wipeBackup({ secrets }: Pick<BackupInput, 'secrets'>): void {
  for (const { bytes } of secrets) bytes.wipe();
}
