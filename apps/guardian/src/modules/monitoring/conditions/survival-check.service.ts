import { Injectable } from '@nestjs/common';
import type { ConditionFinding, SurvivalAnswer } from '@wardkeep/operator';
import { FederationService } from '../../membership/federation.service.js';
import { NewerFilesService } from '../../share-files/survival/newer-files.service.js';
import { OldFilesService } from '../../share-files/survival/old-files.service.js';
import { SurvivalService } from '../../share-files/survival/survival.service.js';
import { type ConditionCheck, finding, type Observations } from './condition-state.js';
import { findServedMembership } from './federation-check.service.js';

function findingOf({ before, guardians }: SurvivalAnswer): ConditionFinding {
  const lacking = guardians.filter(({ state }) => state !== 'current');
  const lead =
    before === null
      ? 'Too few guardians report copies that combine.'
      : `The reported copies cover only what was saved before ${new Date(before).toISOString()}.`;
  const names = lacking.length === 0 ? '' : ` No current copy: ${lacking.map(({ name }) => name).join(', ')}.`;
  return finding(lead + names, { guardians: lacking.map(({ index }) => index) });
}

/** The guardians' copies taken together, and this guardian's files of earlier epochs and former machines. */
@Injectable()
export class SurvivalCheckService implements ConditionCheck {
  constructor(
    private readonly federation: FederationService,
    private readonly survival: SurvivalService,
    private readonly oldFiles: OldFilesService,
    private readonly newerFiles: NewerFilesService,
  ) {}

  async observe(): Promise<Observations> {
    const membership = await findServedMembership(this.federation);
    const risk = membership && (await this.survival.findRisk(membership));
    const old = await this.oldFiles.show();
    const count = old?.isOffered === true ? old.local.length + old.remote.length : 0;
    const newer = await this.newerFiles.show();
    const kept = newer === null ? 0 : newer.local.length + newer.remote.length + newer.databases.length;
    return {
      'fire-risk': risk && findingOf(risk),
      'newer-share-files':
        newer && finding(`Files that may be newer than the restored one: ${String(kept)}.`, { count: kept }),
      'old-share-files':
        count === 0 ? null : finding(`Share files from before a reshare: ${String(count)}.`, { count }),
    };
  }
}
