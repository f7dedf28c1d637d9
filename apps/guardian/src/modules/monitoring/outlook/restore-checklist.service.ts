import { Injectable } from '@nestjs/common';
import {
  type DeclaredRestore,
  deriveRestoreChecklist,
  type GuardianReport,
  type RestoreStep,
} from '@wardkeep/operator';
import { hasGuardian, type Membership, parseGuardianIndex, reshareWaits } from '@wardkeep/protocol/internal';
import { Clock } from '../../../platform/clock/clock.js';
import { Database } from '../../../platform/database/index.js';
import { RollbackService } from '../../../platform/rollback/rollback.service.js';
import { SettingsRepository } from '../../../platform/settings/settings.repository.js';
import { FederationService } from '../../membership/federation.service.js';
import { LostRenewalService } from '../../repair/after-restore/lost-renewal.service.js';
import { ReshareRecordService } from '../../reshare/state/reshare-record.service.js';
import { CopyInventoryService } from '../../share-files/copies/copy-inventory.service.js';
import { SurvivalService } from '../../share-files/survival/survival.service.js';

const FINISHED_SETTING = 'restore-finished';

/** Loads the facts of the checklist after a restore, and remembers its end, so that a later outage does not reopen it. */
@Injectable()
export class RestoreChecklistService {
  constructor(
    private readonly db: Database,
    private readonly clock: Clock,
    private readonly settings: SettingsRepository,
    private readonly rollback: RollbackService,
    private readonly federation: FederationService,
    private readonly renewals: LostRenewalService,
    private readonly reshares: ReshareRecordService,
    private readonly copies: CopyInventoryService,
    private readonly survival: SurvivalService,
  ) {}

  /** @returns Null while no step remains. */
  async update(membership: Membership, guardians: readonly GuardianReport[]): Promise<RestoreStep[] | null> {
    const self = parseGuardianIndex(this.federation.self(membership).index);
    const declaredIn = await this.#findDeclaration(membership, self);
    const since = declaredIn ?? membership.current.epoch;
    const isRestored =
      this.rollback.isRolledBack || membership.instances.some(({ index, epoch }) => index === self && epoch >= since);
    const { isSetUp } = await this.copies.describe();
    const steps = deriveRestoreChecklist({
      size: membership.size,
      self,
      guardians,
      declared: declaredIn === null ? null : await this.#describeDeclared(membership),
      hasStorage: (isRestored || !isSetUp) && (await this.copies.hasSheet()) ? isSetUp : null,
      dropping: await this.renewals.listAgreeing(),
    });
    if (steps === null && declaredIn !== null)
      await this.db.write((tx) => this.settings.save(tx, FINISHED_SETTING, String(declaredIn)));
    return steps;
  }

  /** The epoch of the last restore by declaration. A guardian that joined after the reshare that followed has no part in it. */
  async #findDeclaration({ instances, chain }: Membership, self: number): Promise<number | null> {
    const epochs = instances.filter(({ isAttended }) => isAttended).map(({ epoch }) => epoch);
    if (epochs.length === 0) return null;
    const last = Math.max(...epochs);
    const isConcerned = chain.some(({ config }) => config.epoch <= last + 1 && hasGuardian(config, self));
    return isConcerned && (await this.settings.find(FINISHED_SETTING)) !== String(last) ? last : null;
  }

  async #describeDeclared(membership: Membership): Promise<DeclaredRestore> {
    if (membership.attended.length === 0) {
      const { guardians } = await this.survival.answer(membership);
      const copied = guardians.filter(({ state }) => state === 'current').map(({ index }) => parseGuardianIndex(index));
      return { stage: 'copy', copied };
    }
    const now = this.clock.now();
    const waits = (await this.reshares.listOpen()).flatMap((record) => reshareWaits(record, now));
    return { stage: 'reshare', waitingFor: [...new Set(waits.flatMap(({ guardians }) => guardians))] };
  }
}
