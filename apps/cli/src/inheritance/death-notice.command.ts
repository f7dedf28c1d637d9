import type { DeathNoticesResponse, DeathNoticeView } from '@wardkeep/operator';
import { LIMITS } from '@wardkeep/protocol/internal';
import type { Command } from 'commander';
import * as z from 'zod';
import { defineCommand, type Session } from '../command/define-command.js';
import { IDENTITY_HELP, readIdentity } from '../input/identity.js';
import { DIR_OPTION, dirField, consoleOf } from '../node/node-console.js';
import { formatDuration, formatTime } from '../terminal/time.js';

/** `case death-notice|death-notices`. */
export function defineDeathCommands(group: Command, session: Session): void {
  defineCommand(group, session, {
    usage: 'death-notice',
    summary: 'report a death to all guardians before any heir has opened a claim',
    help: [
      `Owners of backups under that name are asked to check in. If they do not within ${formatDuration(LIMITS.deathNoticeSeconds)}, their heirs are notified.`,
      'A death notice releases nothing. To see the result: wardkeep case death-notices',
      IDENTITY_HELP,
    ].join('\n'),
    options: {
      ...DIR_OPTION,
      '--identity-file <file>': 'identity of the deceased (- for stdin; prompts if omitted)',
      '--contact <text>': 'who reported the death and how to reach them; visible to all guardians',
    },
    schema: z.strictObject({ dir: dirField, identityFile: z.string().optional(), contact: z.string().default('') }),
    async run({ options: { dir, identityFile, contact }, terminal }) {
      const { input: identity } = await readIdentity(identityFile, terminal, 'the deceased');
      const body = { identity, contact };
      const { noticeId } = await consoleOf(dir).send('tellDeath', { body });
      return { json: { noticeId }, text: ['The death notice is being sent to all guardians.'] };
    },
  });

  defineCommand(group, session, {
    usage: 'death-notices',
    summary: 'list death notices, newest first, with the reporting guardian and any response from the owner',
    help: `The list does not reveal whether a person has a backup, unless the owner responds. Entries are erased after ${formatDuration(LIMITS.keptSeconds)}.`,
    options: { ...DIR_OPTION },
    schema: z.strictObject({ dir: dirField }),
    async run({ options: { dir } }) {
      const { notices } = await consoleOf(dir).send('deathNotices');
      return { json: { notices }, text: deathNoticeLines(notices, Date.now()) };
    },
  });
}

function deathNoticeLines(notices: DeathNoticesResponse['notices'], now: number): string[] {
  if (notices.length === 0) return ['No death notices.'];
  return notices.flatMap((notice) => {
    const { identity, guardian, name, toldAt } = notice;
    const by = identity === null || identity.contact === '' ? '' : `; reported by: ${identity.contact}`;
    return [
      identity?.display ?? '(name not readable)',
      `  ${name} (guardian ${String(guardian)}), ${formatTime(toldAt)}${by}`,
      `  ${outcomeOf(notice, now)}`,
    ];
  });
}

function outcomeOf({ answeredAt, heirsToldAt }: DeathNoticeView, now: number): string {
  if (answeredAt !== null) return `the owner responded ${formatTime(answeredAt)}: the person may be alive`;
  if (now < heirsToldAt) return `no response yet; any heirs will be notified ${formatTime(heirsToldAt)}`;
  return `no response; any heirs were notified ${formatTime(heirsToldAt)}`;
}
