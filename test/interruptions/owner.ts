import { type ClientContext, ClientError, nameExecutors, openClaim } from '@wardkeep/client/internal';
import { SecretBytes, utf8 } from '@wardkeep/crypto/internal';
import { type BackupId, DEFAULT_INHERITANCE, EMPTY_PLAN, type StatementId } from '@wardkeep/protocol/internal';
import type { Federation } from '../simulation/world/federation.js';
import { OperatorError } from '../simulation/world/guardian.js';
import { sleep } from '../simulation/world/virtual-time.js';
import { Connection } from './connection.js';
import { type Heir, memorableOf, type Wish } from './wish.js';

interface Claim {
  readonly claimId: StatementId;
  readonly device: ClientContext;
}

/** Long enough for a statement to reach every guardian. */
export const settle = (): Promise<void> => sleep(1500);

/** Returns the error that a user would be shown. Any other is a fault, and is thrown. */
export async function attempt<T>(work: Promise<T>): Promise<T | ClientError> {
  try {
    return await work;
  } catch (error) {
    if (error instanceof ClientError) return error;
    throw error;
  }
}

/** An owner of one backup, and those who claim it. */
export class Owner {
  readonly connection: Connection;
  backupId: BackupId | undefined;
  readonly #digests = new Map<Heir, string>();

  constructor(
    private readonly federation: Federation,
    private readonly serial: number,
  ) {
    this.connection = new Connection(federation);
  }

  identityOf(heir: Heir | null = null) {
    const dateOfBirth = new Date(Date.UTC(1960, 0, this.serial)).toISOString().slice(0, 10);
    return { surname: 'Keller', givenNames: heir ?? 'Ada', dateOfBirth };
  }

  /** The input of `enrol` or `rotate`. */
  async requestFor(device: ClientContext, { secret, heir }: Wish) {
    const { named, told } = await nameExecutors(device, heir === null ? [] : [{ identity: this.identityOf(heir) }]);
    if (heir !== null) this.#digests.set(heir, told[0]!.digest);
    const will = { ...DEFAULT_INHERITANCE, executors: named, waitingSeconds: 30 * 86_400 };
    return {
      identity: this.identityOf(),
      memorable: memorableOf(secret),
      get secrets() {
        return [{ label: 'wallet', kind: 'text', bytes: SecretBytes.from(utf8(secret)) }];
      },
      policy: { delaySeconds: 86_400, heirs: false as const },
      inheritance: heir === null ? null : { phrase: null, policy: will },
      plan: { ...EMPTY_PLAN, executors: told },
    };
  }

  /** Opens her own claim, or an heir's, and has q guardians approve it. */
  async claim(heir: Heir | null): Promise<Claim> {
    const device = await this.connection.newDevice();
    const input = { identity: this.identityOf(), contact: '' };
    const identity = this.identityOf(heir);
    const { claimId } = await openClaim(device, heir === null ? input : { ...input, heir: { identity } });
    const voters = this.federation.guardians.slice(0, this.federation.size.q);
    if (heir !== null) await voters[0]!.operate('POST', `/cases/${claimId}/admission`);
    await settle();
    const date = new Date(Date.now()).toISOString().slice(0, 10);
    const death = { names: [input.identity], date, check: 'register', independent: true };
    const vote = { decision: 'approve', identity, method: 'in-person', documents: ['passport'] };
    for (const voter of voters)
      await voter.operate('POST', `/cases/${claimId}/vote`, heir === null ? vote : { ...vote, death });
    await settle();
    if (heir === null || this.backupId === undefined) return { claimId, device };
    // Operators say truthfully who has come. Whether that person is named is for the nodes to judge.
    const persons = [{ personId: claimId, executorDigest: this.#digests.get(heir) ?? null }];
    const seen = ['death', 'identity'].map((kind) => ({ kind, digest: null }));
    const match = { seen, backups: [{ backupId: this.backupId, persons }] };
    for (const voter of voters)
      await voter.operate('POST', `/cases/${claimId}/match`, match).catch((error: unknown) => {
        if (!(error instanceof OperatorError) || error.code !== 'BACKUP_NOT_CLAIMED') throw error;
      });
    return { claimId, device };
  }
}
