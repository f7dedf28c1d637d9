import { join } from 'node:path';
import { Body, Controller } from '@nestjs/common';
import { ADMIN_API, type ChosenRestoreRequest, type RestoreChoices, UNSET_NODE } from '@wardkeep/operator';
import { findFirstRun } from '../../../platform/config/first-run-file.js';
import { NodeConfig } from '../../../platform/config/node-config.js';
import { Database } from '../../../platform/database/index.js';
import { AuthenticationService, Operator, type OperatorCaller, Route, Token } from '../../../platform/http/index.js';
import { findSetupCode, hashSetupCode } from '../../../platform/keystore/setup-code.js';
import { problem } from '../../../platform/problem/index.js';
import { SettingsRepository } from '../../../platform/settings/settings.repository.js';
import { authProblem } from '../../auth/auth-problems.js';
import { type NewSetupCode, SetupService } from '../../auth/setup.service.js';
import { OwnCardService } from '../../membership/own-card.service.js';
import { isRestorable, listShareFiles } from './restore-choices.js';
import { RestoreUploadService } from './restore-upload.service.js';
import { codeReplaced, notFresh } from './upload-problems.js';

/** Lets the holder of a new node's setup code start a restore. */
@Controller()
export class RestoreStartController {
  constructor(
    private readonly uploads: RestoreUploadService,
    private readonly setup: SetupService,
    private readonly config: NodeConfig,
    private readonly database: Database,
    private readonly own: OwnCardService,
    settings: SettingsRepository,
    authentication: AuthenticationService,
  ) {
    setup.onReplaced(() => uploads.cancel(codeReplaced()));
    authentication.registerToken('setupCode', async (code) => {
      await this.#requireRestorable();
      await setup.requireCode(code);
      if ((await findSetupCode(settings))?.hash !== hashSetupCode(code))
        throw authProblem('SETUP_REFUSED', "this code only adds one operator's passkey");
    });
  }

  /** For the wizard's admin, whose login will not survive the restore. */
  @Route(ADMIN_API.createRestoreCode)
  async createCode(@Operator() operator: OperatorCaller): Promise<NewSetupCode> {
    await this.#requireRestorable();
    return this.setup.createCode(operator);
  }

  @Route(ADMIN_API.restoreChoices)
  async choices(): Promise<RestoreChoices> {
    const firstRun = await findFirstRun(this.config.folder);
    if (firstRun === null) return { url: null, files: [] };
    return { url: this.config.file.publicUrl, files: await listShareFiles(firstRun.shareFilesFolder) };
  }

  @Route(ADMIN_API.startRestore)
  async start(
    @Token() code: string,
    @Body() { stored, url, ...request }: ChosenRestoreRequest,
  ): Promise<{ token: string }> {
    const path = stored === undefined ? undefined : await this.#getStored(stored);
    if ((url ?? this.config.file.publicUrl) === UNSET_NODE.url)
      throw problem('BODY_INVALID', 'url: this node has no address yet');
    // Saved first, because the restored guardian announces it at once, also after a crash.
    if (url !== undefined && !(await this.own.configure({ publicUrl: url })))
      throw problem('BODY_INVALID', 'url: change publicUrl in node.json instead');
    return { token: this.uploads.start(request, hashSetupCode(code), path) };
  }

  async #getStored(name: string): Promise<string> {
    const folder = (await findFirstRun(this.config.folder))?.shareFilesFolder ?? null;
    if (folder !== null && (await listShareFiles(folder)).some((file) => file.name === name)) return join(folder, name);
    throw problem('NOT_FOUND', 'no such share file on this machine');
  }

  async #requireRestorable(): Promise<void> {
    if (!(await isRestorable(this.config.folder, this.database))) throw notFresh();
  }
}
