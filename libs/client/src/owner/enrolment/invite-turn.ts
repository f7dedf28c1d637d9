/** Takes turns with other devices at an invite, so that its last uses are not split between them (docs/protocol/membership.md#uses). */
import { inSteps } from '@wardkeep/crypto/internal';
import { LIMITS, signInviteUse, type CheckInviteRequest } from '@wardkeep/protocol/internal';
import {
  collect,
  getFederationState,
  guardiansOf,
  readState,
  RefusedError,
  type ClientContext,
  type JoinedFederation,
} from '../../core/index.js';
import type { DeviceOwnerKey } from '../owner-key.js';

/** A turn only orders honest devices, so a guardian who is late with it is waited for only briefly. */
const ASKING = { step: 'check-currency', timeoutMs: 5000, retries: 1, graceMs: 500 } as const;
const LEAVING = { step: 'check-currency', timeoutMs: 1000, retries: 0 } as const;
const POLL_MS = 1000;
/** Outlasts the turn of a device that has died. A guardian who says `wait` for longer is ignored. */
const MAX_POLLS = LIMITS.inviteTurnSeconds + 10;

/** The device's place at the guardians. It does nothing for a key that has enrolled, or without an invite. */
export class InviteTurn {
  readonly #context: ClientContext;
  readonly #ownerKey: DeviceOwnerKey['stored']['key'];
  readonly #stop = new AbortController();
  /** The guardians who may have given a turn. */
  readonly #asked = new Set<number>();
  #asking: { readonly federation: JoinedFederation; readonly request: Required<CheckInviteRequest> } | undefined;

  constructor(context: ClientContext, owner: DeviceOwnerKey) {
    const signal = AbortSignal.any([this.#stop.signal, ...(context.signal === undefined ? [] : [context.signal])]);
    this.#context = { ...context, signal, onProgress: undefined };
    this.#ownerKey = owner.stored.key;
  }

  /**
   * Waits until no guardian has given the last turns to others. A device that must wait at one guardian gives its turns at all
   * later ones back, so that two devices never wait for each other.
   *
   * @throws RefusedError INVITE_USED_UP or INVITE_HELD if so many guardians say so that the rest are no quorum
   */
  async take(federation: JoinedFederation): Promise<void> {
    const [context, ownerKey, { federationId }] = [this.#context, this.#ownerKey, federation];
    const state = await readState(context);
    const { token } = getFederationState(state, federationId);
    if (token === null || state.backups.some((backup) => backup.ownerKey === ownerKey)) return;
    const { tokenKey, tokenSignature } = await inSteps(() => signInviteUse(token.reveal(), federationId, ownerKey));
    const request = { tokenKey, turn: { ownerKey, tokenSignature } };
    this.#asking = { federation, request };
    const all = federation.guardians.map(({ index }) => index);
    let waitsAt = Infinity;
    for (let polls = 0; polls < MAX_POLLS; polls++) {
      const asked = all.filter((index) => index <= waitsAt);
      const answers = await this.#ask(federation, request, asked);
      requireUsable(federation, answers);
      waitsAt = Math.min(...answers.flatMap(({ index, value }) => (value === 'wait' ? [index] : [])));
      if (waitsAt === Infinity && asked.length === all.length) return;
      if (waitsAt === Infinity) continue;
      await this.#leave(waitsAt);
      await context.clock.sleep(POLL_MS, context.signal);
    }
  }

  /** Gives the turn back after a failure, so that nobody waits for it to end. */
  async leave(): Promise<void> {
    this.#stop.abort();
    await this.#leave(0);
  }

  async #ask(federation: JoinedFederation, request: CheckInviteRequest, indexes: readonly number[]) {
    for (const index of indexes) this.#asked.add(index);
    const { ok, outcomes } = await collect(
      this.#context,
      guardiansOf(federation, indexes),
      (guardian, options) =>
        guardian.checkInvite(request, options).then(
          ({ status }) => status,
          (error: unknown) => {
            if (error instanceof RefusedError && error.code.startsWith('INVITE_')) return error;
            throw error;
          },
        ),
      {
        ...ASKING,
        need: Math.min(indexes.length, federation.config.size.approvalThreshold),
        isEnough: (answers) => answers.length === indexes.length,
      },
    );
    for (const outcome of outcomes) {
      const mayHaveTurn = outcome.kind === 'ok' ? outcome.value === 'open' : outcome.kind === 'skipped';
      if (!mayHaveTurn) this.#asked.delete(outcome.index);
    }
    return ok;
  }

  /** Gives back the turns at the guardians with a higher index. */
  async #leave(after: number): Promise<void> {
    const indexes = [...this.#asked].filter((index) => index > after);
    if (this.#asking === undefined || indexes.length === 0) return;
    const { federation, request } = this.#asking;
    const body = { ...request, turn: request.turn && { ...request.turn, isLeaving: true } };
    for (const index of indexes) this.#asked.delete(index);
    // Also after an abort, because she may try again at once with another key.
    const context = { ...this.#context, signal: undefined };
    const guardians = guardiansOf(federation, indexes);
    await collect(context, guardians, (guardian, options) => guardian.checkInvite(body, options), LEAVING);
  }
}

/** Fewer refusals, and those for other reasons, are left to staging, after which the owner can still finish the enrolment. */
function requireUsable(
  { config }: JoinedFederation,
  answers: readonly { readonly value: string | RefusedError }[],
): void {
  const withCode = (code: string) =>
    answers.flatMap(({ value }) => (value instanceof RefusedError && value.code === code ? [value] : []));
  const usedUp = withCode('INVITE_USED_UP');
  for (const refusals of [usedUp, [...withCode('INVITE_HELD'), ...usedUp]])
    if (refusals[0] !== undefined && refusals.length >= config.size.rejectionsToClose) throw refusals[0];
}
