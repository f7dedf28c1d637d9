import { joinClaim, openClaim, readState, sendEvidence } from '@wardkeep/client/internal';
import { signingKeyPairFromSeed } from '@wardkeep/crypto/internal';
import * as fc from 'fast-check';
import { EVIDENCE } from '../invariants/cases.js';
import type { Life } from '../life.js';
import {
  EXECUTORS,
  hasWill,
  identityOf,
  enrolledNameOf,
  IMPOSTOR,
  marriedIdentityOf,
  NAMESAKE,
  type Owner,
  type RealClaim,
  STRANGER,
  THIEF,
} from '../people.js';
import { collectApprovals, VOTERS, type Voters } from './approve.js';
import { command } from './command.js';
import { decide, onlineGuardiansFrom } from './decision.js';

/** Bounds the cost of an audit, which probes every open claim. */
const MAX_OPEN_CLAIMS = 4;

export const claimable = (life: Life): Owner[] =>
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

/** Somebody with her name and true papers claims. He has a tie only to what he has enrolled himself. */
export const claimAsNamesake = command({
  name: 'claim-as-namesake',
  weight: 6,
  args: VOTERS,
  targets: (life) => claimable(life).filter(hasBackupByName),
  run: (life, owner, voters) => open(life, owner, { kind: 'recovery', claimant: NAMESAKE, tiedTo: NAMESAKE }, voters),
});

/** Her namesake has died, and a court has appointed an executor. */
export const claimForDeadNamesake = command({
  name: 'claim-for-dead-namesake',
  weight: 6,
  args: VOTERS,
  targets: claimAsNamesake.targets,
  run: (life, owner, voters) =>
    open(life, owner, { kind: 'inheritance', claimant: 'Notary', isAppointed: true, tiedTo: NAMESAKE }, voters),
});

const hasBackupByName = ({ items }: Owner): boolean =>
  items.some(({ versions }) => versions.some(({ isByName }) => isByName));

/** An impostor has nothing but papers. Of all that ties somebody to her, her phone gives a thief only the number. */
function tieOf({ name }: Owner, { claimant, tiedTo = name }: Claimants, { ground = 'kit' }: Voters): RealClaim['tie'] {
  return claimant === IMPOSTOR ? null : { to: tiedTo, ground: claimant === THIEF ? 'contact' : ground };
}

type Claimants = Pick<RealClaim, 'kind' | 'claimant'> &
  Partial<Pick<RealClaim, 'joined' | 'isAppointed' | 'nameProofs' | 'originals'>> & {
    readonly continues?: RealClaim;
    /** Whom the claim is really about. By default the owner. */
    readonly tiedTo?: string | undefined;
  };

interface Heirs {
  readonly claimant: string;
  /** Whether they bring what her items ask for: the other executor, or a court's appointment. */
  readonly isPrepared?: boolean;
  readonly voters: Voters;
}

const HEIRS: fc.Arbitrary<Heirs> = fc.record({
  claimant: fc.constantFrom<string>('Eva', 'Eva', 'Eva', 'Eva', 'Eva', ...EXECUTORS, STRANGER, STRANGER, THIEF),
  isPrepared: fc.constantFrom(true, true, true, false),
  voters: VOTERS,
});

export function heirsOf({ items }: Owner, claimant: string, isPrepared: boolean): Claimants {
  const isJoint = isPrepared && items.some(({ policies }) => policies.some(({ will }) => will?.together === 2));
  return {
    kind: 'inheritance',
    claimant,
    joined: isJoint ? EXECUTORS.filter((name) => name !== claimant).slice(0, 1) : [],
    isAppointed: isPrepared && (claimant === STRANGER || items.some(({ form }) => form === 'unplanned')),
  };
}

/** Somebody who knows the words for heirs claims, named or not, whether the owner has died or not. */
export const claimAsHeir = command({
  name: 'claim-as-heir',
  weight: 14,
  args: HEIRS,
  targets: (life) => claimable(life).filter((owner) => owner.items.some(hasWill)),
  run: (life, owner, { claimant, isPrepared = false, voters }) =>
    open(life, owner, heirsOf(owner, claimant, isPrepared), voters),
});

/** An heir has lost the device with the claim, and continues on another. */
export const continueClaim = command({
  name: 'continue-claim',
  weight: 4,
  args: VOTERS,
  targets: (life) => life.liveClaims.filter(({ kind, continues }) => kind === 'inheritance' && continues === null),
  run(life, continues, voters) {
    const { owner, kind, claimant, joined, isAppointed, tie } = continues;
    return open(life, owner, { kind, claimant, joined, isAppointed, continues, tiedTo: tie?.to }, voters);
  },
});

export async function open(
  life: Life,
  owner: Owner,
  who: Claimants,
  voters: Voters,
  contact = `claimant.${owner.name.toLowerCase()}.${owner.claims.length + 1}@example.org`,
): Promise<void> {
  const device = life.newDevice();
  const isHeir = who.kind === 'inheritance';
  const evidence = [{ mediaType: 'application/pdf', kind: 'death', bytes: EVIDENCE }] as const;
  const otherNames = owner.isMarried === true ? [marriedIdentityOf(owner.name)] : [];
  const input = {
    identity: enrolledNameOf(owner),
    contact,
    ...(isHeir && {
      heir: { identity: identityOf(who.claimant), otherNames, continues: who.continues?.claimId },
      evidence,
    }),
  };
  const openedAt = Date.now();
  const { claimId } = await life.onDevice(device, (context) => openClaim(context, input));
  const { keys, federationId } = (await readState(device.context)).claims.at(-1)!;
  const name = `${owner.name}'s claim ${owner.claims.length + 1} by ${who.claimant}`;
  const claim: RealClaim = {
    ...{ joined: [], isAppointed: false, continues: null, voidedAt: null, mayHaveBeenReady: false },
    ...{ address: contact, dueDays: new Set(), expiredFor: new Set() },
    ...{ ...who, openedAt, approvals: [], matches: [], rejections: [], holds: [], vetoes: [] },
    ...{ name, owner, claimId, device, isWithdrawn: false, mayBeClosed: false, closedAt: null, auditsLeft: 1 },
    ...{
      tie: tieOf(owner, who, voters),
      backupMatches: [],
      bounces: [],
      pauses: [],
      otherPeople: [],
      willMatches: [],
      takenWills: [],
      releases: [],
      session: { key: signingKeyPairFromSeed(keys!.signingSeed.reveal()), federationId },
    },
  };
  owner.claims.push(claim);
  life.noteClosedClaims();
  await life.settle();
  if (isHeir) {
    const wasResharing = life.reshare !== null;
    // Tolerance: during a reshare the admission or the upload may not get through. The device shows that, and both are repeated.
    if (!(await admitAndUpload(life, claim, voters)) && wasResharing) {
      await life.finishReshare();
      await admitAndUpload(life, claim, voters);
    }
  }
  for (const heir of claim.joined) {
    await life.onDevice(life.newDevice(), (context) =>
      joinClaim(context, { claim: claimId, identity: identityOf(heir) }),
    );
    await life.settle();
  }
  await collectApprovals(life, claim, voters);
}

/** @returns whether q guardians have the evidence */
async function admitAndUpload(life: Life, claim: RealClaim, { first }: Voters): Promise<boolean> {
  await decide(life, { guardian: onlineGuardiansFrom(life, first)[0]!, claim }, 'admission');
  await life.settle();
  const { documents } = await life.onDevice(claim.device, (device) => sendEvidence(device));
  return documents[0]!.heldBy.length >= life.federation.size.q;
}
