import { join, openClaim, type ClaimOpened, type JoinedFederation } from '@wardkeep/client/internal';
import {
  findClaimCode,
  LIMITS,
  statementIdField,
  type Heir,
  type StatementId,
  withOtherSpellings,
} from '@wardkeep/protocol/internal';
import type { Command } from 'commander';
import * as z from 'zod';
import { CliError } from '../command/cli-error.js';
import { defineCommand, type Call, type Session, type CommandOutcome } from '../command/define-command.js';
import { STATE_OPTION, stateField, withDevice } from '../command/device-state.js';
import { IDENTITY_HELP, readIdentity } from '../input/identity.js';
import { requireOneStandardInput } from '../input/read-input.js';
import type { Terminal } from '../terminal/terminal.js';
import { formatDuration } from '../terminal/time.js';
import { inviteFor, TARGET_OPTIONS, TARGET_ARGUMENT } from './claim-target.js';
import { readEvidence } from './evidence.command.js';
import { readText } from '../input/text-input.js';
import { nameOf, openSpellings, spellingLines } from './spellings.js';

/** Maximum number of other names of the deceased (docs/protocol/inheritance.md). */
const MAX_OTHER_NAMES = 2;

const HEIR_HELP = `For an inheritance claim, --identity-file is the identity of the deceased, as written in the death certificate.
Give former names, such as a maiden name, with --other-name-file, and your own identity with --heir-file.`;
const CONTINUE_HELP = `The guardians must meet you again. Once enough of them approve, the new claim inherits the waiting time of the first,
with at least ${formatDuration(LIMITS.continuedSeconds)} remaining, and the first claim closes.`;

const HEIR_OPTIONS = {
  '--other-name-file <file...>': 'identity files with up to two other names of the deceased',
  '--heir-file <file>': 'your own identity as an heir (prompts if omitted)',
} as const;
const OPTIONS = {
  '--contact <text>': 'how guardians can reach you to check your documents; visible only to them',
  '--evidence <file...>': 'documents for the guardians (PDF, PNG or JPEG); uploaded once a guardian requests them',
  '--admission-code <file>': "file with a guardian's one-time code, needed while too many claims are open",
  '--exact-name': 'do not also claim under spellings from other keyboards, or with other spaces around a full stop',
  ...TARGET_OPTIONS,
} as const;
const fields = {
  state: stateField,
  identityFile: z.string().optional(),
  otherNameFile: z.array(z.string()).max(MAX_OTHER_NAMES, 'takes at most two files').default([]),
  heirFile: z.string().optional(),
  contact: z.string().optional(),
  evidence: z.array(z.string()).default([]),
  admissionCode: z.string().optional(),
  exactName: z.boolean().default(false),
  fingerprint: z.string().optional(),
  address: z.string().optional(),
};
type OpenCall = Call<z.output<z.ZodObject<typeof fields>>>;

/** `claim open|continue`. */
export function defineOpen(group: Command, session: Session): void {
  defineCommand(group, session, {
    usage: 'open <target>',
    args: [TARGET_ARGUMENT],
    summary: 'open a claim to recover your backup or to inherit one',
    help: `An expired, revoked or used-up invite still opens claims. With a URL, compare the fingerprint with a guardian first.\n${HEIR_HELP}\n${IDENTITY_HELP}`,
    options: {
      ...STATE_OPTION,
      '--identity-file <file>': 'your identity, as it was when you made the backup (- for stdin; prompts if omitted)',
      '--inheritance': 'claim as an heir',
      ...HEIR_OPTIONS,
      ...OPTIONS,
    },
    schema: z.strictObject({ ...fields, inheritance: z.boolean().default(false) }),
    run: (call) => open(call, call.options.inheritance),
  });

  defineCommand(group, session, {
    usage: 'continue <target> <claim>',
    args: [TARGET_ARGUMENT, 'id or code of the first claim; another heir or a guardian can tell you'],
    summary: 'continue an inheritance claim after the device that opened it was lost',
    help: `${CONTINUE_HELP}\n${IDENTITY_HELP}`,
    options: {
      ...STATE_OPTION,
      '--identity-file <file>': 'identity of the deceased (- for stdin; prompts if omitted)',
      ...HEIR_OPTIONS,
      ...OPTIONS,
    },
    schema: z.strictObject(fields),
    run: (call) => open(call, true, readClaimId(call.args[1] ?? '')),
  });
}

