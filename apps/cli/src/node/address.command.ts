import type { FoundPeer } from '@wardkeep/operator';
import { parseNodeAddress } from '@wardkeep/protocol/internal';
import type { Command } from 'commander';
import * as z from 'zod';
import { defineCommand, type Session } from '../command/define-command.js';
import { consoleOf, DIR_OPTION, dirField } from './node-console.js';

export function addAddressCommands(group: Command, session: Session): void {
  defineCommand(group, session, {
    usage: 'move <url>',
    args: ["this node's new address"],
    summary: 'test a new address of this node, then announce it',
    help: 'Some routers do not let a machine reach its own public address. In that case, open the address from another network, and use wardkeep guardian announce, which tests nothing.',
    options: { ...DIR_OPTION },
    schema: z.strictObject({ dir: dirField }),
    async run({ options: { dir }, args: [url = ''] }) {
      const { urls } = await consoleOf(dir).send('moveNode', { body: { urls: [parseNodeAddress(url)] } });
      const advice = "Keep the old address for a few months if you can: owners' browsers store their keys under it.";
      return { json: { urls }, text: [`Tested and announced: ${urls.join(' ')}`, advice] };
    },
  });

  defineCommand(group, session, {
    usage: 'find-peer <url>',
    args: ["another guardian's new address"],
    summary: "tell a restored node another guardian's new address",
    help: 'Use it when several guardians were restored at new addresses (docs/operations/fire.md). The node accepts only an address that the guardian has signed.',
    options: { ...DIR_OPTION },
    schema: z.strictObject({ dir: dirField }),
    async run({ options: { dir }, args: [url = ''] }) {
      const found = await consoleOf(dir).send('findPeer', { body: { url: parseNodeAddress(url) } });
      return { json: { ...found }, text: foundLines(found) };
    },
  });
}

function foundLines({ name, outcome }: FoundPeer): string[] {
  if (outcome === 'found') return [`Found ${name}. For the next step: wardkeep guardian status`];
  return [
    `Not connected: the share file of ${name} is from ${outcome === 'peer-is-newer' ? 'a later' : 'an earlier'} epoch than this node's.`,
    'Agree on the newest epoch of which an approval quorum has files, and restore those (docs/operations/fire.md).',
  ];
}
