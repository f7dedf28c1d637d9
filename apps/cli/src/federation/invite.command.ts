import { type InviteView, newInvite } from '@wardkeep/operator';
import type { Command } from 'commander';
import * as z from 'zod';
import { defineCommand, wholeNumber, type Session } from '../command/define-command.js';
import { type NodeConsole, DIR_OPTION, dirField, consoleOf } from '../node/node-console.js';
import { qrLines } from '../terminal/qr.js';
import { table } from '../terminal/table.js';
import { formatTime } from '../terminal/time.js';

const DAY = 86_400;

/** The node's maximum. */
const PAGE_SIZE = 500;

const CLOSED = {
  'not-guardian': 'This node does not act for a current guardian, so it cannot create or revoke invites.',
  'winding-down': 'The federation is winding down, so invites no longer work.',
  'no-home': 'The app has no home yet, so nobody can be invited. To name or sign one: wardkeep federation home',
} as const;

/** Newest first. */
async function listInvites(node: NodeConsole): Promise<InviteView[]> {
  const all: InviteView[] = [];
  for (let after = {}; ;) {
    const { invites } = await node.send('invites', { query: { limit: PAGE_SIZE, ...after } });
    all.push(...invites);
    const last = invites.at(-1);
    if (last === undefined || invites.length < PAGE_SIZE) return all;
    after = { before: last.createdAt, beforeId: last.inviteId };
  }
}

/** Goes to stderr also with `--json`, because a script that invites owners needs it as much. */
async function describeAwaited(node: NodeConsole): Promise<string> {
  const { awaitedCopies: awaited } = await node.send('invites', { query: { limit: 1 } });
  if (awaited === null) return '';
  const who = `${String(awaited.more)} of ${awaited.lacking.join(', ')}`;
  return `New owners cannot enrol until at least ${who} have set up their copies, under "Share files" in the admin app.\n`;
}

export function addInviteCommands(group: Command, session: Session): void {
  defineCommand(group, session, {
    usage: 'create',
    summary: 'create an invite; its code is shown only once',
    options: {
      ...DIR_OPTION,
      '--uses <count>': 'number of people who can enrol with it (default: 1)',
      '--expires-in <seconds>': 'how long it can be used to enrol (default: 30 days)',
      '--quota <bytes>': 'storage quota per owner (default: 64 MiB)',
      '--label <text>': 'private note, such as "for Anna"; stored only on this node',
      '--qr': 'also print a QR code',
    },
    schema: z.strictObject({
      dir: dirField,
      uses: wholeNumber(1, 100_000).optional(),
      expiresIn: wholeNumber(60, 366 * DAY).optional(),
      quota: wholeNumber(1024, Number.MAX_SAFE_INTEGER).optional(),
      label: newInvite.shape.label,
      qr: z.boolean().default(false),
    }),
    async run({ options: { dir, uses, expiresIn, quota, label, qr }, terminal, isJson }) {
      const body = { uses, expiresInSeconds: expiresIn, quotaBytes: quota, label };
      // First, so that its failure cannot lose the code.
      const awaited = await describeAwaited(consoleOf(dir));
      const invite = await consoleOf(dir).send('createInvite', { body });
      terminal.err(awaited);
      if (qr && !isJson) terminal.err(`${qrLines(invite.link).join('\n')}\n`);
      terminal.err(
        isJson
          ? ''
          : `For ${String(invite.uses)} owner(s), until ${formatTime(invite.expiresAt)}; id ${invite.inviteId}.\nAs a link: ${invite.link}\n`,
      );
      return { json: { ...invite, invite: invite.code }, text: [invite.code] };
    },
  });

  defineCommand(group, session, {
    usage: 'list',
    summary: 'list the invites of all guardians',
    options: { ...DIR_OPTION },
    schema: z.strictObject({ dir: dirField }),
    async run({ options: { dir } }) {
      const invites = await listInvites(consoleOf(dir));
      const rows = invites.map(({ inviteId, status, used, uses, expiresAt, issuerIndex, label }) => [
        inviteId,
        status,
        `${String(used)} of ${String(uses)} used`,
        `until ${formatTime(expiresAt)}`,
        `by guardian ${String(issuerIndex)}`,
        label ?? '',
      ]);
      const { closedBy } = await consoleOf(dir).send('invites', { query: { limit: 1 } });
      const advice =
        closedBy !== null ? [CLOSED[closedBy]] : rows.length === 0 ? ['No invites yet: wardkeep invite create'] : [];
      return { json: { invites, closedBy }, text: [...(rows.length === 0 ? [] : table(rows, 0)), ...advice] };
    },
  });

  defineCommand(group, session, {
    usage: 'revoke <id>',
    args: ['invite id, from invite list'],
    summary: "revoke any guardian's invite; existing backups are not affected",
    options: { ...DIR_OPTION },
    schema: z.strictObject({ dir: dirField }),
    async run({ options: { dir }, args: [id = ''] }) {
      const invite = await consoleOf(dir).send('revokeInvite', { params: { id } });
      return {
        json: { ...invite },
        text: [`Invite ${invite.inviteId} is revoked on all reachable guardians.`],
      };
    },
  });
}
