import { openClaim, readState, sendEvidence } from '@wardkeep/client/internal';
import { signingKeyPairFromSeed } from '@wardkeep/crypto/internal';
import fc from 'fast-check';
import { EVIDENCE } from '../invariants/cases.js';
import type { Life } from '../life.js';
import type { Kind } from '../oracle/history.js';
import { EXECUTORS, hasWill, identityOf, IMPOSTOR, type Owner, type RealClaim, STRANGER, THIEF } from '../people.js';
import { collectApprovals, VOTERS, type Voters } from './approve.js';
import { command } from './command.js';
import { decide, onlineGuardiansFrom } from './decision.js';

/** Bounds the cost of an audit, which probes every open claim. */
const MAX_OPEN_CLAIMS = 4;

const claimable = (life: Life): Owner[] =>
  life.openClaims.length >= MAX_OPEN_CLAIMS
    ? []
    : life.recentOwners.filter((owner) => life.openClaims.filter((claim) => claim.owner === owner).length < 2);

/** A living owner claims on a new device. */
export const claimAsOwner = command({
  name: 'claim-as-owner',
  weight: 12,
  args: VOTERS,
  targets: (life) => claimable(life).filter(({ diedAt }) => diedAt === null),
  run: (life, owner, voters) => open(life, owner, { kind: 'recovery', claimant: owner.name }, voters),
});

export const claimAsImpostor = command({
  name: 'claim-as-impostor',
  weight: 4,
  args: VOTERS,
  targets: claimable,
  run: (life, owner, voters) => open(life, owner, { kind: 'recovery', claimant: IMPOSTOR }, voters),
});

/** Somebody who knows the phrase for heirs claims, named or not. Unless `isFraud` is set, the owner has really died. */
export const claimAsHeir = command({
  name: 'claim-as-heir',
  weight: 22,
  args: fc.record({
    claimant: fc.constantFrom<string>('Eva', 'Eva', 'Eva', 'Eva', ...EXECUTORS, ...EXECUTORS, STRANGER, THIEF),
    isFraud: fc.constantFrom(false, true),
    voters: VOTERS,
  }),
  targets: (life, { isFraud }) =>
    claimable(life).filter((owner) => owner.items.some(hasWill) && isFraud === (owner.diedAt === null)),
  run: (life, owner, { claimant, voters }) => open(life, owner, { kind: 'inheritance', claimant }, voters),
});

export async function open(
  life: Life,
  owner: Owner,
  who: { kind: Kind; claimant: string },
  voters: Voters,
  contact = '',
): Promise<void> {
  const device = life.newDevice();
  const isHeir = who.kind === 'inheritance';
  const evidence = [{ mediaType: 'application/pdf', kind: 'death', bytes: EVIDENCE }] as const;
  const input = {
    identity: identityOf(owner.name),
    contact,
    ...(isHeir && { heir: { identity: identityOf(who.claimant) }, evidence }),
  };
  const openedAt = Date.now();
  const { claimId } = await life.onDevice(device, (context) => openClaim(context, input));
  const { signingSeed, federationId } = (await readState(device.context)).claims.at(-1)!;
  const name = `${owner.name}'s claim ${owner.claims.length + 1} by ${who.claimant}`;
  const claim: RealClaim = {
    ...{ ...who, openedAt, approvals: [], matches: [], rejections: [], holds: [], vetoes: [], overrides: [] },
    ...{ name, owner, claimId, device, isWithdrawn: false, mayBeClosed: false, closedAt: null, auditsLeft: 1 },
    ...{ bounces: [], releases: [], session: { key: signingKeyPairFromSeed(signingSeed.reveal()), federationId } },
  };
  owner.claims.push(claim);
  await life.settle();
  if (isHeir) {
    const wasResharing = life.reshare !== null;
    // Tolerance: during a reshare the admission or the upload may not get through. The device shows that, and both are repeated.
    if (!(await admitAndUpload(life, claim, voters)) && wasResharing) {
      await life.finishReshare();
      await admitAndUpload(life, claim, voters);
    }
  }
  await collectApprovals(life, claim, voters);
}

/** @returns whether q guardians have the evidence */
async function admitAndUpload(life: Life, claim: RealClaim, { first }: Voters): Promise<boolean> {
  await decide(life, { guardian: onlineGuardiansFrom(life, first)[0]!, claim }, 'admission');
  await life.settle();
  const { documents } = await life.onDevice(claim.device, (device) => sendEvidence(device));
  return documents[0]!.heldBy.length >= life.federation.history.q;
}
