/** Asks guardians for signed statements by digest. A digest proves its text, so no guardian is trusted. */
import { encodeBase64url, sha256, utf8 } from '@wardkeep/crypto/internal';
import { acrossEpochs } from '../core/across-epochs.js';
import type { GuardianCall } from '../core/collect.js';
import {
  collect,
  hasEpochMismatch,
  type ClientContext,
  type GuardianApi,
  type JoinedFederation,
  type OkOutcome,
  type Outcome,
} from '../core/index.js';
import type { ProgressStep } from '../core/progress.js';
import { sendCheckUp } from '../owner/health/request.js';
import type { DeviceOwnerKey } from '../owner/owner-key.js';

/** The statements to look for. */
export interface Search {
  readonly digests: readonly string[];
  /** Number of guardians that must return a statement. */
  readonly need: number;
  /** Set if the caller can do without the statements, so that they are not worth a long wait. */
  readonly isOptional?: boolean;
}

/** The result of a {@link Search}. */
export interface Returned {
  /** By digest. */
  readonly texts: ReadonlyMap<string, string>;
  readonly outcomes: readonly Outcome<unknown>[];
}

export const digestOf = (text: string): string => encodeBase64url(sha256(utf8(text)));

/** All strings in a JSON value. */
export function textsIn(value: unknown): string[] {
  if (typeof value === 'string') return [value];
  return typeof value === 'object' && value !== null ? Object.values(value).flatMap(textsIn) : [];
}

/** Searches the guardians' memberships, announcements and wind-down declarations. Needs no stored federation. */
export const findFederationStatements = (
  context: ClientContext,
  guardians: readonly GuardianApi[],
  search: Search,
): Promise<Returned> =>
  find(context, guardians, search, 'find-federation', (guardian, options) => guardian.federation(options));

/** Searches the manifests, epoch parts and policies of one owner key. It is not a sign of life. */
export const findBackupStatements = (
  context: ClientContext,
  known: JoinedFederation,
  owner: DeviceOwnerKey,
  search: Search,
): Promise<Returned> =>
  acrossEpochs(
    context,
    known,
    (federation) =>
      find(context, federation.guardians, search, 'check-up', async (guardian, options) => {
        const { response } = await sendCheckUp(context, federation, owner, guardian, options);
        return response.statements;
      }),
    ({ outcomes }) => hasEpochMismatch(outcomes),
  );

async function find(
  context: ClientContext,
  guardians: readonly GuardianApi[],
  { digests, need, isOptional = false }: Search,
  step: ProgressStep,
  call: GuardianCall<unknown>,
): Promise<Returned> {
  const foundIn = (ok: readonly OkOutcome<ReadonlyMap<string, string>>[]) =>
    digests.flatMap((digest) => {
      // The text of the last guardian that is needed.
      const text = ok.flatMap(({ value }) => value.get(digest) ?? [])[need - 1];
      return text === undefined ? [] : [[digest, text] as const];
    });
  const lacksAny = (ok: Parameters<typeof foundIn>[0]): boolean => foundIn(ok).length < digests.length;
  const { ok, outcomes } = await collect(
    context,
    digests.length === 0 ? [] : guardians,
    async (...request) => new Map(textsIn(await call(...request)).map((text) => [digestOf(text), text])),
    { step, isEnough: (found) => !lacksAny(found) || (isOptional && found.length >= need), hearsOthers: lacksAny },
  );
  return { texts: new Map(foundIn(ok)), outcomes };
}
