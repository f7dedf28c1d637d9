import { KEY_SOURCES, type KeySourceView, MAX_UNSEAL_KEYS, type NewKeySource } from '@wardkeep/operator';
import type { Command } from 'commander';
import * as z from 'zod';
import { CliError } from '../command/cli-error.js';
import { defineCommand, oneOf, type Session, wholeNumber } from '../command/define-command.js';
import { readNewPassphrase } from '../input/ask-secret.js';
import { requireOneStandardInput } from '../input/read-input.js';
import { type NodeConsole, DIR_OPTION, dirField, consoleOf } from '../node/node-console.js';
import type { Terminal } from '../terminal/terminal.js';
import { type NodeSecrets, readNodeSecrets, withPassphrase } from './node-secrets.js';

const keyCount = wholeNumber(2, MAX_UNSEAL_KEYS);

export function addKeySourceCommands(guardian: Command, session: Session): void {
  const group = guardian.command('key-source').description("manage how a node's root key is protected");

  defineCommand(group, session, {
    usage: 'show',
    summary: 'show the current key source and any pending change',
    options: { ...DIR_OPTION },
    schema: z.strictObject({ dir: dirField }),
    run: async ({ options: { dir } }) => outcomeOf(await show(consoleOf(dir))),
  });

  defineCommand(group, session, {
    usage: 'set <source>',
    args: [`new key source: ${KEY_SOURCES.join(', ')}`],
    summary: `change how the root key is protected`,
    help: 'With a file, the node unseals automatically. Otherwise it starts sealed, and a copy of its disk does not contain the key. New unseal keys are shown only once, and take effect after each has been verified; until then the old ones remain valid.',
    options: {
      ...DIR_OPTION,
      '--count <number>': 'number of unseal keys to create, one per operator',
      '--needed <number>': 'number of unseal keys required to unseal the node',
      '--current-file <file>': 'the current passphrase or unseal keys, one per line (- for stdin; prompts if omitted)',
      '--passphrase-file <file>': 'the new passphrase, as one line of plain text (- for stdin; prompts if omitted)',
    },
    schema: z.strictObject({
      dir: dirField,
      count: keyCount.optional(),
      needed: keyCount.optional(),
      currentFile: z.string().optional(),
      passphraseFile: z.string().optional(),
    }),
    async run({ options, args: [source = ''], terminal }) {
      const kind = oneOf(KEY_SOURCES).safeParse(source);
      if (!kind.success) throw new CliError('USAGE', `source must be one of ${KEY_SOURCES.join(', ')}`);
      requireOneStandardInput(options.currentFile, options.passphraseFile);
      const node = consoleOf(options.dir);
      const view = await show(node);
      const secrets =
        view.kind === 'file' ? null : await readNodeSecrets(options.currentFile, terminal, '--current-file', view.kind);
      const present = secrets === null ? [] : await takeCurrent(view, secrets);
      const next = await readNextSource(kind.data, options, terminal);
      const change = (current: readonly string[]) => node.send('changeKeySource', { body: { present: current, next } });
      const answer = await (view.kind === 'passphrase' && secrets !== null && present[0] !== undefined
        ? withPassphrase(present[0], secrets, (passphrase) => change([passphrase]))
        : change(present));
      // The passphrase is already in the form that a keyboard produces, so it is verified without asking again.
      if (next.kind === 'passphrase') return outcomeOf(await verify(node, answer, next.passphrase));
      return outcomeOf(answer, answer.unsealKeys);
    },
  });

  defineCommand(group, session, {
    usage: 'verify',
    summary: 'verify the new unseal keys; the old ones stop working after the last',
    options: {
      ...DIR_OPTION,
      '--secrets-file <file>': 'the new unseal keys, one per line (- for stdin; prompts if omitted)',
    },
    schema: z.strictObject({ dir: dirField, secretsFile: z.string().optional() }),
    async run({ options: { dir, secretsFile }, terminal }) {
      const node = consoleOf(dir);
      let view = await show(node);
      const secrets =
        view.change === null ? null : await readNodeSecrets(secretsFile, terminal, '--secrets-file', view.change.kind);
      while (view.change !== null && secrets !== null) {
        const { verified, count } = view.change;
        const secret = await secrets.next(
          `New key ${String(verified + 1)} of ${String(count)} (hidden; leave empty to stop): `,
        );
        if (secret === null) break;
        view = await verify(node, view, secret);
      }
      return outcomeOf(view);
    },
  });

  defineCommand(group, session, {
    usage: 'cancel',
    summary: 'cancel a pending change and keep the current key source',
    options: { ...DIR_OPTION },
    schema: z.strictObject({ dir: dirField }),
    async run({ options: { dir } }) {
      const node = consoleOf(dir);
      const { change } = await show(node);
      const body = { nonce: change?.nonce ?? '' };
      return outcomeOf(await node.send('cancelKeyChange', { body }));
    },
  });
}

const show = (node: NodeConsole): Promise<KeySourceView> => node.send('keySource');

const verify = (node: NodeConsole, { change }: KeySourceView, secret: string): Promise<KeySourceView> =>
  node.send('verifyKey', { body: { nonce: change?.nonce ?? '', secret } });

/** Takes the current passphrase, or as many unseal keys as are needed. */
async function takeCurrent(view: KeySourceView, secrets: NodeSecrets): Promise<string[]> {
  const present: string[] = [];
  while (present.length < view.needed) {
    const which =
      view.kind === 'passphrase'
        ? 'Current passphrase'
        : `Current unseal key ${String(present.length + 1)} of ${String(view.needed)}`;
    const secret = await secrets.next(`${which} (hidden): `);
    if (secret === null) break;
    present.push(secret);
  }
  return present;
}

async function readNextSource(
  kind: NewKeySource['kind'],
  options: { count?: number | undefined; needed?: number | undefined; passphraseFile?: string | undefined },
  terminal: Terminal,
): Promise<NewKeySource> {
  const { count, needed, passphraseFile } = options;
  if (kind === 'file') return { kind };
  if (kind === 'unseal-keys') {
    if (count === undefined || needed === undefined)
      throw new CliError('USAGE', '--count and --needed are required for unseal-keys');
    return { kind, count, needed };
  }
  return { kind, passphrase: await readNewPassphrase(passphraseFile, terminal, 'passphrase') };
}

const SOURCES = {
  file: () => 'a file on disk (the node unseals automatically)',
  passphrase: () => 'a passphrase',
  'unseal-keys': (needed: number, count: number) => `${String(needed)} of ${String(count)} unseal keys`,
} as const;

function outcomeOf(view: KeySourceView, unsealKeys: readonly string[] = []) {
  const { kind, needed, count, keyFileLeft, change } = view;
  const text = [`Key source: ${SOURCES[kind](needed, count)}.`];
  if (keyFileLeft) text.push('The key file could not be removed: delete it and every copy manually.');
  if (change !== null) {
    text.push(
      `Pending key source: ${SOURCES[change.kind](change.needed, change.count)}; takes effect once each is verified (${String(change.verified)} so far).`,
      ...unsealKeys.map((key, at) => `Key ${String(at + 1)}, shown only now: ${key}`),
      'Next: wardkeep guardian key-source verify, or cancel',
    );
  }
  return { json: { ...view, ...(unsealKeys.length === 0 ? {} : { unsealKeys }) }, text };
}
