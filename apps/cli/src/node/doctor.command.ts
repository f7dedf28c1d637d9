import { resolve } from 'node:path';
import type { Command } from 'commander';
import * as z from 'zod';
import { CliError } from '../command/cli-error.js';
import { defineCommand, type Session } from '../command/define-command.js';
import { table } from '../terminal/table.js';
import { runNodeDoctor } from './guardian-program.js';
import { DIR_OPTION, dirField, nodeFolder } from './node-console.js';

const finding = z.looseObject({
  check: z.string(),
  status: z.enum(['ok', 'skipped', 'warning', 'failed']),
  message: z.string(),
  remedy: z.string().optional(),
});
type Finding = z.infer<typeof finding>;
const diagnosis = z.object({ ok: z.boolean(), folder: z.string(), checks: z.array(finding) });

const LABELS = { ok: 'ok', skipped: 'skipped', warning: 'WARNING', failed: 'FAILED' };

export function addDoctorCommand(group: Command, session: Session): void {
  defineCommand(group, session, {
    usage: 'doctor',
    summary: 'check the configuration, files, database, public URL, mail server and health of a node',
    help: "It also works while the node is sealed or cannot start, changes nothing and sends no mail. Run it as the node's user, with the node's DATABASE_URL. It exits with 1 after any warning or failure.",
    options: { ...DIR_OPTION },
    schema: z.strictObject({ dir: dirField }),
    async run({ options: { dir }, signal, report }) {
      const { ok, folder, checks } = diagnosis.parse(JSON.parse(await runNodeDoctor(resolve(nodeFolder(dir)), signal)));
      const count = (...statuses: Finding['status'][]): number =>
        checks.filter(({ status }) => statuses.includes(status)).length;
      const skipped = count('skipped') === 0 ? '' : `; ${counted(count('skipped'), 'check')} skipped`;
      if (ok) return { json: { folder, checks }, text: [...linesOf(checks), '', `No problem found${skipped}.`] };
      const error = new CliError('NODE_UNHEALTHY', `${counted(count('warning', 'failed'), 'problem')} found${skipped}`);
      report({ json: { ok, code: error.code, message: error.message, folder, checks }, text: linesOf(checks) });
      throw error;
    },
  });
}

const counted = (count: number, noun: string): string => `${String(count)} ${noun}${count === 1 ? '' : 's'}`;

function linesOf(checks: readonly Finding[]): string[] {
  const rows = checks.flatMap(({ check, status, message, remedy }) => [
    [LABELS[status], check, message],
    ...(remedy === undefined ? [] : [['', '', `-> ${remedy}`]]),
  ]);
  return table(rows, 0);
}
