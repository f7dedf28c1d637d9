/** What the guardians of a trial or of the playground do with a claim. They act through their consoles, as operators could. */
import { knownWaitEnd, type BackupMatchRequest, type CaseSummary, type CaseView } from '@wardkeep/operator';
import { backupIdField } from '@wardkeep/protocol/internal';
import { codeOf } from '../input/file-error.js';
import { until } from './dev-federation.js';
import type { DevNode } from './dev-node.js';
import type { TrialWarning } from './unbundled/api.js';

/** Guardians begin a wait at slightly different times, so a skip goes this far beyond its end. */
export const MARGIN_MS = 10 * 60_000;

export async function liveCases({ console }: DevNode): Promise<readonly CaseSummary[]> {
  const query = { status: 'live', limit: 100 } as const;
  const cases: CaseSummary[] = [];
  for (;;) {
    const last = cases.at(-1);
    const next = last && { before: last.openedAt, beforeId: last.claimId };
    const page = (await console.send('cases', { query: { ...query, ...next } })).cases;
    cases.push(...page);
    if (page.length < query.limit) return cases;
  }
}

/** The cases on which a guardian's decision can still have an effect. */
export const openCases = async (node: DevNode): Promise<readonly CaseSummary[]> =>
  (await liveCases(node)).filter(({ status }) => status !== 'vetoed' && status !== 'released');

export function findCase({ console }: DevNode, claimId: string): Promise<CaseView | null> {
  return console.send('case', { params: { claimId } }).catch((error: unknown) => {
    if (codeOf(error) === 'CLAIM_NOT_FOUND') return null;
    throw error;
  });
}

export function untilCase(node: DevNode, claimId: string, isReady: (found: CaseView) => boolean): Promise<CaseView> {
  return until(`${node.plan.name} to catch up with the claim`, async () => {
    const found = await findCase(node, claimId);
    return found !== null && isReady(found) ? found : null;
  });
}

/** Whether enough guardians have approved, and this one has looked for the backups. */
export const isSearched = (found: CaseView): boolean => found.approvedAt !== null && found.identityStatus !== 'pending';

/** These guardians believe whatever the claimant has typed. */
function asTyped(identity: CaseView['identity']) {
  if (identity === null) throw new Error('the guardians cannot read a name in this claim');
  return { surname: identity.surname, givenNames: identity.givenNames, dateOfBirth: identity.dateOfBirth };
}

/** The record of a meeting with the claimant. */
export const meetingOf = ({ heirs, identity }: CaseView) => ({
  identity: asTyped(heirs === null ? identity : heirs.claimant),
  method: 'in-person' as const,
  documents: ['passport' as const],
});

/** The grounds of a guardian who knows her as the member who enrolled each backup that is locked by her name. */
export function memberGrounds({ backups }: CaseView): BackupMatchRequest['grounds'] {
  const ids = new Set(backups.flatMap(({ backupId, byName }) => (byName === undefined ? [] : backupId)));
  return [...ids].map((id) => ({ kind: 'member', backupId: backupIdField.parse(id) }));
}

/** Sends the prepared warnings, as the guardian would from her own phone. */
export async function tellOwners({ console, plan }: DevNode): Promise<TrialWarning[]> {
  const sent: TrialWarning[] = [];
  for (const { id, messages } of (await console.send('ownerCalls')).calls) {
    sent.push(...messages.map(({ number, text }) => ({ from: plan.name, to: number, text })));
    await console.send('finishOwnerCall', { params: { id } });
  }
  return sent;
}

/**
 * Does nothing if this guardian has voted.
 *
 * @param now - an heirs' claim is approved for a death on this day
 * @param matchOf - the match that comes with the approval of a recovery
 */
export async function approve(
  node: DevNode,
  claimId: string,
  now: number,
  matchOf?: (found: CaseView) => BackupMatchRequest | undefined,
): Promise<void> {
  const found = await untilCase(node, claimId, (each) => each.heirs !== null || each.identityStatus !== 'pending');
  if (found.ownDecision !== null) return;
  const death = found.heirs && {
    names: found.heirs.names.map((each) => asTyped(each.identity)),
    date: new Date(now).toISOString().slice(0, 10),
    check: 'register' as const,
    independent: true as const,
  };
  await node.console.send('vote', {
    params: { claimId },
    body: { decision: 'approve', ...meetingOf(found), ...(death ? { death } : { match: matchOf?.(found) }) },
  });
}

const countPersons = (backups: readonly { readonly persons: readonly unknown[] }[]): number =>
  backups.flatMap(({ persons }) => persons).length;

/** Confirms that the claimants are the people whom the deceased has named. If she named nobody, the claimant will do. */
export async function matchHeirs(node: DevNode, { claimId, heirs, backups }: CaseView): Promise<void> {
  if (heirs === null) return;
  const matched = backups.flatMap(({ backupId, heirs: terms }) => {
    if (terms === null || terms.namesNobody === true) return [];
    const named = terms.named.length > 0 ? terms.named : [{ sameAs: claimId, digest: null }];
    const persons = named.flatMap(({ sameAs, digest }) =>
      sameAs === null ? [] : { personId: sameAs, executorDigest: digest },
    );
    return persons.length === 0 ? [] : [[backupId, { backupId, persons }] as const];
  });
  const wanted = [...new Map(matched).values()];
  const own = heirs.matches.find(({ name, counts }) => counts && name === node.plan.name);
  // An heir may have joined since.
  if (countPersons(wanted) <= countPersons(own?.backups ?? [])) return;
  const seen = (['death', 'identity'] as const).map((kind) => ({ kind, digest: null }));
  await node.console.send('match', { params: { claimId }, body: { seen, backups: wanted } });
}

/** @returns when the last running wait ends; null if no claim is waiting */
export async function findEndOfWaits(nodes: readonly DevNode[], now: number): Promise<number | null> {
  const cases = (await Promise.all(nodes.map(liveCases))).flat();
  const end = Math.max(...cases.map((each) => knownWaitEnd(each) ?? 0));
  return end > now ? end : null;
}
