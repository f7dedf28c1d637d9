import { MARGIN } from '../oracle/history.js';
import type { Owner } from '../people.js';
import { command, NO_ARGS } from './command.js';

const isFull = ({ fullMailbox }: Owner): boolean => fullMailbox.at(-1)?.to === Infinity;

/** Mail servers defer all mail to an owner. */
export const fillMailbox = command({
  name: 'fill-mailbox',
  weight: 5,
  args: NO_ARGS,
  targets: (life) => life.recentOwners.filter((owner) => !isFull(owner)),
  async run(life, owner) {
    life.federation.site.network.fullMailboxes.add(owner.name.toLowerCase());
    owner.fullMailbox.push({ from: Date.now(), to: Infinity });
  },
});

/** The deferred mail arrives with the guardians' next retry. */
export const emptyMailbox = command({
  name: 'empty-mailbox',
  weight: 8,
  args: NO_ARGS,
  targets: (life) => (life.reshare === null ? life.recentOwners.filter(isFull) : []),
  async run(life, owner) {
    life.federation.site.network.fullMailboxes.delete(owner.name.toLowerCase());
    owner.fullMailbox.at(-1)!.to = Date.now();
    await life.passUntil(Date.now() + MARGIN / 3);
  },
});
