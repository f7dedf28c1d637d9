import { actsOnItems, findRevocable, freedActs } from '@wardkeep/operator';
import type { Command } from 'commander';
import * as z from 'zod';
import { CliError } from '../command/cli-error.js';
import { defineCommand, type Session } from '../command/define-command.js';
import { consoleOf, DIR_OPTION, dirField } from '../node/node-console.js';
import { confirmSigning } from '../terminal/confirm.js';
import { caseOutcome, CLAIM_ARGUMENT, findCase, getCase } from './find-case.js';
import { resolveSince, SINCE_HELP, sinceField } from './override-date.js';
import { actLines, heirsAtDateLines, overrideLines, revocationWarningLines } from './override.view.js';

const HELP = `Sign only after you have verified who held the owner's device: a thief would ask for this too.
Revoke only if the key was never in the wrong hands, because a thief's changes would count.
In a recovery's case, you also revoke or move the overrides of heirs who adopted its date.
It takes an approval quorum of the current guardians, and restarts the waits that the override blocked.
${SINCE_HELP}`;

/** `case revoke-override`. */
export function defineRevokeOverrideCommand(group: Command, session: Session): void {
  defineCommand(group, session, {
    usage: 'revoke-override <claim>',
    args: [CLAIM_ARGUMENT],
    summary: 'vote to revoke an override or to move its date later, also after its claim has ended',
    help: HELP,
    options: {
      ...DIR_OPTION,
      '--key <key>': 'the owner key, as case show prints it; required if several are overridden',
      '--since <date>': 'keep the override, from this later date',
      '--yes': 'sign without asking for confirmation',
    },
    schema: z.strictObject({
      dir: dirField,
      key: z.string().optional(),
      since: sinceField.optional(),
      yes: z.boolean().default(false),
    }),
    async run({ options, args: [claim = ''], terminal }) {
      const node = consoleOf(options.dir);
      const claimId = await findCase(node, claim);
      const view = await getCase(node, claimId);
      const { overriddenKeys: keys = [] } = view;
      const [only, ...others] = new Set(keys.filter((each) => each.standing !== null).map((each) => each.ownerKey));
      if (options.key === undefined && others.length > 0)
        throw new CliError('AMBIGUOUS', 'several keys are overridden: select one with --key');
      const overridden = findRevocable(keys, options.key ?? only);
      if (overridden === null)
        throw new CliError('USAGE', 'no such override stands under this claim: see wardkeep case show');
      const { ownerKey, backupIds, standing } = overridden;
      const present = standing?.since ?? null;
      const history = await node.send('keyHistory', { params: { claimId, ownerKey } });
      const acts = actsOnItems(history.acts, backupIds);
      const bounded = { ...history, acts, earliestSince: present === null ? null : present + 1 };
      const since = options.since === undefined ? undefined : await resolveSince(options.since, bounded, terminal);
      const freed = actLines("Counts as the owner's own again:", freedActs(acts, present, since ?? null));
      const heirs = since === undefined ? [] : heirsAtDateLines(bounded, since);
      const warning = revocationWarningLines(view, since ?? null);
      await confirmSigning(options.yes, [...overrideLines(view), ...freed, ...heirs, ...warning], terminal);
      return caseOutcome(await node.send('revokeOverride', { params: { claimId }, body: { ownerKey, since } }));
    },
  });
}
