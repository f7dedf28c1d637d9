/** Tells one person's items from the others on a device, which may be a spouse's or under a former name. */
import { cryptoReady } from '@wardkeep/crypto/internal';
import { findMailAddress, findOwnerMail, type BackupId } from '@wardkeep/protocol/internal';
import { openFederation, readState, type ClientContext, type StoredBackup } from '../internal/index.js';
import { contentsOf } from './changes/contents.js';
import type { EnrolRequest } from './enrol.js';
import { lookupIdOf } from './enrolment/seal-version.js';
import { readPolicy } from './read-policy.js';
import { distinctLabel } from './secret-label.js';

interface NamedItem extends Pick<StoredBackup, 'backupId' | 'label'> {
  /** `unknown` if an earlier release or another device made the version. */
  readonly name: 'same' | 'other' | 'unknown';
}

/** Compares an identity with that of each item except `backupId`, newest first. Makes no request. */
export async function compareItemNames(
  context: ClientContext,
  request: Pick<EnrolRequest, 'identity' | 'federationId'> & { readonly backupId?: BackupId },
): Promise<readonly NamedItem[]> {
  await cryptoReady();
  const federation = await openFederation(context, request.federationId);
  const items = (await readState(context)).backups
    .filter(({ federationId, backupId }) => federationId === federation.federationId && backupId !== request.backupId)
    .sort((a, b) => b.committedAt - a.committedAt);
  if (items.length === 0) return [];
  const lookupId = await lookupIdOf(request.identity, federation, context.clock.now());
  return items.map(({ backupId, label, contents }) => {
    if (contents === undefined) return { backupId, label, name: 'unknown' };
    return {
      backupId,
      label,
      name: contents.identity === contentsOf(backupId, lookupId, []).identity ? 'same' : 'other',
    };
  });
}

/** Gives a new item a label of its own and, if it has no warning address, that of the same person's newest item. */
export async function withOwnerDefaults(context: ClientContext, request: EnrolRequest): Promise<EnrolRequest> {
  const items = await compareItemNames(context, request);
  const label = distinctLabel(
    request.label ?? request.secrets[0]?.label ?? '',
    items.map((item) => item.label),
  );
  const given = request.mail ?? (request.plan ? findOwnerMail(request.plan) : findMailAddress(request.contact ?? ''));
  if (given !== null) return { ...request, label };
  for (const { backupId } of items.filter(({ name }) => name === 'same')) {
    const { plan } = await readPolicy(context, backupId, request.federationId);
    if (plan !== null && plan.owner.mail !== null)
      return { ...request, label, mail: plan.owner.mail, language: request.language ?? plan.owner.language };
  }
  return { ...request, label };
}
