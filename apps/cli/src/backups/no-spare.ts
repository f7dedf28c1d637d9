import {
  canEnrolWithoutSpare,
  type ClientContext,
  readState,
  type StoredEnrolment,
  TooFewGuardiansError,
  openFederation,
} from '@wardkeep/client/internal';
import * as z from 'zod';
import { CliError } from '../command/cli-error.js';
import type { Call } from '../command/define-command.js';

/** How `enrol` finishes while guardians are down. */
export const FINISHING_OPTIONS = {
  '--without-spare':
    'if guardians are down, finish with only as many as a recovery needs; keep your own copy until check-up finds a spare',
  '--backup <id>': 'the enrolment to resume, if several are pending',
} as const;
export const finishingFields = {
  withoutSpare: z.boolean().default(false),
  backup: z.string().optional(),
  resume: z.boolean().default(false),
};

export const NO_SPARE =
  'NO SPARE: losing one more guardian can lose this backup. Keep your own copy until wardkeep check-up no longer says so.';

export interface SpareOptions {
  readonly minReceipts?: number | undefined;
  /** Missing in a renewal. */
  readonly withoutSpare?: boolean;
}

/** @throws CliError USAGE if an option would have no effect */
export function readFinishing(options: z.output<z.ZodObject<typeof finishingFields>> & SpareOptions) {
  const { withoutSpare, minReceipts, backup, resume } = options;
  if (withoutSpare && minReceipts !== undefined)
    throw new CliError('USAGE', 'pass either --without-spare or --min-receipts, not both');
  if (backup !== undefined && !resume)
    throw new CliError('USAGE', '--backup needs --resume. To replace a backup: wardkeep renew');
  return { withoutSpare, backup };
}

/** If an enrolment fails only for want of a spare, says how to finish it. */
export async function withSpareAdvice<T>(
  context: ClientContext,
  call: Call<SpareOptions>,
  enrolling: Promise<T>,
  resumed?: StoredEnrolment,
): Promise<T> {
  try {
    return await enrolling;
  } catch (error) {
    if (!(error instanceof TooFewGuardiansError) || call.options.withoutSpare !== false || call.isJson) throw error;
    const pending = (await readState(context)).enrolments.findLast(
      ({ backupId }) => resumed === undefined || backupId === resumed.backupId,
    );
    if (pending !== undefined && (await lacksOnlySpare(context, pending)))
      call.terminal.err(
        `You can finish now, if you keep your own copy until the missing guardians are back: wardkeep enrol --resume --without-spare --backup=${pending.backupId}\n`,
      );
    throw error;
  }
}

async function lacksOnlySpare(context: ClientContext, pending: StoredEnrolment): Promise<boolean> {
  const { federationId, backupVersion, receipts, commit } = pending;
  const { size } = (await openFederation(context, federationId)).config;
  const isShort = receipts.length >= size.receiptsFor(backupVersion) && receipts.length < size.minReceipts;
  return commit === null && isShort && canEnrolWithoutSpare(context, federationId);
}
