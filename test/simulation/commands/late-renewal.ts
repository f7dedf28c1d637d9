import { finishEnrolments, readState, TooFewGuardiansError } from '@wardkeep/client/internal';
import { parseEnvelopeOf } from '@wardkeep/protocol/internal';
import type { Life } from '../life.js';
import type { Device, RealItem } from '../people.js';
import { sleep } from '../world/virtual-time.js';
import type { Committed } from './owner-key.js';

/** A guardian who lacks a version fetches the others' record about once a minute. */
export const RECORD_PASS_MS = 65_000;

/** Whether a renewal has failed because a guardian has yet to learn of her new key. */
export const lacksTakeOver = (error: unknown): boolean =>
  error instanceof TooFewGuardiansError &&
  error.outcomes.some((each) => each.kind === 'refused' && each.error.code === 'OWNER_KEY_REPLACED');

export async function storedVersion({ context }: Device, id: string | null): Promise<Committed> {
  const { backupId, manifest } = (await readState(context)).backups.find((each) => each.backupId === id)!;
  return { backupId, manifestId: parseEnvelopeOf(manifest, 'manifest').id };
}

/** A guardian who never held the recovered version only delays its renewal, which her app then finishes unasked (promise 8). */
export async function finishRenewal(life: Life, device: Device, item: RealItem): Promise<Committed> {
  await sleep(RECORD_PASS_MS);
  const attempts = await life.onDevice(device, finishEnrolments);
  const status = attempts.find(({ backupId }) => backupId === item.backupId)?.status;
  if (status !== 'finished')
    life.fail('liveness', `a minute after its recovery, the renewal of ${item.name} is ${status}`);
  return storedVersion(device, item.backupId);
}
