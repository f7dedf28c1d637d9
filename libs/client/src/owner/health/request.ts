/** Signs and sends check-up requests. */
import {
  requestNonce,
  signStatement,
  type PoliciesRequest,
  verifyGuardianStatement,
  MAX_MISSING_BACKUPS,
  type BackupId,
  type Body,
} from '@wardkeep/protocol/internal';
import { sendDated } from '../../core/ask-time.js';
import {
  collect,
  type ClientContext,
  type GuardianApi,
  type JoinedFederation,
  type RequestOptions,
} from '../../core/index.js';
import type { DeviceOwnerKey } from '../owner-key.js';
import { memoryFor } from './remembered.js';
import { ItemReports } from './same-items.js';

/** What a check-up request may carry: signed, a push endpoint or mail code; beside it, further questions. */
interface CheckUpExtras extends Pick<Body<'check-up-request'>, 'push' | 'mailCode'> {
  readonly missing?: BackupId[];
  readonly policiesOf?: PoliciesRequest;
  readonly pendingOf?: BackupId;
  readonly withNames?: true;
  /** Asks about one backup without its claims, or about the claims alone. Guardians may report more. */
  readonly only?: BackupId | 'claims';
}

/** Signs a check-up request for one guardian, so that it cannot be replayed, and sends it. */
export function sendCheckUp(
  context: ClientContext,
  federation: JoinedFederation,
  owner: DeviceOwnerKey,
  guardian: GuardianApi,
  options: RequestOptions,
  { missing, policiesOf, pendingOf, withNames, only, ...signed }: CheckUpExtras = {},
) {
  const { config } = federation;
  return sendDated(context, federation, { index: guardian.index, mayUseOwnTime: true }, async (issuedAt) => {
    const nonce = requestNonce(policiesOf?.kem, context.rng);
    const { text: request } = signStatement<'check-up-request'>(
      {
        type: 'check-up-request',
        version: 1,
        federationId: config.federationId,
        epoch: config.epoch,
        signer: { role: 'owner', key: owner.stored.key },
        issuedAt,
        guardianIndex: guardian.index,
        nonce,
        ...signed,
      },
      owner.key,
    );
    const memory = await memoryFor(context, owner, guardian.index, only);
    const response = await guardian.checkUp(
      {
        request,
        withSuite2: true,
        ...(missing && { missing }),
        ...(policiesOf && { policiesOf }),
        ...(pendingOf && { pendingOf }),
        ...(withNames && { withNames }),
        ...(only && { only }),
      },
      { ...options, memory },
    );
    return { response, nonce };
  });
}

/** Sends a check-up request and verifies the health statement. The caller decides what a wrong nonce (`isFresh`) means. */
export async function requestHealth(...request: Parameters<typeof sendCheckUp>) {
  const [, { config, membership }, , guardian] = request;
  const { response, nonce } = await sendCheckUp(...request);
  const expected = { index: guardian.index, configId: config.id };
  const { body } = verifyGuardianStatement(response.health, 'health', membership, expected);
  return { response, body, isFresh: body.nonce === nonce };
}

/** Asks every guardian about one key, with {@link requestHealth}. */
export function collectHealth(
  context: ClientContext,
  federation: JoinedFederation,
  owner: DeviceOwnerKey,
  patience: Partial<Pick<ClientContext['patience'], 'retries' | 'timeoutMs'>> = {},
) {
  const reports = new ItemReports(federation.config.size);
  return collect(
    context,
    federation.guardians,
    async (guardian, options) => {
      const found = await requestHealth(context, federation, owner, guardian, options);
      reports.add(guardian.index, { health: found.body, response: found.response });
      return found;
    },
    { ...reports.waiting, ...patience },
  );
}

/**
 * As {@link requestHealth}, and asks again about the expected backups that the response omits. From the key alone, a guardian
 * finds a take-over only if it has that key's commit.
 */
export async function requestHealthOf(
  expected: readonly BackupId[],
  ...[context, federation, owner, guardian, options, extras]: Parameters<typeof sendCheckUp>
): ReturnType<typeof requestHealth> {
  const request = [context, federation, owner, guardian, options] as const;
  const first = await requestHealth(...request, extras);
  const listed = [...first.body.backups, ...first.response.takeOvers];
  const missing = expected.filter((id) => listed.every(({ backupId }) => backupId !== id)).slice(-MAX_MISSING_BACKUPS);
  return missing.length === 0 ? first : requestHealth(...request, { ...extras, missing });
}
