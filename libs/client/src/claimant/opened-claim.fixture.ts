/** What specs of a claim begin with: a device that has joined, and its claim, which all guardians approve. */
import { cryptoReady } from '@wardkeep/crypto/internal';
import type { SealedBackup, StatementId } from '@wardkeep/protocol/internal';
import type { BuildFederation, TestFederation } from '@wardkeep/testing';
import { memoryStore, type DeviceStore } from '../core/index.js';
import { join } from '../federation/join.js';
import { deviceOf, inviteTo } from '../federation/epoch-transition.fixture.js';
import { openClaim } from './open-claim.js';
import { IDENTITY, releasingNodes, sealFor, type ReleasingNodes } from './recovery/releasing-nodes.fixture.js';

/** A federation and what it keeps; the same for all tests of a file. */
export interface StoredBackup {
  readonly federation: TestFederation;
  readonly backup: SealedBackup;
}

/** A claim, and what it was opened with. */
interface OpenedClaim {
  readonly nodes: ReleasingNodes;
  readonly store: DeviceStore;
  readonly claimId: StatementId;
}

/** Five guardians with a backup. */
export async function storeBackup(build: BuildFederation): Promise<StoredBackup> {
  await cryptoReady();
  const federation = build({ guardians: 5 });
  return { federation, backup: await sealFor(federation) };
}

/** Opens a claim to a backup at guardians of its own. */
export async function openedClaim({ federation, backup }: StoredBackup): Promise<OpenedClaim> {
  const nodes = await releasingNodes(federation, backup);
  const store = memoryStore();
  await join(deviceOf(store, nodes.transport), inviteTo(federation));
  const { claimId } = await openClaim(deviceOf(store, nodes.transport), { identity: IDENTITY });
  return { nodes, store, claimId };
}
