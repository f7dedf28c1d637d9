/** The steps of an import, once its text is open: verify it, ask guardians about contested items, and merge. */
import { cryptoReady } from '@wardkeep/crypto/internal';
import { takeOverOf } from '../../check-up/findings.js';
import {
  changeStateAttaching,
  clientContext,
  encodeDeviceState,
  memoryStore,
  quorumError,
  readState,
  requireNotSplit,
  type ClientContext,
  type DeviceState,
} from '../../core/index.js';
import { collectKeyReports, isAgreed } from '../../items/key-reports.js';
import { getOwnerKey } from '../../owner/owner-key.js';
import type { ImportedAttachments } from '../exported-attachments.js';
import { findContested, findItem } from './merge-items.js';
import { mergeStates } from './merge-states.js';
import { verifyImported } from './verify-imported.js';

/** An import makes a request only if the file has one of the device's items under another key. */
export type ImportContext = Pick<ClientContext, 'store'> & Partial<ClientContext>;

/** Merges a state into the device's, or with `replace` overwrites that. After an error the device is unchanged. */
export async function storeImported(
  context: ImportContext,
  imported: DeviceState,
  { replace = false, attachments = [] }: { readonly replace?: boolean; readonly attachments?: ImportedAttachments },
): Promise<DeviceState> {
  await cryptoReady();
  await verifyImported(imported);
  const store = (merge: (own: DeviceState) => DeviceState): Promise<DeviceState> =>
    changeStateAttaching(context, async (own, attach) => {
      const merged = merge(own);
      for (const [attachment, bytes] of attachments) await attach(attachment, bytes);
      return merged;
    });
  if (replace) return store((own) => keepHighestEpochs(imported, own));
  const takenOver = await findTakenOver(context, await readState(context), imported);
  return store((own) => {
    // A split stops the device's overview, and a stranger can make one in a federation of his own.
    if (own.federations.length > 0)
      for (const entry of imported.federations)
        if (own.federations.every(({ federationId }) => federationId !== entry.federationId)) requireNotSplit(entry);
    return mergeStates(own, imported, takenOver);
  });
}

/** An old export must not roll the device back to an epoch that it knows has ended. */
function keepHighestEpochs(imported: DeviceState, own: DeviceState): DeviceState {
  const federations = imported.federations.map((entry) => {
    const known = own.federations.find(({ federationId }) => federationId === entry.federationId);
    return { ...entry, highestEpoch: Math.max(entry.highestEpoch, known?.highestEpoch ?? 1) };
  });
  return { ...imported, federations };
}

/**
 * The device's items that guardians hold for an imported key. A device keeps no proof of a take-over, and anyone who has seen an item's
 * manifest can sign a later one with a key of his own.
 *
 * @throws TooFewGuardiansError if fewer than q guardians respond
 */
async function findTakenOver(context: ImportContext, own: DeviceState, imported: DeviceState): Promise<Set<string>> {
  const takenOver = new Set<string>();
  const contested = findContested(own, imported).filter(
    (item) => 'committedAt' in item && findItem(own, item.backupId)?.federationId === item.federationId,
  );
  for (const items of groupByKey(contested)) {
    const asking = clientContext({ ...context, store: memoryStore(encodeDeviceState(mergeStates(own, imported))) });
    const ids = items.map(({ backupId }) => backupId);
    const found = await collectKeyReports(asking, getOwnerKey(imported, items[0]), ids);
    const { size } = found.federation.config;
    if (found.reports.size < size.approvalThreshold)
      throw quorumError('check-up', size.approvalThreshold, found.outcomes);
    const responses = new Map([...found.reports].map(([index, { response }]) => [index, response]));
    for (const id of ids) {
      const isListed = isAgreed(found, ({ versions }) => versions.get(id)?.isCommitted === true);
      if (isListed && takeOverOf(id, responses, size) === null) takenOver.add(id);
    }
  }
  return takenOver;
}

function groupByKey<Item extends { readonly ownerKey: string }>(items: readonly Item[]): [Item, ...Item[]][] {
  const groups = new Map<string, [Item, ...Item[]]>();
  for (const item of items) groups.set(item.ownerKey, [item, ...(groups.get(item.ownerKey) ?? [])]);
  return [...groups.values()];
}
