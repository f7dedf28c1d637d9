/** Shows what an import would bring, before anything is stored. */
import {
  asksNamed,
  findOwnerMail,
  identityInputOf,
  parseEnvelopeOf,
  verificationWords,
  type BackupId,
  type FederationId,
  type IdentityInput,
  type InheritancePolicy,
} from '@wardkeep/protocol/internal';
import {
  clientContext,
  encodeDeviceState,
  memoryStore,
  openFederation,
  readState,
  type DeviceState,
  type StoredBackup,
  type StoredEnrolment,
} from '../../core/index.js';
import { pendingActsOf, withPendingPolicy, type PendingAct } from '../../owner/acts/pending-acts.js';
import { findOwnerKey, getOwnerKey } from '../../owner/owner-key.js';
import { readPlan } from '../../owner/read-policy.js';
import { federationView, type FederationView } from '../../device/federation-view.js';
import { findItem } from './merge-items.js';
import { storeImported, type ImportContext } from './store-imported.js';

/** What an import would leave on the device, for each federation of the imported state. */
export interface ImportPreview {
  readonly federations: readonly ImportedFederation[];
  /** False if the device has all of it already. */
  readonly changesDevice: boolean;
}

/** One federation's part of an {@link ImportPreview}. */
export interface ImportedFederation {
  /** From the verified membership. */
  readonly federation: FederationView;
  /** Whether the device knows these guardians, knows only `other` ones, or knows `none`. */
  readonly known: 'these' | 'other' | 'none';
  /** Whether new backups would use an imported key. Whoever else has that key could then change them. */
  readonly changesKey: boolean;
  readonly items: readonly ImportedItem[];
  /** The claims that the device would gain. It takes a recovery among them for its owner's, and does not warn of it. */
  readonly claims: readonly ImportedClaim[];
  /** The pending acts that it would gain. */
  readonly pendingActs: readonly PendingAct[];
}

/** Nobody signs `label`, `isDeleted` and `isUnfinished`. The rest is from the item's manifest and policy. */
export interface ImportedItem {
  readonly backupId: BackupId;
  readonly label: string;
  /** `same` if the device has this version and policy, or later ones, which are then the ones described. */
  readonly effect: 'new' | 'newer' | 'same';
  /** When the version was signed, in milliseconds since 1970. */
  readonly savedAt: number;
  readonly isDeleted: boolean;
  readonly isUnfinished: boolean;
  /** The named heirs, or `anyone` with the secret phrase. Null if the plan cannot be decrypted. */
  readonly heirs: readonly IdentityInput[] | 'anyone' | null;
  /** The warning address; null if there is none. Missing if the plan cannot be decrypted. */
  readonly mail?: string | null;
}

interface ImportedClaim {
  readonly kind: 'recovery' | 'inheritance';
  /** The verification words of the claim, or of the join. */
  readonly words: readonly string[];
  /** When it was signed, in milliseconds since 1970. */
  readonly openedAt: number;
}

/**
 * Runs the import on a copy of the device's state, so that the preview cannot differ from the import.
 *
 * @throws as `importState`; FederationSplitError
 */
export async function previewImported(context: ImportContext, imported: DeviceState): Promise<ImportPreview> {
  const own = await readState(context);
  const copy = clientContext({ ...context, store: memoryStore(encodeDeviceState(own)) });
  const merged = await storeImported(copy, imported, {});
  const describe = async (id: FederationId): Promise<ImportedFederation> => {
    const isHere = ({ federationId }: { readonly federationId: FederationId }): boolean => federationId === id;
    const items = [...merged.backups, ...merged.enrolments].filter(
      (item) => isHere(item) && findItem(imported, item.backupId) !== undefined,
    );
    const had = new Set(pendingActsOf(own).map(({ actId }) => actId));
    return {
      federation: await federationView(copy, await openFederation(copy, id)),
      known: own.federations.some(isHere) ? 'these' : own.federations.length > 0 ? 'other' : 'none',
      changesKey: findOwnerKey(merged, id)?.stored.key !== findOwnerKey(own, id)?.stored.key,
      items: await Promise.all(items.map((item) => describeItem(item, own, merged))),
      claims: newClaims(own, merged)
        .filter(isHere)
        .map(({ federationId: _, ...claim }) => claim),
      pendingActs: pendingActsOf(merged).filter((act) => isHere(act) && !had.has(act.actId)),
    };
  };
  return {
    federations: await Promise.all(imported.federations.map(({ federationId }) => describe(federationId))),
    changesDevice: encodeDeviceState(merged) !== encodeDeviceState(own),
  };
}

async function describeItem(
  item: StoredBackup | StoredEnrolment,
  own: DeviceState,
  merged: DeviceState,
): Promise<ImportedItem> {
  const { backupId, label, manifest, policy, ownerKey } = item;
  const isUnfinished = !('committedAt' in item);
  const isSame = (isUnfinished ? own.enrolments : own.backups).some(
    (each) => each.manifest === manifest && each.policy === policy && each.ownerKey === ownerKey,
  );
  // A pending policy may take effect at any time, and her next change builds on it.
  const latest = 'committedAt' in item ? withPendingPolicy(merged, item) : item;
  const { paths, plan: sealed } = parseEnvelopeOf(latest.policy, 'policy').body;
  const plan = await readPlan(latest, getOwnerKey(merged, item));
  const isUnreadable = sealed !== null && plan === null;
  const named = plan?.executors.map(({ identity }) => identityInputOf(identity)) ?? [];
  return {
    backupId,
    label,
    effect: isSame ? 'same' : findItem(own, backupId) === undefined ? 'new' : 'newer',
    savedAt: parseEnvelopeOf(manifest, 'manifest').body.issuedAt,
    isDeleted: 'endsAt' in item && item.endsAt !== undefined,
    isUnfinished,
    heirs: heirsOf(paths.inheritance, isUnreadable ? null : named),
    ...(!isUnreadable && { mail: plan === null ? null : findOwnerMail(plan) }),
  };
}

function heirsOf(path: InheritancePolicy | undefined, named: readonly IdentityInput[] | null): ImportedItem['heirs'] {
  if (path === undefined) return [];
  return asksNamed(path) ? named : 'anyone';
}

function newClaims(own: DeviceState, merged: DeviceState) {
  const claims = merged.claims
    .filter(({ claim }) => own.claims.every((each) => each.claim !== claim))
    .map(({ claim }) => parseEnvelopeOf(claim, 'claim'));
  const joins = merged.joins
    .filter(({ join }) => own.joins.every((each) => each.join !== join))
    .map(({ join }) => parseEnvelopeOf(join, 'join'));
  return [...claims, ...joins].map(({ id, body }) => ({
    federationId: body.federationId,
    kind: body.type === 'claim' ? body.kind : ('inheritance' as const),
    words: verificationWords(id),
    openedAt: body.issuedAt,
  }));
}
