import type { CasesResponse } from '@wardkeep/operator';
import { encodeBodyWhole } from '@wardkeep/protocol/internal';
import * as fc from 'fast-check';
import { audit } from '../invariants/audit.js';
import { informedGuardians } from '../invariants/cases.js';
import type { Life } from '../life.js';
import { claimedItems, type RealClaim } from '../people.js';
import type { Guardian } from '../world/guardian.js';
import { command } from './command.js';
import { decide, hasSigned, onlineGuardiansFrom } from './decision.js';

const WARNING = /Someone (is trying|has claimed)|Your guardians (have approved|believe)/;

/** A guardian's last warning to the owner, if it cannot be about another claim. */
function findWarning(life: Life, claim: RealClaim, guardian: Guardian) {
  const { owner, openedAt } = claim;
  const addresses = owner.items.flatMap(({ policies }) => policies.map(({ mail }) => mail));
  const others = owner.claims.filter((each) => each !== claim && (each.closedAt ?? Infinity) > openedAt);
  const kinds = { recovery: /recover/, inheritance: /inheritance|died/ };
  if (others.some(({ kind }) => kind === claim.kind)) return undefined;
  return life.federation.site.network.mail.findLast(
    ({ from, to, at, subject }) =>
      from === guardian.name &&
      addresses.includes(to) &&
      at >= openedAt &&
      WARNING.test(subject) &&
      kinds[claim.kind].test(subject),
  );
}

/** After a pause or a rejection, every other guardian who has not rejected the claim is asked to look into it. */
export async function checkObjectionTask(
  life: Life,
  claim: RealClaim,
  objector: Guardian,
  task: 'objection' | 'rejection',
): Promise<void> {
  life.noteClosedClaims();
  if (claim.mayBeClosed || claim.vetoes.length + claim.releases.length > 0) return;
  for (const guardian of informedGuardians(life, claim)) {
    if (guardian === objector || hasSigned(claim.rejections, guardian)) continue;
    const { cases }: CasesResponse = await guardian.operate('GET', '/cases?status=todo&limit=100');
    const tasks = cases.find(({ claimId }) => claimId === claim.claimId)?.progress?.tasks ?? [];
    if (!tasks.some(({ kind }) => kind === task))
      life.fail('tasks', `the inbox of ${guardian.name} does not show the ${task} of ${claim.name}`);
  }
}

/** The owner, or whoever reads her mail, pauses a claim without a key: by the link in a warning, or by calling a guardian. */
export const pause = command({
  name: 'pause',
  weight: 6,
  args: fc.record({ by: fc.constantFrom<string>('link', 'call'), first: fc.nat(4) }),
  targets: (life, { by, first }) =>
    life.liveClaims.filter(
      (claim) =>
        life.isQuiet &&
        claimedItems(claim).some((item) => claim.releases.every((each) => each.item !== item)) &&
        (by === 'call' || findWarning(life, claim, onlineGuardiansFrom(life, first)[0]!) !== undefined),
    ),
  async run(life, claim, { by, first }) {
    const guardian = onlineGuardiansFrom(life, first)[0]!;
    const paused = { guardian: guardian.name, epoch: life.federation.current.epoch, at: Date.now() };
    if (by === 'link') await followLink(life, claim, guardian);
    else if ((await decide(life, { guardian, claim }, 'pause', {})) === null) return;
    claim.pauses.push(paused);
    await life.settle();
    await audit(life);
    await checkObjectionTask(life, claim, guardian, 'objection');
  },
});

async function followLink(life: Life, claim: RealClaim, guardian: Guardian): Promise<void> {
  const { subject, text } = findWarning(life, claim, guardian)!;
  const token = /#\/pause\/(\S+)/.exec(text)?.[1];
  if (token === undefined) return life.fail('notice', `"${subject}" from ${guardian.name} has no link that pauses`);
  const response = await guardian.serve('public', {
    method: 'POST',
    path: '/v1/pause',
    body: encodeBodyWhole({ token }),
  });
  if (response?.status !== 200)
    life.fail('liveness', `the link from ${guardian.name} fails with ${response?.body.code}`);
}
