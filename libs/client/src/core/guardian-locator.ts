/** Finds guardians whose address changed while the device was offline. */
import type { Rng } from '@wardkeep/crypto/internal';
import {
  type FederationResponse,
  type FederationId,
  hasGuardian,
  type Membership,
  type MembershipRecord,
  type UrlAnnouncement,
} from '@wardkeep/protocol/internal';
import { learnAnnouncements, guardianUrlsOf } from './announcements.js';
import { collect, type GuardianCall } from './collect.js';
import type { ClientContext } from './context.js';
import { GuardianApi, type GuardianLocator } from './guardian-api.js';
import { verifiedMembership, verifiedMembershipInSteps } from './merge-memberships.js';
import type { FederationState } from './state/device-state.js';
import { changeState, readState } from './state/store.js';
import type { GuardianTransport } from './transport.js';

/** Timeout of a lookup, in milliseconds. Short, because the original request waits for it. */
const SEARCH_MS = 5000;

/**
 * Tracks the addresses of one federation's guardians during one operation. A lookup asks all guardians, and runs only
 * once unless none responds. Announcements are self-signed, so a Byzantine guardian can withhold an address but cannot
 * forge one.
 */
export class PeerLocator implements GuardianLocator {
  readonly #federationId: FederationId;
  readonly #membership: Membership;
  readonly #known: Map<string, UrlAnnouncement>;
  readonly #rng: Rng;
  readonly #waiting = new Set<() => void>();
  #guardians: readonly GuardianApi[] = [];
  #search: Promise<void> | null = null;
  #isUnsaved = false;
  #isOutdated = false;

  /** @param known - verified announcements by signing key; updated in place */
  constructor(membership: Membership, known: Map<string, UrlAnnouncement>, rng: Rng) {
    this.#federationId = membership.federationId;
    this.#membership = membership;
    this.#known = known;
    this.#rng = rng;
  }

  get size(): Membership['size'] {
    return this.#membership.size;
  }

  get isOutdated(): boolean {
    return this.#isOutdated;
  }

  callsTo(indexes: readonly number[], transportTo: (index: number) => GuardianTransport): readonly GuardianApi[] {
    const urlsByIndex = guardianUrlsOf(this.#membership, this.#known);
    const calls = indexes.map(
      (index) => new GuardianApi(index, urlsByIndex.get(index) ?? [], transportTo(index), this, this.#signerOf(index)),
    );
    this.#guardians = [...this.#guardians, ...calls];
    return calls;
  }

  /** Former guardians are asked only for the membership. */
  #signerOf(index: number) {
    if (!hasGuardian(this.#membership.current, index)) return null;
    return { key: this.#membership.getMember(index).signingKey, rng: this.#rng };
  }

  async findNewer(context: ClientContext, guardian: GuardianApi): Promise<boolean> {
    const { urls } = guardian;
    this.#search ??= this.#askAll(context);
    const search = this.#search;
    let look: () => void = () => undefined;
    const found = new Promise<void>((resolve) => {
      look = () => {
        if (guardian.urls !== urls) resolve();
      };
    });
    this.#waiting.add(look);
    await Promise.race([search, found]).finally(() => this.#waiting.delete(look));
    return guardian.urls !== urls;
  }

  async save(context: Pick<ClientContext, 'store'>): Promise<void> {
    if (!this.#isUnsaved) return;
    this.#isUnsaved = false;
    const isThis = ({ federationId }: FederationState): boolean => federationId === this.#federationId;
    if (!(await readState(context)).federations.some(isThis)) return;
    await changeState(context, (state) => ({
      ...state,
      federations: state.federations.map((entry) => (isThis(entry) ? this.#addedTo(entry) : entry)),
    }));
  }

  /** Merges with the stored entry, which a concurrent operation may have updated. */
  #addedTo(entry: FederationState): FederationState {
    const membership = verifiedMembership(entry.membership, entry.federationId);
    const known = new Map<string, UrlAnnouncement>();
    learnAnnouncements(known, [...entry.announcements, ...[...this.#known.values()].map(textOf)], membership);
    return { ...entry, announcements: [...known.values()].map(textOf) };
  }

  async #askAll(context: ClientContext): Promise<void> {
    // These clients have no locator; otherwise a failed request would wait for its own lookup.
    const plain = this.#guardians.map(({ index, urls, transport }) => new GuardianApi(index, urls, transport));
    const quiet = { ...context, onProgress: undefined };
    const timeoutMs = Math.min(SEARCH_MS, context.patience.timeoutMs);
    const ask: GuardianCall<FederationResponse> = async (node, options) => {
      const response = await node.federation(options);
      if (await this.#isLonger(response.membership)) this.#isOutdated = true;
      return response;
    };
    const { ok } = await collect(quiet, plain, ask, {
      step: 'find-federation',
      retries: 0,
      timeoutMs,
      onOutcome: (outcome) => {
        if (outcome.kind === 'ok') this.#learn(outcome.value.announcements);
      },
    });
    // If no guardian responded, allow another lookup.
    if (ok.length === 0) this.#search = null;
  }

  /** @throws ProtocolError for a longer chain that does not verify, which discards that guardian's response */
  async #isLonger(record: MembershipRecord): Promise<boolean> {
    const { length } = this.#membership.chain;
    return (
      record.successors.length >= length &&
      (await verifiedMembershipInSteps(record, this.#federationId)).chain.length > length
    );
  }

  #learn(announcements: readonly string[]): void {
    if (learnAnnouncements(this.#known, announcements, this.#membership)) this.#isUnsaved = true;
    const urlsByIndex = guardianUrlsOf(this.#membership, this.#known);
    for (const guardian of this.#guardians) guardian.moveTo(urlsByIndex.get(guardian.index) ?? []);
    for (const look of this.#waiting) look();
  }
}

const textOf = ({ text }: UrlAnnouncement): string => text;
