// Check-ins and renewals as today's apps make them. The other commands sign without asking, which the nodes must survive too.
import * as client from '@wardkeep/client/internal';
import { isClaimOpen } from '../../support/without-asking.js';
import { informedGuardians } from '../invariants/cases.js';
import type { Life } from '../life.js';
import { claimedItems, hasWill, type RealClaim, type RealItem } from '../people.js';
import { command, NO_ARGS } from './command.js';
import { activeItems, actOf, canRenew, enrolVersion, TERMS } from './owner-key.js';

/** The claims on an item that every guardian knows, and that nobody has stopped. A recovery shows from its first approval. */
const threatsTo = (life: Life, item: RealItem): RealClaim[] =>
  life.openClaims.filter(
    (claim) =>
      claimedItems(claim).includes(item) &&
      claim.vetoes.length === 0 &&
      claim.approvals.length > claim.rejections.length &&
      (claim.kind === 'inheritance' || claim.device !== item.device) &&
      informedGuardians(life, claim).length === life.federation.size.n,
  );

/** Tries an operation, and returns the claims about which the device asks instead. */
const questionsOf = (life: Life, item: RealItem, operation: (device: client.ClientContext) => Promise<unknown>) =>
  life.onDevice(item.device, (device) =>
    operation(device).then(
      () => [],
      (error: unknown) => {
        if (!isClaimOpen(error)) throw error;
        return (error as client.ClaimOpenError).claims;
      },
    ),
  );

function requireAsked(life: Life, threats: readonly RealClaim[], asked: readonly client.OpenClaim[]): void {
  for (const { name, claimId } of threats)
    if (asked.every((each) => each.claimId !== claimId))
      life.fail('safety', `the device signs during ${name} without asking (promise 5)`);
}

/** She says that her own recoveries are hers, and vetoes the rest. */
async function answer(life: Life, item: RealItem, asked: readonly client.OpenClaim[]): Promise<void> {
  for (const { claimId, kind, backupIds } of asked) {
    const claim = item.owner.claims.find((each) => each.claimId === claimId)!;
    if (kind === 'recovery' && claim.claimant === item.owner.name) {
      await client.confirmOwnClaim(item.device.context, claimId);
      continue;
    }
    for (const each of item.owner.items.filter(({ backupId }) => backupIds.includes(backupId!))) {
      const act = actOf(each);
      await life.onDevice(each.device, (device) => client.veto(device, { claimId, backupId: each.backupId! }));
      claim.vetoes.push(act);
    }
  }
  await life.settle();
}

const claimedOwn = (life: Life): RealItem[] =>
  activeItems(life).filter((item) => item.device.holder === 'owner' && threatsTo(life, item).length > 0);

/** During a false claim of her death she checks in, and says who she is. */
export const checkInAlive = command({
  name: 'check-in-alive',
  weight: 3,
  args: NO_ARGS,
  targets: claimedOwn,
  async run(life, item) {
    const threats = threatsTo(life, item).filter(({ kind }) => kind === 'inheritance');
    const checkIn = (device: client.ClientContext) => client.checkIn(device, item.backupId!);
    let act = actOf(item);
    const asked = await questionsOf(life, item, checkIn);
    requireAsked(life, threats, asked);
    if (asked.length > 0) {
      await answer(life, item, asked);
      act = actOf(item);
      if ((await questionsOf(life, item, checkIn)).length > 0) life.fail('liveness', 'she is asked again (promise 8)');
    }
    item.owner.checkIns.push(act);
    await life.settle();
  },
});

/** During a claim she saves a new secret, and answers what her device asks. */
export const renewAlive = command({
  name: 'renew-alive',
  weight: 3,
  args: TERMS,
  targets: (life) => claimedOwn(life).filter((item) => canRenew(life, item)),
  async run(life, item, terms) {
    const threats = threatsTo(life, item);
    let asked: readonly client.OpenClaim[] = [];
    life.onQuestion = (claims) => {
      asked = claims;
      return answer(life, item, claims);
    };
    await enrolVersion(life, item, terms, hasWill(item)).finally(() => (life.onQuestion = null));
    requireAsked(life, threats, asked);
  },
});

/** Her heir taps "Check in" on her phone, and does not say that he is she. The oracle hears of nothing. For scripts. */
export const tapAsWidower = command({
  name: 'tap-as-widower',
  weight: 0,
  args: NO_ARGS,
  targets: (life) => life.items.filter((item) => item.owner.diedAt !== null && threatsTo(life, item).length > 0),
  async run(life, item) {
    const asked = await questionsOf(life, item, (device) => client.checkIn(device, item.backupId!));
    requireAsked(life, threatsTo(life, item), asked);
    await life.settle();
  },
});
