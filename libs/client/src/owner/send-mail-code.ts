/** Has a guardian mail a confirmation code to the owner. */
import type { Rng } from '@wardkeep/crypto/internal';
import {
  EMPTY_PLAN,
  findOwnerMail,
  parseEnvelopeOf,
  type BackupId,
  type Body,
  type FederationId,
  type MailCodeResult,
} from '@wardkeep/protocol/internal';
import { acrossEpochs } from '../core/across-epochs.js';
import {
  type ClientContext,
  InputError,
  ClientError,
  collect,
  type JoinedFederation,
  changeState,
  readState,
} from '../core/index.js';
import { beginOperation } from '../core/spare-time.js';
import { sendCheckUp } from './health/request.js';
import type { DeviceOwnerKey } from './owner-key.js';
import { openOwnBackup } from './owner-statement.js';
import { readPlan } from './read-policy.js';

const MAX_MAIL_ADDRESSES = 16;
/** A guardian gives its mail server 45 seconds. Asking the next guardian earlier would mail the code twice. */
const TIMEOUT_PER_URL_MS = 50_000;

/** Result of {@link sendMailCode}. */
export interface MailCodeSent {
  readonly address: string;
  /** Index of the guardian that sent the code; null if none could. */
  readonly guardian: number | null;
  /** The result from each guardian asked; null for one that did not respond. */
  readonly results: ReadonlyMap<number, MailCodeResult | null>;
}

/** Six digits. The code only shows the owner that mail arrives, so guessing it gains nothing. */
function makeCode(rng: Rng): string {
  const number = rng.bytes(4).reduce((sum, byte) => sum * 256 + byte, 0);
  return String(number % 1_000_000).padStart(6, '0');
}

/** Guardians are tried one by one, each with a long timeout, so one that hangs must come last. */
async function promptFirst(context: ClientContext, federation: JoinedFederation, owner: DeviceOwnerKey) {
  const { outcomes } = await collect(
    { ...context, onProgress: undefined },
    federation.guardians,
    (guardian, options) => sendCheckUp(context, federation, owner, guardian, options),
    { step: 'check-up', need: 1, hearsOthers: true, retries: 0 },
  );
  const slow = outcomes.filter(({ kind }) => kind === 'skipped').map(({ index }) => index);
  return federation.guardians.toSorted((a, b) => Number(slow.includes(a.index)) - Number(slow.includes(b.index)));
}

async function requestMailCode(
  context: ClientContext,
  federation: JoinedFederation,
  owner: DeviceOwnerKey,
  mailCode: Body<'check-up-request'>['mailCode'],
): Promise<Omit<MailCodeSent, 'address'>> {
  const results = new Map<number, MailCodeResult | null>();
  const guardians = await promptFirst(context, federation, owner);
  for (const guardian of guardians) {
    context.signal?.throwIfAborted();
    const timeoutMs = TIMEOUT_PER_URL_MS * guardian.urls.length;
    const options = { signal: context.signal, timeoutMs };
    const result = await sendCheckUp(context, federation, owner, guardian, options, { mailCode }).then(
      ({ response }) => response.mailCode ?? 'off',
      (error: unknown) => {
        if (error instanceof ClientError) return null;
        throw error;
      },
    );
    results.set(guardian.index, result);
    if (result === 'sent') return { guardian: guardian.index, results };
  }
  return { guardian: null, results };
}

/**
 * Has a guardian mail a code to the owner's warning address. Guardians are tried in turn until one sends it. The
 * code is stored on the device for {@link confirmMail}. Until she confirms it, another call sends the same code, so that
 * a mail that arrives late still works.
 *
 * @example
 * ```ts
 * const { address, guardian } = await sendMailCode(context, backupId);
 * console.log(guardian === null ? 'no guardian can send mail' : `code sent to ${address}`);
 * ```
 * @param federationId - optional if the device has joined only one
 * @throws InputError NOT_JOINED, NOT_ENROLLED; INPUT_INVALID if the owner gave no address
 */
export async function sendMailCode(
  context: ClientContext,
  backupId: BackupId,
  federationId?: FederationId,
): Promise<MailCodeSent> {
  context = await beginOperation(context);
  const { federation, owner, stored } = await openOwnBackup(context, backupId, federationId);
  const address = findOwnerMail((await readPlan(stored, owner)) ?? EMPTY_PLAN);
  if (address === null) throw new InputError('INPUT_INVALID', 'the owner has no mail address for this backup');
  const earlier = (await readState(context)).mails.find((mail) => mail.address === address)?.code ?? null;
  const code = earlier ?? makeCode(context.rng);
  // Stored first, because a phone may close the page while she looks for the mail.
  await saveCode(context, address, code);
  const mailCode = { policyId: parseEnvelopeOf(stored.policy, 'policy').id, code };
  const sent = await acrossEpochs(
    context,
    federation,
    (current) => requestMailCode(context, current, owner, mailCode),
    ({ guardian }) => guardian === null,
  );
  // A guardian that did not respond may have sent it.
  const mayArrive = [...sent.results.values()].some((result) => result === 'sent' || result === null);
  if (earlier === null && !mayArrive) await saveCode(context, address, null);
  return { address, ...sent };
}

async function saveCode(context: ClientContext, address: string, code: string | null): Promise<void> {
  await changeState(context, (state) => {
    const { mails } = state;
    const confirmedAt = mails.find((mail) => mail.address === address)?.confirmedAt ?? null;
    const others = mails.filter((mail) => mail.address !== address);
    return { ...state, mails: [...others, { address, code, confirmedAt }].slice(-MAX_MAIL_ADDRESSES) };
  });
}
