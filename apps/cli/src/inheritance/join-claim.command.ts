import { join, joinClaim, joinStatus, readState, type ClientContext } from '@wardkeep/client/internal';
import type { Command } from 'commander';
import * as z from 'zod';
import { inviteFor, TARGET_OPTIONS, TARGET_ARGUMENT } from '../claims/claim-target.js';
import { defineCommand, type Session } from '../command/define-command.js';
import { STATE_OPTION, stateField, withDevice } from '../command/device-state.js';
import { IDENTITY_HELP, readIdentity } from '../input/identity.js';

/** The status of a claim that this device has joined; null if it has opened such a claim itself, or has neither. */
export async function findJoinStatus(context: ClientContext, claimId: string | undefined) {
  const { claims, joins } = await readState(context);
  const isWanted = (each: { readonly claimId: string }): boolean => each.claimId === (claimId ?? each.claimId);
  return claims.some(isWanted) || !joins.some(isWanted) ? null : joinStatus(context, claimId);
}

export function defineJoin(group: Command, session: Session): void {
  defineCommand(group, session, {
    usage: 'join <target> <claim>',
    args: [TARGET_ARGUMENT, "id or code of the other heir's claim"],
    summary: "join another heir's claim, if the owner required several heirs to act together",
    help: IDENTITY_HELP,
    options: {
      ...STATE_OPTION,
      '--identity-file <file>': 'your identity (- for stdin; prompts if omitted)',
      '--contact <text>': 'how guardians can reach you to check your documents; visible only to them',
      ...TARGET_OPTIONS,
    },
    schema: z.strictObject({
      state: stateField,
      identityFile: z.string().optional(),
      contact: z.string().optional(),
      fingerprint: z.string().optional(),
      address: z.string().optional(),
    }),
    async run(call) {
      const { state, identityFile, contact = '' } = call.options;
      const [target = '', claim = ''] = call.args;
      const { input: identity } = await readIdentity(identityFile, call.terminal);
      const { claimId, words, guardians } = await withDevice(call, state, async (context) => {
        const { federationId } = await join(context, await inviteFor(context, target, call.options, call.terminal));
        return joinClaim(context, { claim, identity, contact, federationId });
      });
      return {
        json: { claimId, words, guardians },
        text: [
          `You have joined claim ${claimId}.`,
          `Your six words, which differ from the other heir's: ${words.join(' ')}`,
          'Meet the same guardians as the other heir, show your documents, and read the words to each.',
          'The secret goes to the device that opened the claim.',
        ],
      };
    },
  });
}
