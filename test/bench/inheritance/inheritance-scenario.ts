import {
  addEvidence,
  claimStatus,
  enrol,
  join,
  nameExecutors,
  openClaim,
  recover,
  type ClientContext,
} from '@wardkeep/client/internal';
import { SecretBytes, utf8 } from '@wardkeep/crypto/internal';
import { DEFAULT_INHERITANCE, EMPTY_PLAN, type BackupId, type IdentityInput } from '@wardkeep/protocol/internal';
import { approveHeirs, matchHeirs, newIdentity, textOf } from '../../e2e/support/claims/index.js';
import { waitFor } from '../../e2e/harness/index.js';
import type { BenchFederation } from '../federation/bench-federation.js';

const PHRASE = 'the smell of rain on the old pier';
const WILL = 'The house goes to Clara.';

interface People {
  readonly dead: IdentityInput;
  readonly heir: IdentityInput;
}

/** What somebody has left, and the heir who comes for it with a device that knows nothing but the federation. */
export class InheritanceScenario {
  private constructor(
    private readonly federation: BenchFederation,
    private readonly people: People,
    private readonly backupId: BackupId,
    private readonly laptop: ClientContext,
  ) {}

  /** Enrols a will that opens with a phrase. */
  static async leave(federation: BenchFederation): Promise<InheritanceScenario> {
    const [phone, laptop] = [federation.device(), federation.device()];
    for (const device of [phone, laptop]) await join(device, federation.invite());
    const people = { dead: newIdentity(), heir: newIdentity() };
    const { named: executors, told } = await nameExecutors(phone, [{ identity: people.heir }]);
    const { backupId } = await enrol(phone, {
      identity: people.dead,
      memorable: null,
      secrets: [{ label: 'will', kind: 'file', bytes: SecretBytes.from(utf8(WILL)) }],
      inheritance: { phrase: PHRASE, policy: { ...DEFAULT_INHERITANCE, executors } },
      plan: { ...EMPTY_PLAN, executors: told },
    });
    return new InheritanceScenario(federation, people, backupId, laptop);
  }

  /** Opens the claim. */
  async claim(): Promise<void> {
    const { dead, heir } = this.people;
    await openClaim(this.laptop, { identity: dead, heir: { identity: heir } });
  }

  /** Has a quorum of guardians approve, and say that the backup is the dead person's. */
  async decide(): Promise<void> {
    const { claimId } = await claimStatus(this.laptop);
    const quorum = this.federation.nodes.slice(0, Math.floor(this.federation.nodes.length / 2) + 1);
    const indexes = quorum.map((_, at) => at + 1);
    await approveHeirs(this.federation, indexes, { claimId, ...this.people });
    await matchHeirs(this.federation, indexes, claimId, [this.backupId]);
    await waitFor('the day', async () =>
      (await claimStatus(this.laptop)).heirs?.every(({ missing }) => missing === null),
    );
  }

  /** Gives every guardian a document. */
  async prove(pdf: Uint8Array): Promise<void> {
    const { documents } = await addEvidence(this.laptop, {
      evidence: [{ mediaType: 'application/pdf', kind: 'death', bytes: pdf }],
    });
    const holders = documents.at(-1)?.heldBy.length;
    if (holders !== this.federation.nodes.length) throw new Error(`${String(holders)} guardians have the document`);
  }

  /** Opens the will. */
  async receive(): Promise<void> {
    const { secrets } = await recover(this.laptop, { memorable: PHRASE });
    if (textOf(secrets) !== WILL) throw new Error('what was inherited is not what was left');
  }
}
