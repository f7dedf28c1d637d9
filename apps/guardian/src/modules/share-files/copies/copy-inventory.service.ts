import { Injectable } from '@nestjs/common';
import { hasGuardian } from '@wardkeep/protocol/internal';
import { RollbackService } from '../../../platform/rollback/rollback.service.js';
import { FederationService } from '../../membership/federation.service.js';
import { LineageService } from '../lineage.service.js';
import { CopiesRepository, type CopiesState, type Copy, listSent, type Sheet } from './copies.repository.js';
import { filterBefore } from './copy-name.js';
import { areCounted, isForeign } from './evidence.js';

const DRILL_EVERY_MS = 365 * 86_400_000;

export type VerifiedCopy = Pick<Copy, 'name' | 'at' | 'mark' | 'isComplete'> & { readonly epoch: number };

export interface CopyInventory extends Pick<CopiesState, 'changes' | 'doubts' | 'building' | 'vanished'> {
  readonly isSetUp: boolean;
  /** Read back, still listed, and made for the present sheet and storage; the newest first. */
  readonly copies: readonly VerifiedCopy[];
  /** False after a failed drill, and for a local folder that is not said to be in another building. */
  readonly areCounted: boolean;
  /** The last successful listing. */
  readonly checkedAt: number | null;
  readonly drillDueAt: number | null;
  /** The last change of sheet or storage, including the first set-up. */
  readonly changedAt: number | null;
}

/** What the node knows of its copies, without asking the storage. */
@Injectable()
export class CopyInventoryService {
  constructor(
    private readonly copies: CopiesRepository,
    private readonly federation: FederationService,
    private readonly rollback: RollbackService,
    private readonly lineage: LineageService,
  ) {}

  async describe(): Promise<CopyInventory> {
    const sheet = await this.copies.findSheet();
    const { storageId, copies, checkedAt, changedAt, changes, doubts, building, vanished } =
      await this.copies.getState();
    return {
      isSetUp: sheet !== null && storageId !== null,
      copies: copies.flatMap(({ name, epoch, at, mark, isComplete }) =>
        epoch === null ? [] : { name, epoch, at, mark, isComplete },
      ),
      areCounted: areCounted({ doubts, building }),
      checkedAt,
      drillDueAt: sheet && (sheet.drilledAt ?? sheet.setAt) + DRILL_EVERY_MS,
      changedAt,
      changes,
      doubts,
      building,
      vanished,
    };
  }

  /** This guardian's files of earlier epochs in the last listing, also of former sheets and machines, except {@link listNewer}. */
  async listBefore(epoch: number): Promise<string[]> {
    const old = filterBefore((await this.copies.getState()).files, epoch);
    const newer = await this.filterNewer(old);
    return old.filter((name) => !newer.includes(name));
  }

  /** The files in the last listing that a former machine may have made after the restored one. */
  async listNewer(): Promise<string[]> {
    const newer = await this.filterNewer((await this.copies.getState()).files);
    // A file that was deleted meanwhile has left the lineage too, and must not be taken for a newer one.
    const { files } = await this.copies.getState();
    return newer.filter((name) => files.includes(name)).sort();
  }

  async filterNewer(names: readonly string[]): Promise<string[]> {
    return this.lineage.filterNewer(names, listSent(await this.copies.getState()));
  }

  /** Other guardians' share files in the last listing. Whoever can sign in to this storage can take or delete those too. */
  async listForeign(): Promise<string[]> {
    return this.filterForeign((await this.copies.getState()).otherFiles);
  }

  /** @param names - Share files that are not this guardian's copies. */
  async filterForeign(names: readonly string[]): Promise<string[]> {
    const membership = await this.federation.find();
    const index = membership && this.federation.ownPosition(membership).index;
    return names.filter((name) => isForeign(name, index));
  }

  onChanged(listener: () => void): void {
    this.copies.onChanged(listener);
  }

  async hasSheet(): Promise<boolean> {
    return (await this.copies.findSheet()) !== null;
  }

  /** Why a guardian with a rescue sheet gets no copies, as a sentence; null if she does, or has no sheet. */
  async findFault(): Promise<string | null> {
    const sheet = await this.copies.findSheet();
    if (sheet === null) return null;
    if (await this.mustReplace(sheet)) return 'The rescue sheet predates a reshare for theft, and must be replaced.';
    const { storageId, problem } = await this.copies.getState();
    if (storageId === null) return 'This node has a rescue sheet, but no storage.';
    return problem && `The last attempt failed with ${problem.code}.`;
  }

  /** Whether the guardian has stayed through a reshare for theft with this sheet. No node knows what was stolen. */
  async mustReplace(sheet: Sheet): Promise<boolean> {
    return (await this.findTheftAfter(sheet)) !== null;
  }

  /** The epoch that the last such reshare began. */
  async findTheftAfter(sheet: Sheet): Promise<number | null> {
    const membership = await this.federation.find();
    const self = membership && this.federation.findSelf(membership.current);
    if (membership === null || self === null) return null;
    const served = membership.chain.map(({ config }) => config).filter((config) => hasGuardian(config, self.index));
    const theft = served.slice(1).findLast(({ statement }) => statement.body.afterTheft === true);
    return theft !== undefined && theft.epoch > sheet.epoch ? theft.epoch : null;
  }

  /** A node that has left, was replaced or has not caught up would put a newer date on older contents. */
  async maySend(sheet: Sheet): Promise<boolean> {
    const membership = await this.federation.find();
    if (membership === null) return true;
    if (this.federation.isSuperseded || this.rollback.isRolledBack || this.federation.lacksParts) return false;
    return this.federation.findSelf(membership.current) !== null && !(await this.mustReplace(sheet));
  }
}
