/** Joins a federation and enrols a backup in one call. */
import type { BackupSecret, IdentityInput } from '@wardkeep/protocol/internal';
import { federationOf, type ClientContext } from '../core/index.js';
import { oneSavingAtATime } from '../core/one-at-a-time.js';
import { beginOperation } from '../core/spare-time.js';
import { type EnrolRequest, sealAndEnrol } from './enrol.js';
import { requireSoundBackup } from './enrolment/require-sound.js';
import { FIRST_NUMBERS } from './enrolment/seal-version.js';
import type { EnrolmentResult } from './enrolment/stage-and-commit.js';
import { inviteCodeOf, type FedimintMeta } from '../federation/fedimint-invite.js';
import { confirmAndStore, discover } from '../federation/join.js';

/**
 * Joins a federation and enrols a secret with it. This is the only call that a wallet needs for a first backup. The
 * freshness check overlaps with encryption; nothing is stored or sent until q guardians have confirmed the config.
 *
 * @example
 * ```ts
 * const secret = { label: 'wallet', kind: 'bip39', bytes: SecretBytes.from(utf8(mnemonic)) };
 * const owner = { surname: 'Eriksson', givenNames: 'Anna Maria', dateOfBirth: '1974-08-12' };
 * const { backupId } = await joinAndEnrol(context, invite, secret, owner, 'the boat we called Margit');
 * ```
 * @param invite - an invite code, or Fedimint meta that contains one
 * @param identity - the owner's identity, as written in their identity document
 * @param memorable - the memorable information as typed; null for a will; undefined with the option `lock: 'name'`
 * @throws as `join` and `enrol`; after a successful join, `resumeEnrolment` continues an interrupted enrolment
 */
export function joinAndEnrol(
  context: ClientContext,
  invite: string | FedimintMeta,
  secret: BackupSecret,
  identity: IdentityInput,
  memorable: string | null | undefined,
  options: Partial<Omit<EnrolRequest, 'federationId' | 'identity' | 'memorable'>> = {},
): Promise<EnrolmentResult> {
  return oneSavingAtATime(context, ['joinAndEnrol', invite, secret, identity, memorable, options], async () => {
    context = await beginOperation(context);
    await requireSoundBackup({ identity, secrets: options.secrets ?? [secret] });
    const discovered = await discover(context, inviteCodeOf(invite));
    const { federationId, membership, announcements } = discovered;
    const request = { secrets: [secret], ...options, federationId, identity, memorable };
    const federation = federationOf(context, membership, announcements);
    return sealAndEnrol(context, federation, request, FIRST_NUMBERS, confirmAndStore(context, discovered));
  });
}
