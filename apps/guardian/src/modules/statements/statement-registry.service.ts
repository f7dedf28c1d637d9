import { Injectable, type OnModuleInit } from '@nestjs/common';
import { DiscoveryService } from '@nestjs/core';
import type { StatementType } from '@wardkeep/protocol/internal';
import { HandlesStatement, type StatementHandler, type StatementTraits } from './statement-handler.js';

interface Registered extends StatementTraits {
  readonly handler: StatementHandler<StatementType>;
}

/** Discovers the statement handlers of all modules, so that no central list is needed. */
@Injectable()
export class StatementRegistryService implements OnModuleInit {
  readonly #registered = new Map<string, Registered>();

  constructor(private readonly discovery: DiscoveryService) {}

  onModuleInit(): void {
    for (const wrapper of this.discovery.getProviders()) {
      const traits = this.discovery.getMetadataByDecorator(HandlesStatement, wrapper);
      if (traits === undefined) continue;
      if (this.#registered.has(traits.type)) throw new Error(`statement type ${traits.type} has two handlers`);
      this.#registered.set(traits.type, { ...traits, handler: wrapper.instance as StatementHandler<StatementType> });
    }
  }

  /** @returns A type's handler and traits, or null if the node does not accept the type from outside. */
  find(type: string): Registered | null {
    return this.#registered.get(type) ?? null;
  }

  typesWhere(has: (traits: StatementTraits) => boolean): readonly StatementType[] {
    return [...this.#registered.values()].filter(has).map(({ type }) => type);
  }
}
