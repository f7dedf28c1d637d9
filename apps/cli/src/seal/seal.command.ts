import type { AdminBody, SealStatus } from '@wardkeep/operator';
import type { Command } from 'commander';
import * as z from 'zod';
import { CliError, NodeError } from '../command/cli-error.js';
import { defineCommand, type Session, type CommandOutcome } from '../command/define-command.js';
import { type NodeConsole, DIR_OPTION, dirField, consoleOf } from '../node/node-console.js';
import type { Terminal } from '../terminal/terminal.js';
import { type NodeSecrets, readNodeSecrets, withPassphrase } from './node-secrets.js';

const SEAL_NOT_SAVED =
  'Do not restart the node or this machine: the sealed state could not be saved, so the node might unseal at start. It keeps retrying; check its log and free disk space.';
const KEY_FILE_WARNING = 'The root key is still in a file on this machine: anyone who takes the machine has it.';

/** `guardian unseal|seal`. */
export function addSealCommands(group: Command, session: Session): void {
  defineCommand(group, session, {
    usage: 'unseal',
    summary: 'unseal a node with its passphrase or with enough unseal keys',
    help: 'Input is hidden. Remote operators can enter their keys in the admin app; the node counts keys from both.\nIf the node stays sealed, the command fails unless every key that you entered was counted.',
    options: {
      ...DIR_OPTION,
      '--secrets-file <file>': 'the passphrase or unseal keys, one per line (- for stdin; prompts if omitted)',
    },
    schema: z.strictObject({ dir: dirField, secretsFile: z.string().optional() }),
    async run({ options: { dir, secretsFile }, terminal }) {
      const node = consoleOf(dir);
      const { opening } = await node.send('sealStatus');
      if (opening === null) return outcomeOf(opening);
      if (opening.kind === 'file') return outcomeOf((await unseal(node, {})).opening);
      const secrets = await readNodeSecrets(secretsFile, terminal, '--secrets-file', opening.kind);
      const submit = opening.kind === 'passphrase' ? submitPassphrase : submitKeys;
      return outcomeOf(await submit(node, secrets, terminal, opening));
    },
  });

  defineCommand(group, session, {
    usage: 'seal',
    summary: "remove the keys from a running node's memory; it stays inactive until unsealed",
    help: 'Intended for emergencies. The other guardians continue without this one.',
    options: { ...DIR_OPTION },
    schema: z.strictObject({ dir: dirField }),
    async run({ options: { dir } }) {
      const node = consoleOf(dir);
      await node.send('seal');
      // The node is sealed by now. If its status is unavailable, assume the worst and warn.
      const status = await node.send('sealStatus').catch(() => null);
      const opensAtStart = status?.opening?.opensAtStart ?? status === null;
      return {
        json: { sealed: true, opensAtStart },
        text: [
          'This node is sealed.',
          ...(opensAtStart ? [SEAL_NOT_SAVED] : []),
          ...(status?.opening?.kind === 'file' ? [KEY_FILE_WARNING] : []),
          'To unseal it: wardkeep guardian unseal',
        ],
      };
    },
  });
}

type Opening = SealStatus['opening'];

const unseal = (node: NodeConsole, body: AdminBody<'unseal'>): Promise<SealStatus> => node.send('unseal', { body });

const nothingEntered = (): CliError => new CliError('NOT_CONFIRMED', 'nothing was entered: the node is still sealed');

async function submitPassphrase(node: NodeConsole, secrets: NodeSecrets, terminal: Terminal): Promise<Opening> {
  const passphrase = await secrets.next('Passphrase (hidden; leave empty to stop): ');
  if (passphrase === null) throw nothingEntered();
  const submit = (secret: string): Promise<SealStatus> => unseal(node, { secret });
  return (await withPassphrase(passphrase, secrets, submit, (text) => terminal.err(text))).opening;
}

/**
 * Submits keys until the node is unsealed or the input ends. An operator who holds only some of the keys succeeds if
 * all of them count.
 */
async function submitKeys(
  node: NodeConsole,
  secrets: NodeSecrets,
  terminal: Terminal,
  before: Opening,
): Promise<Opening> {
  let opening = before;
  const entered = new Set<string>();
  let ignored = 0;
  while (opening !== null) {
    const { given, needed } = opening;
    const secret = await secrets.next(
      `Unseal key ${String(given + 1)} of ${String(needed)} (hidden; leave empty to stop): `,
    );
    if (secret === null) {
      if (entered.size === 0) throw nothingEntered();
      if (ignored === 0) break;
      const progress = `${String(given)} of ${String(needed)} keys entered`;
      const message = `the node is still sealed: ${String(ignored)} not counted, ${progress}`;
      throw new NodeError('UNSEAL_REFUSED', message, { sealed: true, given, needed });
    }
    if (entered.has(secret)) continue;
    entered.add(secret);
    ({ opening } = await unseal(node, { secret }));
    if (opening?.given !== given) continue;
    ignored += 1;
    terminal.err('That key was not counted: it was already entered, or is not a current key.\n');
  }
  return opening;
}

function outcomeOf(opening: Opening): CommandOutcome {
  if (opening === null) return { json: { sealed: false }, text: ['This node is unsealed.'] };
  const { given, needed } = opening;
  const missing = needed - given;
  return {
    json: { sealed: true, given, needed },
    text: [`${String(given)} of ${String(needed)} keys entered; ${String(missing)} more needed.`],
  };
}
