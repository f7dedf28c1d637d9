import { fingerprintOf } from '@wardkeep/protocol/internal';
import { earlierFingerprints, join } from '@wardkeep/client/internal';
import type { Command } from 'commander';
import * as z from 'zod';
import { defineAction, type Session } from '../command/define-command.js';
import { earlierFingerprintLines, fingerprintLines, TRIAL } from './config.view.js';
import { inviteFor, TARGET_OPTIONS } from '../claims/claim-target.js';
import { STATE_OPTION, stateField, withDevice } from '../command/device-state.js';

export function defineJoinCommand(command: Command, session: Session): void {
  command.argument(
    '<invite>',
    'invite code, which begins with wk1, or a link that ends in one, or the URL of a guardian',
  );
  defineAction(command, session, {
    help: 'An expired invite can still join, but cannot enrol. If all guardians have new addresses, join again with one of them.',
    options: { ...STATE_OPTION, ...TARGET_OPTIONS },
    schema: z.strictObject({ state: stateField, fingerprint: z.string().optional(), address: z.string().optional() }),
    async run(call) {
      const [target = ''] = call.args;
      const joined = await withDevice(call, call.options.state, async (context) =>
        join(context, await inviteFor(context, target, call.options, call.terminal)),
      );
      const { config, federationId, contacts } = joined;
      const fingerprint = fingerprintOf(config.id);
      const { name } = joined.membership;
      const { epoch, guardians, policies } = config;
      const isTrial = policies.trial === true;
      return {
        json: {
          federationId,
          name,
          epoch,
          trial: isTrial,
          fingerprint,
          guardians: guardians.map(({ index, name: guardian }) => ({
            index,
            name: guardian,
            contact: contacts.get(index),
          })),
        },
        text: [
          `Joined ${name}: ${guardians.map((guardian) => guardian.name).join(', ')}.`,
          ...(isTrial ? [TRIAL] : []),
          ...fingerprintLines(fingerprint),
          ...earlierFingerprintLines(earlierFingerprints(joined.membership)),
          'If a guardian reads you different words, stop: the invite is not from your federation.',
          'Next: wardkeep enrol --identity-file F --secret-file F --memorable-file F',
        ],
      };
    },
  });
}
