import { randomBytes } from 'node:crypto';
import type { Command } from 'commander';
import * as z from 'zod';
import { CliError } from '../command/cli-error.js';
import { defineCommand, oneOf, type Session, type CommandOutcome } from '../command/define-command.js';
import { readNewPassphrase } from '../input/ask-secret.js';
import { DIR_OPTION, dirField, consoleOf } from '../node/node-console.js';
import type { Terminal } from '../terminal/terminal.js';

const ROLES = ['viewer', 'case-officer', 'admin'] as const;
/** 120 bits. */
const PASSWORD_BYTES = 15;

const PASSWORD_OPTIONS = {
  '--password-file <file>': 'file with the password (- for stdin; prompts if omitted)',
  '--generate': 'generate a password and show it once',
} as const;

const passwordFields = { passwordFile: z.string().optional(), generate: z.boolean().default(false) };

export function addOperatorCommands(group: Command, session: Session): void {
  defineCommand(group, session, {
    usage: 'add <name>',
    args: ['login name of the new operator'],
    summary: 'create an operator account',
    options: { ...DIR_OPTION, '--role <role>': `role: ${ROLES.join(', ')}`, ...PASSWORD_OPTIONS },
    schema: z.strictObject({ dir: dirField, role: oneOf(ROLES), ...passwordFields }),
    async run({ options, args: [name = ''], terminal }) {
      const password = await choosePassword(options, terminal);
      const { role } = options;
      const body = { name, role, password };
      await consoleOf(options.dir).send('createOperator', { body });
      return outcome(`${name} can log in as ${role}.`, { name, role }, options.generate ? password : null);
    },
  });

  defineCommand(group, session, {
    usage: 'reset <name>',
    args: ['login name of the operator'],
    summary: 'set a new password for an operator and end all their sessions',
    options: { ...DIR_OPTION, '--role <role>': `also change the role: ${ROLES.join(', ')}`, ...PASSWORD_OPTIONS },
    schema: z.strictObject({ dir: dirField, role: oneOf(ROLES).optional(), ...passwordFields }),
    async run({ options, args: [name = ''], terminal }) {
      const password = await choosePassword(options, terminal);
      const body = { password, ...(options.role === undefined ? {} : { role: options.role }) };
      await consoleOf(options.dir).send('resetOperator', { params: { name }, body });
      return outcome(`${name} has a new password.`, { name }, options.generate ? password : null);
    },
  });

  defineCommand(group, session, {
    usage: 'setup-code',
    summary: 'create a one-time code that sets up the first operator, or registers a passkey, in the admin app',
    options: {
      ...DIR_OPTION,
      '--operator <name>': 'the only account that the code is valid for (default: any)',
      '--role <role>': `create that account, without a password: ${ROLES.join(', ')}`,
    },
    schema: z.strictObject({ dir: dirField, operator: z.string().optional(), role: oneOf(ROLES).optional() }),
    async run({ options: { dir, operator, role } }) {
      if (role !== undefined && operator === undefined) throw new CliError('USAGE', '--role needs --operator');
      const json = await consoleOf(dir).send('createSetupCode', { query: { operator, role } });
      const where = json.url === undefined ? 'in the admin app' : `at ${json.url}`;
      return { json, text: [`Setup code, shown only now: ${json.code}`, `Enter it ${where} within 24 hours.`] };
    },
  });
}

function outcome(done: string, json: Record<string, unknown>, password: string | null): CommandOutcome {
  if (password === null) return { json, text: [done] };
  return { json: { ...json, password }, text: [done, `Password, shown only now: ${password}`] };
}

async function choosePassword(
  { passwordFile, generate }: { readonly passwordFile?: string | undefined; readonly generate: boolean },
  terminal: Terminal,
): Promise<string> {
  if (generate) return randomBytes(PASSWORD_BYTES).toString('base64url');
  if (passwordFile === undefined && !terminal.isInteractive)
    throw new CliError('USAGE', 'pass --password-file F (- for standard input) or --generate');
  return readNewPassphrase(passwordFile, terminal, 'password');
}
