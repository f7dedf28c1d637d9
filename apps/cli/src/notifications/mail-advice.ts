import {
  type CheckUpResult,
  type DeviceState,
  fetchMailSenders,
  isDoubted,
  lacksMailSender,
  type ClientContext,
  contactOf,
  mailOf,
  type OtherItemsReached,
  type OwnMail,
  readState,
  type StoredBackup,
} from '@wardkeep/client/internal';
import type { BackupId } from '@wardkeep/protocol/internal';
import { findPhoneNumbers } from '@wardkeep/protocol/internal/phone-number';
import type { Terminal } from '../terminal/terminal.js';
import { offerConfirmation } from './offer-confirmation.js';

const NO_SENDER =
  'No guardian has confirmed that it can email you about a claim. Ask them to set up a mail server, and run wardkeep check-up often until they do.';

export const numbersOf = async (state: DeviceState, backup: StoredBackup): Promise<string[]> =>
  findPhoneNumbers((await contactOf(state, backup)).contact ?? '');

/** The owner's next step towards working warnings; empty for a confirmed address. */
export function ownMailLines(backupId: string, mail: OwnMail | null, numbers: readonly string[]): string[] {
  const set = (address: string): string => `wardkeep mail set --backup ${backupId} --mail ${address}`;
  if (mail === null && numbers.length > 0)
    return [
      `If somebody claims this backup, your guardians are asked to call or message ${numbers.join(' or ')}. To get an email too: ${set('ADDRESS')}`,
    ];
  if (mail === null)
    return [
      `NO WARNING: no email will warn you if somebody claims this backup, and it has no phone number with a country code. Only wardkeep check-up would tell you. Add an address: ${set('ADDRESS')}`,
    ];
  const { address, isConfirmed, isFromContact = false } = mail;
  if (isFromContact)
    return [`${address} is only in your contact text, which guardians on older software do not use: ${set(address)}`];
  return isConfirmed ? [] : [`The address ${address} is not confirmed yet: wardkeep confirm-mail --backup ${backupId}`];
}

/** What a new address did to the owner's other backups. */
export const otherItemLines = ({ changed, missed }: OtherItemsReached = { changed: [], missed: [] }): string[] => [
  ...changed.map((backupId) => `Backup ${backupId} has the new address too.`),
  ...missed.map(({ backupId, error }) => `NOT CONFIRMED for backup ${backupId}: ${error.message}`),
];

/** Advice for an owner whose warning address is missing, or not confirmed on this device. */
export async function mailLines(context: ClientContext, backupId: BackupId): Promise<string[]> {
  const state = await readState(context);
  const backup = state.backups.find((each) => each.backupId === backupId);
  return backup === undefined
    ? []
    : ownMailLines(backupId, await mailOf(state, backup), await numbersOf(state, backup));
}

/**
 * As {@link mailLines}, but it first asks the guardians whether any of them can write to the address.
 *
 * @param terminal - If it is interactive, the owner can confirm a new address there first.
 */
export async function enrolledMailLines(
  context: ClientContext,
  backupId: BackupId,
  terminal?: Terminal,
): Promise<string[]> {
  const state = await readState(context);
  const backup = state.backups.find((each) => each.backupId === backupId);
  if (backup === undefined) return [];
  const mail = await mailOf(state, backup);
  const isUnwarned = mail !== null && lacksMailSender(await fetchMailSenders(context, backupId, backup.federationId));
  if (isUnwarned) return [NO_SENDER];
  if (terminal?.isInteractive === true && mail?.isConfirmed === false)
    await offerConfirmation(context, backup, terminal);
  return mailLines(context, backupId);
}

/** Tells the owner of the backups in a check-up for which no warning would arrive. */
export async function unwarnedLines(state: DeviceState, { backups }: CheckUpResult): Promise<string[]> {
  const lines = new Set<string>();
  for (const { backupId, mail, takenOver, deletedFrom } of backups) {
    const stored = state.backups.find((each) => each.backupId === backupId);
    if (stored === undefined || takenOver !== null || deletedFrom !== undefined || !lacksMailSender(mail)) continue;
    // A doubted backup takes no new address, and its number may be a planter's.
    if (isDoubted(stored)) continue;
    if ((await mailOf(state, stored)) !== null) lines.add(NO_SENDER);
    else if ((await numbersOf(state, stored)).length === 0)
      for (const line of ownMailLines(backupId, null, [])) lines.add(line);
  }
  return [...lines];
}
