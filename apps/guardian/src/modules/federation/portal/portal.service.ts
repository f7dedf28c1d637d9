import { Injectable } from '@nestjs/common';
import { portalDigest, type PortalResponse } from '@wardkeep/protocol/internal';
import { NodeConfig } from '../../../platform/config/node-config.js';
import { AppFolder } from '../../../platform/web/app-folder.js';

/** Computes the digest of the portal that this node serves. */
@Injectable()
export class PortalService {
  readonly #folder: AppFolder;

  constructor(config: NodeConfig) {
    this.#folder = new AppFolder(config.portalApp);
  }

  /** @returns The portal's files and their digest; null if this node serves none. */
  async find(): Promise<PortalResponse | null> {
    const files = await this.#folder.files();
    if (files === null) return null;
    const list = [...files.values()];
    return { digest: portalDigest(list), files: list };
  }
}