function readClaimId(typed: string): StatementId {
  const claimId = findClaimCode(typed) ?? statementIdField.safeParse(typed.trim()).data;
  if (claimId === undefined)
    throw new CliError('USAGE', 'the second argument must be the id or code of the first claim');
  return claimId;
}

/** @param continues - the earlier inheritance claim that this one continues */
async function open(call: OpenCall, isForHeirs: boolean, continues?: StatementId): Promise<CommandOutcome> {
  const { options, terminal } = call;
  const { state, identityFile, contact = '', admissionCode: codeFile } = options;
  requireOneStandardInput(identityFile, codeFile, options.heirFile, ...options.otherNameFile, ...options.evidence);
  const evidence = await readEvidence(options.evidence, terminal);
  const whose = isForHeirs ? 'the deceased' : undefined;
  const { input: identity } = await readIdentity(identityFile, terminal, whose);
  const heir = await readHeir(options, isForHeirs, terminal);
  const code = codeFile === undefined ? null : await readText(codeFile, terminal, 'admission code');
  if (code?.trim() === '') throw new CliError('FILE_INVALID', 'admission code file is empty');
  const given = heir?.otherNames ?? [];
  const otherNames = heir === null || options.exactName ? given : withOtherSpellings(identity, given, Date.now());
  const more = {
    ...(code === null ? {} : { admissionCode: code }),
    ...(heir === null ? {} : { heir: { ...heir, otherNames, continues } }),
  };
  const { opened, spellings, joined } = await withDevice(call, state, async (context) => {
    const invite = await inviteFor(context, call.args[0] ?? '', options, terminal);
    const federation = await join(context, invite);
    const { federationId } = federation;
    return {
      opened: await openClaim(context, { identity, contact, evidence, federationId, ...more }),
      spellings:
        heir !== null || options.exactName
          ? []
          : await openSpellings(context, { identity, contact, federationId }, terminal),
      joined: federation,
    };
  });
  const { federationId, size } = joined.config;
  const { claimId, words, guardians } = opened;
  return {
    json: {
      claimId,
      words,
      federationId,
      approvalsNeeded: size.approvalThreshold,
      guardians,
      ...(spellings.length > 0 && { spellings }),
    },
    text: [
      ...openedLines(opened, joined, heir !== null),
      ...spellingLines(spellings),
      ...otherNames.slice(given.length).map((name) => `The claim also gives the spelling ${nameOf(name)}.`),
    ],
  };
}

async function readHeir(
  { otherNameFile, heirFile }: OpenCall['options'],
  isForHeirs: boolean,
  terminal: Terminal,
): Promise<Heir | null> {
  if (!isForHeirs) {
    if (otherNameFile.length === 0 && heirFile === undefined) return null;
    throw new CliError('USAGE', '--other-name-file and --heir-file require --inheritance');
  }
  const names = [];
  for (const file of otherNameFile) names.push((await readIdentity(file, terminal, 'the deceased')).input);
  const { input: identity } = await readIdentity(heirFile, terminal, 'you, the claimant');
  return names.length === 0 ? { identity } : { identity, otherNames: names };
}

function openedLines({ claimId, words }: ClaimOpened, joined: JoinedFederation, isHeir: boolean): string[] {
  const { config, membership, contacts } = joined;
  const needed = String(config.size.approvalThreshold);
  const papers = isHeir ? 'the death certificate and documents that identify the heirs' : 'your identity documents';
  return [
    `Claim ${claimId} is open with ${membership.name}.`,
    `Your six words: ${words.join(' ')}`,
    `Meet ${needed} of these guardians with ${papers}, and read the words to each:`,
    ...config.guardians.map(({ index, name }) => `  ${name}: ${contacts.get(index) ?? ''}`),
    isHeir
      ? 'For each other name of the deceased, bring a document that shows both names. Only proven names are searched.'
      : 'If your name has changed since the backup, also bring a document that shows both names.',
    ...(isHeir
      ? [
          `Contact one of them within two weeks, or the claim expires. Other heirs join with: wardkeep claim join TARGET ${claimId}`,
        ]
      : []),
    'To check progress: wardkeep claim status',
  ];
}
