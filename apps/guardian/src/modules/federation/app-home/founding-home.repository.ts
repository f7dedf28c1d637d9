import { Injectable } from '@nestjs/common';
import { homeChoice } from '@wardkeep/operator';
import type { HomeChoice } from '@wardkeep/protocol/internal';
import { z } from 'zod';
import type { Reads, Tx } from '../../../platform/database/index.js';
import { SettingsRepository } from '../../../platform/settings/settings.repository.js';

const Stored = z.object({ home: homeChoice.nullable(), isAgreed: z.boolean() });

/** The home that came with each founding config. The first to arrive stays, so that the preflight can compare it. */
@Injectable()
export class FoundingHomeRepository {
  constructor(private readonly settings: SettingsRepository) {}

  async find(configId: string): Promise<HomeChoice | null> {
    return (await this.#read(configId))?.home ?? null;
  }

  /** @returns The home that this node's operator saw when signing the config, or null. */
  async findAgreed(configId: string, reader: Reads): Promise<HomeChoice | null> {
    const stored = await this.#read(configId, reader);
    return stored?.isAgreed === true ? stored.home : null;
  }

  async insert(tx: Tx, configId: string, home: HomeChoice | null): Promise<void> {
    await this.settings.insert(tx, `founding-home/${configId}`, JSON.stringify({ home, isAgreed: false }));
  }

  agree(tx: Tx, configId: string, home: HomeChoice | null): Promise<void> {
    return this.settings.save(tx, `founding-home/${configId}`, JSON.stringify({ home, isAgreed: true }));
  }

  async remove(tx: Tx, configId: string): Promise<void> {
    await this.settings.remove(tx, `founding-home/${configId}`);
  }

  async #read(configId: string, reader?: Reads): Promise<z.infer<typeof Stored> | null> {
    const text = await this.settings.find(`founding-home/${configId}`, reader);
    return text === null ? null : Stored.parse(JSON.parse(text));
  }
}
