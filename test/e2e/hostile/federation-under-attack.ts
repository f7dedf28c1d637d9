import { openFederation, recover } from '@wardkeep/client/internal';
import type { PeerStatement, SealedConfig } from '@wardkeep/protocol/internal';
import type { CorruptGuardian } from '../../faults/corrupt-guardian.js';
import { signPeerRequest } from '../../faults/peer-request.js';
import { claimAs, enrolPerson, joinedDevice, textOf, untilReleasable } from '../support/claims/index.js';
import { sendRaw } from '../support/enrolling/index.js';
import { RunningFederation } from '../harness/index.js';

/** The guardian whose keys an attacker has; its node goes on as its software would. */
export const CORRUPT = 3;
/** A quorum of the others. */
export const HONEST: readonly number[] = [1, 2];
export const EVERYBODY: readonly number[] = [...HONEST, CORRUPT];

/** A federation of three that is attacked while people use it. */
export class FederationUnderAttack {
  private constructor(
    readonly federation: RunningFederation,
    readonly config: SealedConfig,
    readonly corrupt: CorruptGuardian,
  ) {}

  /**
   * Founds it. It stands behind a proxy, so that strangers can come from addresses of their own.
   * Guardian 1 receives most floods and has a process, so they do not stall the test's event loop.
   */
  static async found(): Promise<FederationUnderAttack> {
    const policies = { recoveryDelaySeconds: 1 };
    const federation = await RunningFederation.found({
      inProcess: true,
      processes: [1],
      guardians: 3,
      behindProxy: true,
      policies,
    });
    const { config } = await openFederation(await joinedDevice(federation));
    return new FederationUnderAttack(federation, config, await federation.corrupt(CORRUPT));
  }

  /** URL of a route on a guardian's public listener. */
  urlOf(index: number, path: string): string {
    return new URL(path, this.federation.at(index).url).href;
  }

  /**
   * The corrupt guardian pushes statements to another one.
   *
   * @returns for each `ok`, or the code of its refusal
   */
  async push(index: number, statements: readonly PeerStatement[]): Promise<string[]> {
    const path = '/peer/v1/push';
    const recipientKey = this.config.guardians[index - 1]?.signingKey ?? '';
    const signed = signPeerRequest({
      index: CORRUPT,
      key: this.corrupt.signing,
      recipientKey,
      path,
      content: { statements },
    });
    const request = { content: signed.body, contentType: null, headers: signed.headers };
    const { status, body } = await sendRaw(this.urlOf(index, path), request);
    if (status !== 200) throw new Error(`push was answered with ${String(status)} ${JSON.stringify(body)}`);
    const { results } = body as { results: { accepted: boolean; code?: string }[] };
    return results.map(({ accepted, code }) => (accepted ? 'ok' : (code ?? '')));
  }

  /**
   * What people need of it: somebody enrols, and somebody gets a backup back on another device.
   *
   * @throws whatever the client library throws, and Error when something else came back
   */
  async use(): Promise<void> {
    const person = await enrolPerson(this.federation);
    const claim = await claimAs(this.federation, person.identity, { approvedBy: HONEST });
    await untilReleasable(claim);
    const { secrets, culprits } = await recover(claim.device, { ...person, afterwards: 'nothing' });
    if (textOf(secrets) !== person.seed) throw new Error('what was recovered is not what was enrolled');
    if (culprits.length > 0) throw new Error('an honest guardian was blamed');
  }

  /** Attacks while it is used, and uses it once more afterwards. */
  async during(attack: () => Promise<void>): Promise<void> {
    const outcomes = await Promise.allSettled([attack(), this.use()]);
    for (const outcome of outcomes) if (outcome.status === 'rejected') throw outcome.reason;
  }
}
