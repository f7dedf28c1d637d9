/** Signs and sends check-up requests. */
import {
  requestNonce,
  signStatement,
  type KemOffer,
  type PoliciesRequest,
  verifyGuardianStatement,
  MAX_MISSING_BACKUPS,
  type BackupId,
  type Body,
  type SealedConfig,
  suiteOf,
} from '@wardkeep/protocol/internal';
import {
  RefusedError,
  type ClientContext,
  type GuardianApi,
  type JoinedFederation,
  type RequestOptions,
} from '../../internal/index.js';
import type { DeviceOwnerKey } from '../owner-key.js';

/** Signs a check-up request for one guardian, so it cannot be replayed. `more` is a push endpoint or mail code. */
export function signCheckUp(
  context: ClientContext,
  config: SealedConfig,
  owner: DeviceOwnerKey,
  guardianIndex: number,
  more: Pick<Body<'check-up-request'>, 'push' | 'mailCode'> = {},
  kem?: KemOffer,
): { readonly request: string; readonly nonce: string } {
  const nonce = requestNonce(kem, context.rng);
  const { text } = signStatement<'check-up-request'>(
    {
      type: 'check-up-request',
      version: 1,
      federationId: config.federationId,
      epoch: config.epoch,
      signer: { role: 'owner', key: owner.stored.key },
      issuedAt: context.clock.now(),
      guardianIndex,
      nonce,
      ...more,
    },
    owner.key,
  );
  return { request: text, nonce };
}

/** Sends a check-up request and verifies the health statement. The caller decides what a wrong nonce (`isFresh`) means. */
export async function requestHealth(
  context: ClientContext,
  { config, membership }: JoinedFederation,
  owner: DeviceOwnerKey,
  guardian: GuardianApi,
  options: RequestOptions,
  {
    missing,
    policiesOf,
    ...more
  }: Pick<Body<'check-up-request'>, 'push'> & {
    readonly missing?: BackupId[];
    readonly policiesOf?: PoliciesRequest;
  } = {},
) {
  const { request, nonce } = signCheckUp(context, config, owner, guardian.index, more, policiesOf?.kem);
  const withSuite2 = suiteOf(config) === 'wardkeep-2';
  const response = await guardian.checkUp(
    { request, ...(withSuite2 && { withSuite2 }), ...(missing && { missing }), ...(policiesOf && { policiesOf }) },
    options,
  );
  const expected = { index: guardian.index, configId: config.id };
  const { body } = verifyGuardianStatement(response.health, 'health', membership, expected);
  return { response, body, isFresh: body.nonce === nonce };
}

/**
 * As {@link requestHealth}, and asks again about the expected backups that the response omits. From the key alone, a guardian
 * finds a take-over only if it has that key's commit.
 */
export async function requestHealthOf(
  expected: readonly BackupId[],
  ...request: [ClientContext, JoinedFederation, DeviceOwnerKey, GuardianApi, RequestOptions]
): ReturnType<typeof requestHealth> {
  const first = await requestHealth(...request);
  const listed = [...first.body.backups, ...first.response.takeOvers];
  const missing = expected.filter((id) => listed.every(({ backupId }) => backupId !== id)).slice(-MAX_MISSING_BACKUPS);
  if (missing.length === 0) return first;
  return requestHealth(...request, { missing }).catch((error: unknown) => {
    // Guardians before 0.12 reject the member.
    if (error instanceof RefusedError) return first;
    throw error;
  });
}
