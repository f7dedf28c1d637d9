/** Signs and sends check-up requests. */
import { encodeBase64url } from '@wardkeep/crypto/internal';
import {
  signStatement,
  verifyGuardianStatement,
  type Body,
  type SealedConfig,
  suiteOf,
} from '@wardkeep/protocol/internal';
import type { ClientContext, GuardianApi, JoinedFederation, RequestOptions } from '../../internal/index.js';
import type { DeviceOwnerKey } from '../owner-key.js';

const NONCE_BYTES = 32;

/** Signs a check-up request for one guardian, so it cannot be replayed. `more` is a push endpoint or mail code. */
export function signCheckUp(
  context: ClientContext,
  config: SealedConfig,
  owner: DeviceOwnerKey,
  guardianIndex: number,
  more: Pick<Body<'check-up-request'>, 'push' | 'mailCode'> = {},
): { readonly request: string; readonly nonce: string } {
  const nonce = encodeBase64url(context.rng.bytes(NONCE_BYTES));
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
  more: Pick<Body<'check-up-request'>, 'push'> = {},
) {
  const { request, nonce } = signCheckUp(context, config, owner, guardian.index, more);
  const withSuite2 = suiteOf(config) === 'wardkeep-2';
  const response = await guardian.checkUp({ request, ...(withSuite2 && { withSuite2 }) }, options);
  const expected = { index: guardian.index, configId: config.id };
  const { body } = verifyGuardianStatement(response.health, 'health', membership, expected);
  return { response, body, isFresh: body.nonce === nonce };
}
