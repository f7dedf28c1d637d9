import { Controller } from '@nestjs/common';
import { ADMIN_API, type Installation } from '@wardkeep/operator';
import { describeInstallation } from '../../platform/config/installation.js';
import { NodeConfig } from '../../platform/config/node-config.js';
import { Route } from '../../platform/http/index.js';

/** Shows the way to the console, whether the node is sealed or not. */
@Controller()
export class InstallationController {
  #installation: Installation | undefined;

  constructor(private readonly config: NodeConfig) {}

  @Route(ADMIN_API.installation)
  show(): Installation {
    return (this.#installation ??= describeInstallation(this.config.folder));
  }
}
