/**
 * Merges an imported device state into this device's (docs/adr/devices.md).
 *
 * The two are not equals. Whoever made the file may be a stranger, and the file may be years old. So the file adds what the device
 * lacks, and changes what the device has only with a signature or the same key to show for it.
 */
import { signingKeyPairFromSeed } from '@wardkeep/crypto/internal';
import { parseEnvelope, publicKeyText, type SigningKeyText } from '@wardkeep/protocol/internal';
import type { DeviceState, StoredOwner } from '../../core/index.js';
import type { StoredExposure } from '../../core/state/answers-state.js';
import { joinLists, unlessEmpty } from './join-lists.js';
import { mergeActs } from './merge-acts.js';
import { mergeClaims } from './merge-claims.js';
import { mergeFederations } from './merge-federations.js';
import { findItem, mergeItems } from './merge-items.js';

type Items = Pick<DeviceState, 'backups' | 'enrolments'>;

/**
 * A pure function. Merging the same state again changes nothing.
 *
 * @param imported - a state that `verifyImported` has accepted
 * @param takenOver - ids of this device's items that guardians hold for an imported key
 */
export function mergeStates(
  own: DeviceState,
  imported: DeviceState,
  takenOver: ReadonlySet<string> = new Set(),
): DeviceState {
  const merged = { ...mergeItems(own, imported, takenOver), ...mergeClaims(own, imported) };
  // “That was me” silences an alarm, so only a file with the keys of the items concerned may say it.
  const hasKeyOf = ({ ownerKey }: { readonly ownerKey: string }): boolean =>
    imported.owners.some(({ key }) => key === ownerKey);
  const hasEveryKey = itemsOf(merged).every(hasKeyOf);
  const exposures = (imported.exposures ?? []).map((each) => {
    const item = findItem(merged, each.backupId);
    return (item === undefined ? hasEveryKey : hasKeyOf(item)) ? each : { ...each, isAnswered: undefined };
  });
  const ownClaims = [...new Set([...(own.ownClaims ?? []), ...(hasEveryKey ? (imported.ownClaims ?? []) : [])])];
  const inUse = new Set([
    ...[...merged.claims, ...merged.joins].map(({ claimId }) => claimId),
    ...merged.enrolments.map(({ manifest }) => parseEnvelope(manifest).id),
  ]);
  const dropped = [...new Set([...(own.dropped ?? []), ...(imported.dropped ?? []).filter((id) => !inUse.has(id))])];
  return {
    ...merged,
    federations: mergeFederations(own.federations, imported.federations),
    owners: joinLists(own.owners, imported.owners, ownerId, mergeOwner),
    mails: joinLists(own.mails, imported.mails, ({ address }) => address, mergeMail),
    pendingActs: unlessEmpty(mergeActs(own, imported, merged), own.pendingActs),
    ownClaims: unlessEmpty(ownClaims, own.ownClaims),
    exposures: unlessEmpty(joinLists(own.exposures ?? [], exposures, exposureId, mergeExposure), own.exposures),
    sideKeys: unlessEmpty(sideKeysOf(own, imported, takenOver), own.sideKeys),
    dropped: unlessEmpty(dropped, own.dropped),
    ...(own.lastCheckUps && { lastCheckUps: own.lastCheckUps }),
  };
}

const itemsOf = ({ backups, enrolments }: Items) => [...backups, ...enrolments];

const ownerId = ({ federationId, key }: StoredOwner): string => `${federationId}/${key}`;

const mergeOwner = (own: StoredOwner, imported: StoredOwner): StoredOwner => ({
  ...own,
  createdAt: own.createdAt ?? imported.createdAt,
});

type Mail = DeviceState['mails'][number];

const mergeMail = (own: Mail, imported: Mail): Mail =>
  own.confirmedAt === null && imported.confirmedAt !== null ? imported : own;

const exposureId = ({ backupId, claimId, kind }: StoredExposure): string => `${backupId}/${claimId ?? kind ?? ''}`;

const mergeExposure = (own: StoredExposure, imported: StoredExposure): StoredExposure => ({
  ...own,
  isAnswered: own.isAnswered ?? imported.isAnswered,
});

/** The owner keys of a state, with those that its claims are about to install. */
function keysOf({ owners, claims }: DeviceState): Pick<StoredOwner, 'federationId' | 'key'>[] {
  const coming = claims.flatMap(({ federationId, takeOvers, wills }) =>
    [...takeOvers, ...(wills === undefined ? [] : [wills])].map(({ seed }) => ({
      federationId,
      key: publicKeyText(signingKeyPairFromSeed(seed.reveal())),
    })),
  );
  return [...owners, ...coming];
}

/**
 * New backups go on using this device's key, whatever date an imported one carries. They change to an imported key in two cases, which
 * the preview shows: the device has no item with those guardians, or that key has taken over one of its items.
 */
function sideKeysOf(own: DeviceState, imported: DeviceState, takenOver: ReadonlySet<string>): SigningKeyText[] {
  const hasItems = (side: Items, id: string): boolean => itemsOf(side).some(({ federationId }) => federationId === id);
  const [known, offered] = [keysOf(own), keysOf(imported)];
  const added = offered
    .filter(({ key }) => known.every((each) => each.key !== key))
    .filter(({ federationId, key }) => hasItems(own, federationId) || imported.sideKeys?.includes(key));
  // Such as the key of a first backup that she gave up. It would make her two owners.
  const idle = own.owners
    .filter(({ federationId }) => !hasItems(own, federationId) && hasItems(imported, federationId))
    .filter(({ key, createdAt }) => createdAt !== null && offered.every((each) => each.key !== key));
  const successors = imported.backups.filter(({ backupId }) => takenOver.has(backupId)).map(({ ownerKey }) => ownerKey);
  const keys = new Set([...(own.sideKeys ?? []), ...[...added, ...idle].map(({ key }) => key)]);
  return [...keys].filter((key) => !successors.includes(key));
}
