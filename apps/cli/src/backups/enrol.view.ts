import {
  type ClientContext,
  readState,
  type RenewalResult,
  type VaultShareInspection,
} from '@wardkeep/client/internal';
import type { CommandOutcome } from '../command/define-command.js';
import { enrolledMailLines } from '../notifications/mail-advice.js';
import type { Terminal } from '../terminal/terminal.js';
import { pathsOf } from './choose-backup.js';
import type { BackupInput } from './enrol-options.js';
import { kitTask } from './name-lock.view.js';
import { NO_SPARE } from './no-spare.js';
import { vaultShareLines } from './vault-share.view.js';

/** The result, with advice about the owner's warning address and her kit. */
export interface Enrolled extends RenewalResult {
  readonly mail: readonly string[];
  readonly lock?: 'name';
  readonly needsKit?: true;
}

/** @param terminal - on which she may confirm her address */
export async function withAdvice(
  context: ClientContext,
  result: RenewalResult,
  terminal?: Terminal,
): Promise<Enrolled> {
  const stored = (await readState(context)).backups.find(({ backupId }) => backupId === result.backupId);
  return {
    ...result,
    mail: await enrolledMailLines(context, result.backupId, terminal),
    ...(stored && pathsOf(stored.manifest).lock === 'name' && { lock: 'name' }),
    ...(stored?.ground === 'kit-due' && { needsKit: true }),
  };
}

const ONLY_NEW_SEED =
  'Your memorable information protects only a NEW seed. Guardians keep the earlier versions, which a threshold of them can open without it.';
const BY_NAME =
  'It is locked by your name, so you have nothing to remember. To recover it, bring your papers, and your kit (wardkeep kit) or the number or address that you enrolled. To check the backup: wardkeep check-up';

/** What `enrol` and `renew` print. */
export function outcome(
  result: Enrolled,
  done: string,
  input?: BackupInput,
  vaultShares: readonly VaultShareInspection[] = [],
): CommandOutcome {
  const { backupId, backupVersion, manifestId, holders, missing, isUnderHeld, hasNoSpare, mail } = result;
  const { lock, needsKit, protectsOnlyNewSeed } = result;
  const json = {
    backupId,
    backupVersion,
    manifestId,
    receipts: holders.length,
    holders,
    missing,
    ...(input === undefined || input.secretWarnings.length === 0 ? {} : { secretWarnings: input.secretWarnings }),
    underHeld: isUnderHeld,
    ...(hasNoSpare && { hasNoSpare }),
    ...(lock && { lock }),
    ...(needsKit && { needsKit }),
    ...(protectsOnlyNewSeed && { protectsOnlyNewSeed }),
    ...(input === undefined ? {} : { memorable: input.strength?.level ?? null }),
    ...(vaultShares.length === 0 ? {} : { vaultShares }),
  };
  const text = [
    `${done} ${String(holders.length)} guardians hold their part and have signed a receipt.`,
    ...(missing.length === 0
      ? []
      : [
          `Still missing: guardian ${missing.join(', ')}. The other guardians will deliver the missing parts. To verify: wardkeep check-up`,
        ]),
    ...(hasNoSpare ? [NO_SPARE] : []),
    `Backup ${backupId}, version ${String(backupVersion)}.`,
    ...vaultShares.flatMap(vaultShareLines),
    ...heirsLines(input),
    ...mail,
    ...(protectsOnlyNewSeed ? [ONLY_NEW_SEED] : []),
    ...(needsKit ? [kitTask(backupId)] : []),
    lock === 'name'
      ? BY_NAME
      : input?.memorable === null
        ? "Keep this folder: anyone who has it can veto your heirs' claim. To check for claims: wardkeep check-up"
        : 'Keep this folder, and do not forget your memorable information. To check the backup: wardkeep check-up',
  ];
  return { json, text };
}

function heirsLines(input: BackupInput | undefined): string[] {
  // eslint-disable-next-line @typescript-eslint/prefer-optional-chain -- the chain would need `== null`
  if (input === undefined || input.heirs === null) return [];
  if (input.heirs.phrase === null)
    return [
      'After your death the guardians unlock the backup for your heirs. A threshold of colluding guardians could also open it.',
    ];
  return ["Give your heirs the phrase and the guardians' contact details yourself: nobody else knows the phrase."];
}
