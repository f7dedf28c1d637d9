/** Verifies the owner's warning address: the device makes a code, a guardian mails it, and the owner types it in. */
import { EMPTY_PLAN, findOwnerMail, toAsciiDigits } from '@wardkeep/protocol/internal';
import { changeState, readState, type ClientContext, type DeviceState, type StoredBackup } from '../core/index.js';
import { getOwnerKey } from './owner-key.js';
import { readPlan } from './read-policy.js';

/** The address at which guardians warn the owner of a backup. */
export interface OwnMail {
  readonly address: string;
  /** True once the owner has typed, on this device, a code sent to this address. */
  readonly isConfirmed: boolean;
  /** Set while a code that she has asked for may arrive, or has not been typed in. */
  readonly awaitsCode?: true;
  /** True if the address is only in the contact text. `changeOwnerContact` makes it explicit. */
  readonly isFromContact?: boolean;
}

/** Reads a backup's contact text from the state. It is left out if it is empty, or this device cannot decrypt the plan. */
export async function contactOf(state: DeviceState, backup: StoredBackup): Promise<{ readonly contact?: string }> {
  if (!state.owners.some(({ key }) => key === backup.ownerKey)) return {};
  const { contact } = ((await readPlan(backup, getOwnerKey(state, backup))) ?? EMPTY_PLAN).owner;
  return contact === '' ? {} : { contact };
}

/** Reads a backup's warning address from the state; null if there is none or this device cannot decrypt the plan. */
export async function mailOf(state: DeviceState, backup: StoredBackup): Promise<OwnMail | null> {
  if (!state.owners.some(({ key }) => key === backup.ownerKey)) return null;
  const plan = (await readPlan(backup, getOwnerKey(state, backup))) ?? EMPTY_PLAN;
  const address = findOwnerMail(plan);
  if (address === null) return null;
  const known = state.mails.find((mail) => mail.address === address);
  const isConfirmed = known !== undefined && known.confirmedAt !== null;
  return {
    address,
    isConfirmed,
    ...(typeof known?.code === 'string' && { awaitsCode: true }),
    ...(plan.owner.mail === null && { isFromContact: true }),
  };
}

/**
 * Confirms a warning address with the code from {@link sendMailCode}. Makes no request.
 *
 * @example
 * ```ts
 * if ((await confirmMail(context, '123 456')) === null) console.log('wrong code');
 * ```
 * @param code - in the digits of any script; white space is ignored
 * @returns the confirmed address; null unless the code is the latest one for an address
 */
export async function confirmMail(context: ClientContext, code: string): Promise<string | null> {
  const typed = toAsciiDigits(code).replaceAll(/\s/g, '');
  const found = (await readState(context)).mails.find((mail) => mail.code === typed);
  if (found === undefined) return null;
  const confirmed = { ...found, code: null, confirmedAt: context.clock.now() };
  await changeState(context, (state) => ({
    ...state,
    mails: state.mails.map((mail) => (mail.address === found.address ? confirmed : mail)),
  }));
  return found.address;
}
