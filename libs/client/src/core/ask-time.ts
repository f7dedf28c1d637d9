/** Asks the guardians for the time: before a statement that they store, and after they refuse a query's date. */
import { encodeBase64url, inSteps } from '@wardkeep/crypto/internal';
import { verifyFreshnessProof } from '@wardkeep/protocol/internal';
import { acrossEpochs } from './across-epochs.js';
import { clockCorrection, ClockReadings, federationTime } from './clock-correction.js';
import { collect } from './collect.js';
import type { ClientContext } from './context.js';
import { isClockRefusal } from './device-clock.js';
import type { JoinedFederation } from './federation.js';
import { hasEpochMismatch } from './outcome.js';

async function readClocks(context: ClientContext, { config, guardians, membership }: JoinedFederation) {
  const readings = new ClockReadings(context, config);
  const { outcomes } = await collect(
    { ...context, onProgress: undefined },
    guardians,
    async (guardian, options) => {
      const [nonce, askedAt] = [encodeBase64url(context.rng.bytes(32)), context.clock.now()];
      const { currency } = await guardian.currency({ nonce }, options);
      readings.add(await inSteps(() => verifyFreshnessProof(currency, membership, nonce, guardian.index)), askedAt);
    },
    {
      step: 'check-currency',
      // If t is a minority, the first t may be the ones whose clocks are wrong.
      isEnough: ({ length }) =>
        readings.agreed() === 0 || (readings.agreed() !== null && length >= config.size.approvalThreshold),
    },
  );
  readings.apply();
  return { readings, outcomes };
}

/**
 * The time for a statement that guardians store. They would accept an early date, and a check-in would then count as an
 * old one, so this does not wait for a refusal. If too few agree, the last known correction applies.
 */
export async function askTime(context: ClientContext, federation: JoinedFederation): Promise<number> {
  await acrossEpochs(
    context,
    federation,
    (current) => readClocks(context, current),
    ({ readings, outcomes }) => readings.agreed() === null && hasEpochMismatch(outcomes),
  );
  return federationTime(context, federation);
}

/** Each operation opens the federation anew, so its refused queries share one reading. */
const sharedReadings = new WeakMap<JoinedFederation, ReturnType<typeof readClocks>>();

/**
 * Sends a query to one guardian. If the guardian refuses its date, asks for the time and sends the query once more.
 *
 * @param target - `mayUseOwnTime` lets the guardian's own time serve if too few agree. Set it only if the query names
 *   the guardian, who could otherwise obtain a query dated in the future and show it to the others then
 */
export async function sendDated<T>(
  context: ClientContext,
  federation: JoinedFederation,
  { index, mayUseOwnTime = false }: { readonly index: number; readonly mayUseOwnTime?: boolean },
  send: (issuedAt: number) => Promise<T>,
): Promise<T> {
  const tried = clockCorrection(context, federation);
  try {
    return await send(context.clock.now() - tried);
  } catch (error) {
    if (!isClockRefusal(error)) throw error;
    // Silent guardians must not use up the time of the query that waits for this.
    const patience = { ...context.patience, retries: 0, timeoutMs: context.patience.timeoutMs / 3 };
    const reading = sharedReadings.get(federation) ?? readClocks({ ...context, patience }, federation);
    sharedReadings.set(federation, reading);
    const { readings, outcomes } = await reading;
    const own = outcomes.find((outcome) => outcome.index === index);
    if (own?.kind === 'moved') throw own.error;
    const aheadMs = readings.agreed() ?? (mayUseOwnTime ? readings.aheadOf.get(index) : undefined);
    if (aheadMs === undefined || aheadMs === tried) throw error;
    return send(context.clock.now() - aheadMs);
  }
}
