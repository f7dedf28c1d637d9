import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type * as clientLibrary from '@wardkeep/client/internal';
import type * as cryptoLibrary from '@wardkeep/crypto/internal';
import { guardianOf } from '../../compatibility/programs.js';
import { type Library, Person } from '../enrolment/person.js';
import { BenchFederation } from '../federation/bench-federation.js';
import { finishFirstScrub } from '../frame/first-scrub.js';

const GUARDIANS = 5;

type Client = typeof clientLibrary;
type Crypto = typeof cryptoLibrary;

/** A 3-of-5 federation and its client library, both from one built checkout. */
export class RunningRelease {
  private constructor(
    readonly federation: BenchFederation,
    private readonly client: Client & Library,
  ) {}

  static async start(checkout: string): Promise<RunningRelease> {
    const urlOf = (name: string): string => pathToFileURL(join(checkout, 'libs', name, 'dist/internal.js')).href;
    const client = (await import(urlOf('client'))) as Client;
    const { cryptoReady, SecretBytes } = (await import(urlOf('crypto'))) as Crypto;
    await cryptoReady();
    const federation = await BenchFederation.found(GUARDIANS, guardianOf(checkout));
    try {
      for (const node of federation.nodes) await finishFirstScrub(node);
    } catch (error) {
      await federation.close();
      throw error;
    }
    return new RunningRelease(federation, { ...client, SecretBytes });
  }

  person(number: number): Person {
    const { federation, client } = this;
    const device = () => client.clientContext({ store: client.memoryStore() });
    return new Person({ nodes: federation.nodes, invite: () => federation.invite(), device }, number, client);
  }
}
