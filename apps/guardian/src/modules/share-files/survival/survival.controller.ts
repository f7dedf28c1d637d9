import { Body, Controller } from '@nestjs/common';
import {
  ADMIN_API,
  type DeleteNewerFilesRequest,
  type DeleteOldFilesRequest,
  findNewerRelease,
  findRuntimeEnd,
  type SurvivalResponse,
} from '@wardkeep/operator';
import { Clock } from '../../../platform/clock/clock.js';
import { Operator, type OperatorCaller, Route } from '../../../platform/http/index.js';
import { FederationService } from '../../membership/federation.service.js';
import { SOFTWARE_VERSION } from '../../membership/software-version.js';
import { PeerStatusService } from '../../peers/peer-status.service.js';
import { NewerFilesService } from './newer-files.service.js';
import { OldFilesService } from './old-files.service.js';
import { SurvivalService } from './survival.service.js';

@Controller()
export class SurvivalController {
  constructor(
    private readonly clock: Clock,
    private readonly federation: FederationService,
    private readonly peers: PeerStatusService,
    private readonly survival: SurvivalService,
    private readonly oldFiles: OldFilesService,
    private readonly newerFiles: NewerFilesService,
  ) {}

  @Route(ADMIN_API.survival)
  async show(): Promise<SurvivalResponse> {
    const membership = await this.federation.find();
    const isServed =
      membership !== null && this.federation.findSelf(membership.current) !== null && !this.federation.isSuperseded;
    const oldFiles = await this.oldFiles.show();
    const newerFiles = await this.newerFiles.show();
    const peers = await this.peers.list(membership?.current.guardians.map(({ index }) => index) ?? []);
    const releases = peers.map(({ softwareVersion }) => softwareVersion);
    const [version, checkedAt] = [process.versions.node, this.clock.now()];
    const endedAt = findRuntimeEnd(version, checkedAt);
    return {
      checkedAt,
      answer: isServed ? await this.survival.answer(membership) : null,
      oldFiles,
      newerFiles,
      trash: await this.oldFiles.showTrash(),
      leaving: await this.oldFiles.showLeaving(oldFiles !== null || newerFiles !== null),
      endedRuntime: endedAt === null ? null : { version, endedAt },
      newerRelease: findNewerRelease(SOFTWARE_VERSION, releases),
    };
  }

  @Route(ADMIN_API.deleteOldShareFiles)
  async delete(@Operator() operator: OperatorCaller, @Body() body: DeleteOldFilesRequest): Promise<SurvivalResponse> {
    await this.oldFiles.delete(operator, body);
    return this.show();
  }

  @Route(ADMIN_API.deleteNewerShareFiles)
  async deleteNewer(
    @Operator() operator: OperatorCaller,
    @Body() body: DeleteNewerFilesRequest,
  ): Promise<SurvivalResponse> {
    await this.newerFiles.delete(operator, body);
    return this.show();
  }
}
