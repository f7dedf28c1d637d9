import { enrol, join, joinAndEnrol, openClaim, recover, type ClientContext } from '@wardkeep/client/internal';
import { decodeBase64url, SecretBytes, utf8 } from '@wardkeep/crypto/internal';
import {
  lookupId,
  normalizeIdentity,
  normalizeMemorable,
  stretchMemorable,
  type IdentityInput,
  type LookupId,
  type SealedConfig,
} from '@wardkeep/protocol/internal';
import { ignoreCodes, waitFor, type GuardianNode } from '../../e2e/harness/index.js';
import type { BenchFederation } from '../federation/bench-federation.js';

export const MEMORABLE = 'the smell of rain on the old pier';
export const SECRET = 'abandon abandon abandon abandon abandon abandon abandon abandon abandon abandon abandon about';
const SALT_BYTES = 16;
/** How long fifty nodes on one machine may take to tell each other. */
const HEARD_MS = 90_000;
const PAPERS = { method: 'in-person', documents: ['passport'] } as const;

const THIS_RELEASE = { enrol, join, joinAndEnrol, openClaim, recover, SecretBytes };
/** What a person uses of one release's libraries. */
export type Library = typeof THIS_RELEASE;

/** Somebody who enrols a wallet seed and, on another device, recovers it. Each has an identity of their own. */
export class Person {
  readonly identity: IdentityInput;

  constructor(
    private readonly federation: Pick<BenchFederation, 'nodes' | 'invite' | 'device'>,
    number: number,
    private readonly library: Library = THIS_RELEASE,
  ) {
    // Letters only, as in a passport.
    const letters = [...String(number)].map((digit) => 'ABCDEFGHIJ'[Number(digit)]).join('');
    this.identity = { surname: `Person ${letters}`, givenNames: 'Anna Maria', dateOfBirth: '1984-02-29' };
  }

  /** A device that has joined. */
  async joined(): Promise<{ readonly device: ClientContext; readonly config: SealedConfig }> {
    const device = this.federation.device();
    const { config } = await this.library.join(device, this.federation.invite());
    return { device, config };
  }

  /** Enrols the seed, all guardians present. */
  async enrol(device: ClientContext): Promise<void> {
    const { missing } = await this.library.enrol(device, {
      secrets: [secret(this.library)],
      identity: this.identity,
      memorable: MEMORABLE,
    });
    if (missing.length > 0) throw new Error(`guardians ${missing.join(', ')} gave no receipt`);
  }

  /** What a wallet does at its first connection, with a device that knows nothing. */
  async joinAndEnrol(): Promise<void> {
    const device = this.federation.device();
    await this.library.joinAndEnrol(device, this.federation.invite(), secret(this.library), this.identity, MEMORABLE);
  }

  /** Opens a claim on a new device and has a quorum of guardians approve it. */
  async claim(): Promise<ClientContext> {
    const { device, config } = await this.joined();
    const { claimId } = await this.library.openClaim(device, { identity: this.identity });
    await this.approve(claimId, config.size.approvalThreshold);
    return device;
  }

  /** Has this many guardians approve her claim, and waits until all know. */
  async approve(claimId: string, guardians: number): Promise<void> {
    const findOn = (node: GuardianNode) => node.get(`/admin/v1/cases/${claimId}`).catch(ignoreCodes('CLAIM_NOT_FOUND'));
    for (const node of this.federation.nodes.slice(0, guardians)) {
      await waitFor(`${node.name} to know the claim`, () => findOn(node), HEARD_MS);
      await node.post(`/admin/v1/cases/${claimId}/vote`, { decision: 'approve', identity: this.identity, ...PAPERS });
    }
    for (const node of this.federation.nodes) {
      const isApproved = async () => (await findOn(node))?.status === 'approved';
      await waitFor(`${node.name} to know the approvals`, isApproved, HEARD_MS);
    }
  }

  /**
   * Recovers the seed on a device whose claim is approved.
   *
   * @param device - from {@link claim}
   * @param afterwards - what a device does by default is to become the owner and rotate
   */
  async recover(device: ClientContext, afterwards: 'rotate' | 'nothing'): Promise<void> {
    const { secrets, ownership } = await this.library.recover(device, { memorable: MEMORABLE, afterwards });
    const [found] = secrets;
    if (found === undefined || Buffer.from(found.bytes.reveal()).toString() !== SECRET) {
      throw new Error('what was recovered is not what was enrolled');
    }
    const wanted = afterwards === 'rotate' ? 'rotated' : 'unchanged';
    if (ownership.status !== wanted) throw new Error(`backup is ${ownership.status}`, { cause: ownership.error });
  }

  /** The Argon2id call of the identity alone. */
  async argonOfIdentity(config: SealedConfig): Promise<LookupId> {
    const { canonical } = normalizeIdentity(this.identity, Date.now());
    return lookupId(canonical, decodeBase64url(config.federationId));
  }
}

/** The Argon2id call of the memorable information alone. */
export async function argonOfMemorable(): Promise<void> {
  await stretchMemorable(normalizeMemorable(MEMORABLE), new Uint8Array(SALT_BYTES).fill(7));
}

/** The seed, as a wallet passes it. */
export function secret(library = THIS_RELEASE) {
  return { label: 'wallet', kind: 'bip39', bytes: library.SecretBytes.from(utf8(SECRET)) } as const;
}
