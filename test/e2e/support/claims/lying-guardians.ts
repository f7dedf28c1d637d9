import { commitRenewal, recover, type Recovered } from '@wardkeep/client/internal';
import { SecretBytes, utf8 } from '@wardkeep/crypto/internal';
import type { StatementId } from '@wardkeep/protocol/internal';
import type { CorruptGuardian } from '../../../faults/corrupt-guardian.js';
import { altering, type LyingProxy, type ProxiedRequest, type Rule } from '../../../faults/lying-proxy.js';
import { RunningFederation } from '../../harness/index.js';
import { withResponsesFirstFrom } from './response-order.js';
import { claimAs, enrolPerson, textOf, untilApproved, type Person, type TestClaim } from './people.js';

/** As many as may lie in a federation of 3-of-5: t − 1. They are the first to be asked. */
export const LIARS: readonly number[] = [1, 2];

/** What a liar answers in the place of its honest answer. */
// eslint-disable-next-line @typescript-eslint/no-explicit-any -- a liar cares for no types
export type Lie = (body: any, liar: CorruptGuardian, request: ProxiedRequest) => unknown;

/** A federation of which t − 1 guardians lie, and an approved claim. */
export class LyingGuardians {
  private constructor(
    readonly federation: RunningFederation,
    readonly person: Person,
    /** The version before the one that is recovered, if there is one; nodes still hold it. */
    readonly formerManifestId: StatementId,
    readonly claim: TestClaim,
    readonly liars: ReadonlyMap<number, CorruptGuardian>,
  ) {}

  /**
   * Founds the federation and opens the claim.
   *
   * @param isRotated - whether the backup is rotated once before
   */
  static async found(isRotated = false): Promise<LyingGuardians> {
    const federation = await RunningFederation.found({ inProcess: true, proxied: LIARS });
    const former = await enrolPerson(federation);
    const person = isRotated ? await rotated(former) : former;
    const claim = await claimAs(federation, person.identity, { approvedBy: [3, 4, 5] });
    await untilApproved(federation, claim, [1, 2, 3, 4, 5]);
    const liars = new Map<number, CorruptGuardian>();
    for (const index of LIARS) liars.set(index, await federation.corrupt(index));
    return new LyingGuardians(federation, person, former.manifestId, claim, liars);
  }

  /** The proxies before the liars. */
  get proxies(): readonly LyingProxy[] {
    return LIARS.map((index) => this.federation.proxyAt(index));
  }

  /** All liars alter their good answers on a route. */
  tell(route: string, lie: Lie): void {
    for (const [index, liar] of this.liars) {
      this.federation
        .proxyAt(index)
        .on(route, liar.signResponses(altering((body, request) => lie(body, liar, request))));
    }
  }

  /** All liars treat requests to a route by a rule. */
  apply(route: string, rule: Rule): void {
    for (const [index, liar] of this.liars) this.federation.proxyAt(index).on(route, liar.signResponses(rule));
  }

  /** All are honest again. */
  reset(): void {
    for (const proxy of this.proxies) proxy.reset();
  }

  /** Recovers the newest version, and leaves everything as it is, so that it can be done again. */
  recover(device = this.claim.device): Promise<Recovered> {
    return recover(device, { memorable: this.person.memorable, afterwards: 'nothing' });
  }

  /** As {@link recover}, but no liar that is asked goes unheard. */
  recoverWithLiarsFirst(): Promise<Recovered> {
    const urls = new Map(LIARS.map((index) => [index, this.federation.at(index).url]));
    return this.recover(withResponsesFirstFrom(this.claim.device, urls));
  }

  /**
   * Recovers while the liars never respond on a route. The device has no timeout either, so a client that waits for them hangs.
   */
  recoverDespiteSilence(route: string): Promise<Recovered> {
    this.apply(route, () => new Promise(() => undefined));
    const { device } = this.claim;
    return this.recover({ ...device, patience: { ...device.patience, timeoutMs: 3_600_000 } });
  }

  /**
   * Recovers once.
   *
   * @returns for each guardian that was blamed, why
   */
  async blamed(): Promise<ReadonlyMap<number, string>> {
    const { secrets, manifestId, culprits } = await this.recoverWithLiarsFirst();
    if (textOf(secrets) !== this.person.seed || manifestId !== this.person.manifestId)
      throw new Error('not the backup');
    return new Map(culprits.map(({ index, reason }) => [index, reason]));
  }
}

async function rotated(person: Person): Promise<Person> {
  const { device, identity, memorable, backupId, seed } = person;
  const secrets = [{ label: 'wallet', kind: 'bip39', bytes: SecretBytes.from(utf8(seed)) }];
  const { manifestId } = await commitRenewal(device, { backupId, identity, memorable, secrets });
  return { ...person, manifestId };
}
