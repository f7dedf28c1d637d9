/** Reads the number or address that a wallet's user has typed. */
import {
  EMPTY_PLAN,
  findOwnerMail,
  parseMailAddress,
  withOwnerContact,
  type FederationId,
  type Plan,
} from '@wardkeep/protocol/internal';
import { InputError, type ClientContext, type StoredBackup } from '../core/index.js';
import { changeContactForOwner } from '../owner/change-contact-for-owner.js';
import { readPolicy } from '../owner/read-policy.js';
import { hasNameLock } from '../owner/version-locks.js';
import { fetchGuardians, joinedGuardians } from './guardians.js';
import type { ProtectWalletRequest } from './protection.js';

/** Whether a plan has a number in the form in which apps store it. This spares every start the numbering plans. */
export const hasPhoneNumber = (plan: Plan | null): boolean => /\+\d{7}/.test(plan?.owner.contact ?? '');

/**
 * Puts the typed number or address into the plan of a first backup.
 *
 * @param settings - the request, with what it keeps from a former backup
 * @throws InputError INPUT_INVALID
 */
export async function withContact(
  context: ClientContext,
  settings: ProtectWalletRequest,
  typed: string | undefined,
  federationId: FederationId,
): Promise<Pick<ProtectWalletRequest, 'contact' | 'plan'>> {
  const isTyped = typeof typed === 'string' && typed.trim() !== '';
  const contact = isTyped ? await parseContact(context, typed, settings, federationId) : settings.contact;
  const plan = contact ? withOwnerContact(settings.plan ?? EMPTY_PLAN, { contact }) : settings.plan;
  return { contact: undefined, plan };
}

/**
 * Gives an existing backup the request's number or address. An app may repeat an old request by itself, so that needs her word.
 *
 * @returns whether it has changed
 * @throws InputError CHANGE_NOT_CONFIRMED, INPUT_INVALID; as `changeContactForOwner`
 */
export async function correctContact(
  context: ClientContext,
  stored: StoredBackup,
  request: ProtectWalletRequest,
): Promise<boolean> {
  const { backupId, federationId } = stored;
  const typed = typeof request.contact === 'string' ? request.contact.trim() : '';
  if (typed === '' && request.changesContact === true)
    throw new InputError('INPUT_INVALID', 'changesContact needs the new number or address as contact');
  if (typed === '') return false;
  const lock = hasNameLock(stored) ? 'name' : undefined;
  const contact = await parseContact(context, typed, { ...request, lock }, federationId);
  const plan = (await readPolicy(context, backupId, federationId)).plan ?? EMPTY_PLAN;
  const isKnown =
    withOwnerContact(plan, { contact }).owner.contact === plan.owner.contact ||
    [findOwnerMail(plan), ...plan.owner.contact.split(/[\s,;]+/)].includes(contact);
  if (isKnown) return false;
  if (request.changesContact !== true)
    throw new InputError(
      'CHANGE_NOT_CONFIRMED',
      'the backup has another number or address: pass changesContact if she asks to replace it, or leave contact out',
    );
  await changeContactForOwner(context, { backupId, federationId, contact });
  return true;
}

/**
 * Guardians compare it with what a claimant states, so a backup by name takes no text that only a person can read.
 *
 * @returns the plan's contact text
 * @throws InputError INPUT_INVALID
 */
async function parseContact(
  context: ClientContext,
  typed: string,
  { country, invite, lock }: ProtectWalletRequest,
  federationId: FederationId,
): Promise<string> {
  const address = parseMailAddress(typed);
  if (address !== null) return address;
  const { findPhoneCountry, parsePhoneNumber } = await import('@wardkeep/protocol/internal/phone-number');
  const findCountry = async (): Promise<string | null> => {
    const { guardians } = await (invite === undefined
      ? joinedGuardians(context, federationId)
      : fetchGuardians(context, invite));
    return findPhoneCountry(guardians.map(({ contact }) => contact));
  };
  const number =
    parsePhoneNumber(typed) ?? parsePhoneNumber(typed, country?.trim().toUpperCase() ?? (await findCountry()));
  if (number === null && lock === 'name')
    throw new InputError(
      'INPUT_INVALID',
      'contact must be one mail address, or one phone number with its country code',
    );
  return number ?? typed;
}
