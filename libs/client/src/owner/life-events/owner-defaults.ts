/** Derives a new item's label and warning address from the earlier items. */
import { findMailAddress, findOwnerMail } from '@wardkeep/protocol/internal';
import { openFederation, readState, type ClientContext } from '../../core/index.js';
import { beginOperation } from '../../core/spare-time.js';
import { isDoubted } from '../doubted.js';
import type { EnrolRequest } from '../enrol.js';
import { fetchPolicyWith } from '../fetch-policy.js';
import { finishesByItself } from '../finish-enrolments.js';
import { hasSideKey } from '../owner-key.js';
import { distinctLabel } from '../secret-label.js';
import { itemsOfPerson } from './same-person.js';
import { storedIdentityOf } from './stored-identity.js';

/** Input to {@link ownerDefaults}: the fields of an enrolment that bear on them. */
export type OwnerDefaultsRequest = Pick<
  EnrolRequest,
  'identity' | 'federationId' | 'mail' | 'language' | 'contact' | 'plan'
> & {
  readonly label: string;
};

/** Fields to spread into the enrolment. */
export type OwnerDefaults = Pick<EnrolRequest, 'label' | 'remembersName' | 'mail' | 'language'>;

/**
 * Gives a new item a label that no other has and, unless the request has a warning address, that of the same person's
 * newest item. A spouse who shares the device does not get it. To tell them apart, the device remembers each item's
 * name, so use this for the first item too.
 *
 * @example
 * ```ts
 * const defaults = await ownerDefaults(context, { identity, label: 'wallet' });
 * await enrol(context, { identity, memorable, secrets, ...defaults });
 * ```
 * @throws InputError NOT_JOINED
 */
export async function ownerDefaults(context: ClientContext, request: OwnerDefaultsRequest): Promise<OwnerDefaults> {
  context = await beginOperation(context);
  const { federationId } = await openFederation(context, request.federationId);
  const state = await readState(context);
  const items = state.backups.filter((item) => item.federationId === federationId);
  const now = context.clock.now();
  const waiting = state.enrolments.filter(
    (item) => item.federationId === federationId && finishesByItself(item, state, now),
  );
  const label = distinctLabel(
    request.label,
    [...items, ...waiting].map((item) => item.label),
  );
  const always = { label, remembersName: true };
  const given = request.mail ?? (request.plan ? findOwnerMail(request.plan) : findMailAddress(request.contact ?? ''));
  if (given !== null) return always;
  const own = items.filter((item) => !hasSideKey(state, item) && !isDoubted(item));
  for (const { backupId } of itemsOfPerson(own, storedIdentityOf(state, request.identity), now)) {
    const { plan, hasConditionsToChoose } = await fetchPolicyWith(
      context,
      { backupId, federationId },
      { withPending: false },
    );
    const mail = plan === null || hasConditionsToChoose ? null : findOwnerMail(plan);
    if (mail !== null) return { ...always, mail, language: request.language ?? plan?.owner.language };
  }
  return always;
}
