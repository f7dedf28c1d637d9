/** Finds a federation from the URL of one of its nodes, or from a link, without joining it. */
import { cryptoReady, decodeBase64url, inSteps } from '@wardkeep/crypto/internal';
import {
  encodeInvite,
  fingerprintOf,
  INVITE_LIMITS,
  parseNodeAddress,
  type Membership,
  type MembershipRecord,
  type UrlAnnouncement,
  verifyMembershipInSteps,
} from '@wardkeep/protocol/internal';
import {
  withProgress,
  federationOf,
  GuardianApi,
  InvalidAnswerError,
  learnAnnouncements,
  type ClientContext,
} from '../core/index.js';
import { discover } from './join.js';

/** Result of {@link findFederation}. */
interface FoundFederation {
  /** Internally consistent, but unauthenticated until the fingerprint is compared. */
  readonly membership: Membership;
  /** Announced URLs by guardian index. */
  readonly urls: ReadonlyMap<number, readonly string[]>;
  /** Contact text by guardian index. */
  readonly contacts: ReadonlyMap<number, string>;
  /** Twelve words that the user can compare with any guardian of the genuine federation. */
  readonly fingerprint: readonly string[];
  /** An invite without an enrolment token. Use it only after comparing the fingerprint. */
  readonly invite: string;
}

/**
 * Asks a node for its federation, for a user who has lost the invite but knows a guardian's address. The result is
 * unauthenticated: the operator of the URL can present any federation. Before using the invite, the user must compare
 * the fingerprint with a guardian or with their own papers. `findFingerprint` also accepts the words of earlier
 * configs.
 *
 * @example
 * ```ts
 * const found = await findFederation(context, 'guardian.example');
 * if (findFingerprint(found.membership, wordsFromGuardian) !== null) await join(context, found.invite);
 * ```
 * @param url - the node's address, as typed or pasted
 * @throws ProtocolError ADDRESS_INVALID, ADDRESS_INSECURE
 * @throws UnreachableError, RefusedError or InvalidAnswerError if the node gives no valid response
 */
export async function findFederation(context: ClientContext, url: string): Promise<FoundFederation> {
  const address = parseNodeAddress(url);
  await cryptoReady();
  return withProgress(context, 'find-federation', async () => {
    const node = new GuardianApi(0, [address], context.transport);
    const { membership: record, announcements } = await node.federation({ signal: context.signal });
    const membership = await readMembership(record);
    const known = new Map<string, UrlAnnouncement>();
    await inSteps(() => learnAnnouncements(known, announcements, membership));
    return describeFound(context, membership, known, [address]);
  });
}

/**
 * As {@link findFederation}, for the federation that a link names. Anyone can make such a link, so nothing is joined, and
 * the user must compare the fingerprint.
 *
 * @param code - an invite, whose enrolment token is ignored
 * @throws as `join`
 */
export async function findLinkedFederation(context: ClientContext, code: string): Promise<FoundFederation> {
  await cryptoReady();
  const { membership, announcements, invite } = await discover(context, code);
  return describeFound(context, membership, announcements, invite.guardianUrls);
}

function describeFound(
  context: ClientContext,
  membership: Membership,
  known: Map<string, UrlAnnouncement>,
  asked: readonly string[],
): FoundFederation {
  const { current: config } = membership;
  const announced = [...known.values()].flatMap(({ body }) => body.urls.slice(0, 1));
  const invite = encodeInvite({
    federationId: decodeBase64url(config.federationId),
    epoch: config.epoch,
    configHash: decodeBase64url(config.id),
    guardianUrls: [...new Set([...asked, ...announced])].slice(0, INVITE_LIMITS.guardianUrls),
  });
  const { urls, contacts } = federationOf(context, membership, known);
  return { membership, urls, contacts, fingerprint: fingerprintOf(config.id), invite };
}

async function readMembership(record: MembershipRecord): Promise<Membership> {
  try {
    return await verifyMembershipInSteps(record);
  } catch (cause) {
    throw new InvalidAnswerError(0, 'CONFIG_INVALID', 'its membership fails verification', { cause });
  }
}
