// What the commands have in common in which an operator decides on a case.
import type { CaseView } from '@wardkeep/operator';
import { parseEnvelope } from '@wardkeep/protocol/internal';
import type { Life } from '../life.js';
import type { Decision } from '../oracle/history.js';
import { lastLowering } from '../oracle/quorums.js';
import { shortestLife } from '../oracle/release.js';
import {
  enrolledNameOf,
  identityOf,
  IMPOSTOR,
  marriedIdentityOf,
  NAMESAKE,
  newestOf,
  type RealClaim,
} from '../people.js';
import { type Guardian, OperatorError } from '../world/guardian.js';

/** Tolerance: a node signs nothing while it is frozen, has left, or is catching up with the new epoch (docs/protocol/reshare.md). */
const DURING_RESHARE = ['FEDERATION_FROZEN', 'FEDERATION_MOVED', 'NOT_ACTING'];

const ADDITIONS = ['match', 'will-match', 'backup-match', 'name-confirmation'];

/** The papers that a claimant shows. An impostor's are good enough. */
export const papersOf = ({ claimant, owner }: RealClaim) => ({
  identity: [IMPOSTOR, NAMESAKE, owner.name].includes(claimant) ? enrolledNameOf(owner) : identityOf(claimant),
  ...(claimant === owner.name &&
    owner.isMarried === true && {
      // Her new papers also correct her date of birth.
      identity: { ...marriedIdentityOf(owner.name), dateOfBirth: '1950-06-15' },
      formerBirthDate: { dateOfBirth: enrolledNameOf(owner).dateOfBirth, proof: 'civil-record' },
      formerName: { identity: enrolledNameOf(owner), proof: 'marriage-certificate' },
    }),
  method: 'in-person',
  documents: ['passport'],
});

/**
 * Has an operator act on an open case. Any error that is not excused violates liveness.
 * @returns what the node signed, or null if it refused
 */
export async function decide(
  life: Life,
  { guardian, claim, excused = [] }: { guardian: Guardian; claim: RealClaim; excused?: readonly string[] },
  route: string,
  body?: object,
): Promise<Decision | null> {
  const at = Date.now();
  try {
    const { timeline }: CaseView = await guardian.operate('POST', `/cases/${claim.claimId}/${route}`, body);
    const own = timeline.findLast(({ type, origin }) => type === route && origin === 'console');
    const epoch = own === undefined ? life.federation.current.epoch : parseEnvelope(own.statement).body.epoch;
    const decision = { guardian: guardian.name, epoch, at };
    // After q has fallen, a guardian who adds to her approval signs that again too.
    const recent = claim.approvals.filter(
      (each) => each.epoch >= lastLowering(life.federation.history, 'latest').epoch,
    );
    if (ADDITIONS.includes(route) && !hasSigned(recent, guardian)) claim.approvals.push(decision);
    return decision;
  } catch (error) {
    if (!(error instanceof OperatorError)) throw error;
    if (error.code === 'CLAIM_CLOSED' && mayHaveExpiredOn(life, guardian, claim)) return null;
    if (!excused.includes(error.code) && !(life.reshare !== null && DURING_RESHARE.includes(error.code)))
      life.fail('liveness', `${error.message}, although ${claim.name} is open`);
    return null;
  }
}

/** Tolerance: a claim expires early on a node that lacks the backup with the longer wait (docs/protocol/claims.md). */
function mayHaveExpiredOn(life: Life, guardian: Guardian, claim: RealClaim): boolean {
  const mayLackIt = claim.owner.items.map(newestOf).some(({ isLost, damagedOn }) => isLost || damagedOn.has(guardian));
  return mayLackIt && Date.now() >= shortestLife(life.situationOf(claim.owner), claim);
}

/** The guardians that are up, beginning with any of them. */
export function onlineGuardiansFrom(life: Life, first: number): Guardian[] {
  const { up } = life.federation;
  return up.map((_, at) => up[(first + at) % up.length]!);
}

export const hasSigned = (decisions: readonly Decision[], { name }: Guardian): boolean =>
  decisions.some(({ guardian }) => guardian === name);
