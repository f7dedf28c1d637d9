import { writeFile } from 'node:fs/promises';
import { encodeBase64url } from '@wardkeep/crypto/internal';
import { type PeerStatement, PUBLIC_API } from '@wardkeep/protocol/internal';
import { enrolPerson, StolenKey } from '../../e2e/support/claims/index.js';
import { type FederationUnderAttack, CORRUPT } from '../../e2e/hostile/federation-under-attack.js';
import { fakeClaim, fakeId, voteOf } from '../../e2e/hostile/fake-statements.js';
import { Worker } from '../frame/worker.js';

const MIB = 1024 * 1024;
const [BY_PEER, BY_ANYBODY, CLAIMS] = [256, 64, 60];

/** What attackers send to one route, each time the next of it. */
export interface Flood {
  /** They come from addresses that end in this number and the next ones. */
  readonly firstAddress: number;
  readonly path: string;
  readonly contents: readonly string[];
}

/** What attackers know and have made beforehand. */
export interface AttackPlan {
  readonly nodes: readonly { readonly index: number; readonly url: string; readonly signingKey: string }[];
  readonly floods: readonly Flood[];
  /** What the corrupt guardian pushes, and the seed of its signing key, base64url. */
  readonly votes: readonly PeerStatement[];
  readonly seed: string;
}

/**
 * Attackers who do not stop, each as fast as the rates for one address let it: bodies that are too large or too deep, connections
 * that are held, claims that nobody can open, policies of somebody who is enrolled, votes of a corrupt guardian. They are a process
 * of their own, which makes way for all others: it is not their work that is measured.
 */
export class AttackLoad {
  private constructor(private readonly attackers: Worker) {}

  /** Makes what is sent. */
  static async gather({ federation, config, corrupt }: FederationUnderAttack): Promise<AttackLoad> {
    const key = await StolenKey.of((await enrolPerson(federation)).device);
    const policies = Array.from({ length: BY_ANYBODY }, (_, at) => key.policy({ delaySeconds: 3600 }, at + 1));
    const claims = Array.from({ length: CLAIMS }, () => {
      const { text, parcels } = fakeClaim(config);
      return JSON.stringify({ claim: text, parcels });
    });
    const { carry, openClaim } = PUBLIC_API;
    const plan: AttackPlan = {
      nodes: config.guardians.map(({ index, signingKey }) => ({ index, url: federation.at(index).url, signingKey })),
      floods: [
        { firstAddress: 10, path: carry.path, contents: [`{"a":"${'x'.repeat(22 * MIB)}"}`] },
        { firstAddress: 20, path: openClaim.path, contents: [`${'['.repeat(50_000)}${']'.repeat(50_000)}`] },
        { firstAddress: 30, path: openClaim.path, contents: claims },
        { firstAddress: 40, path: carry.path, contents: [JSON.stringify({ statements: policies })] },
      ],
      votes: Array.from({ length: BY_PEER }, () => voteOf(corrupt, config, fakeId())),
      seed: encodeBase64url(corrupt.signing.seed().reveal()),
    };
    const file = federation.world.path(`attackers-of-${String(CORRUPT)}.json`);
    await writeFile(file, JSON.stringify(plan), { mode: 0o600 });
    return new AttackLoad(await Worker.start(new URL('./attackers.js', import.meta.url), [file]));
  }

  /** Lets it begin. */
  async begin(): Promise<void> {
    await this.attackers.ask({ isOver: false });
  }

  /** Ends it; what is under way comes to its end first. */
  async end(): Promise<void> {
    await this.attackers.ask({ isOver: true });
  }

  /** Sends the attackers home. */
  stop(): Promise<void> {
    return this.attackers.stop();
  }
}
