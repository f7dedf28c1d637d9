import type { CASE_FILTERS, CaseBackup, CaseSummary, CaseView } from '@wardkeep/operator';
import { findClaimCode } from '@wardkeep/protocol/internal';
import { CliError } from '../command/cli-error.js';
import type { CommandOutcome } from '../command/define-command.js';
import type { NodeConsole } from '../node/node-console.js';
import { matchesWords } from '../terminal/confirm.js';
import { caseLines } from './case.view.js';

export const CLAIM_ARGUMENT = "claim id, id prefix, verification words as one argument, or the claimant's code or link";

const CLAIM_ID = /^[A-Za-z0-9_-]{43}$/;
const MIN_PREFIX_LENGTH = 6;

/**
 * Resolves user input to a claim id. A full id is not checked against the node.
 *
 * @param named - an id, an id prefix, the verification words, or the claimant's code or link
 * @throws CliError USAGE if nothing matches, AMBIGUOUS if several do
 */
export async function findCase(node: NodeConsole, named: string): Promise<string> {
  if (CLAIM_ID.test(named)) return named;
  const shown = findClaimCode(named);
  if (shown !== null) return shown;
  const cases = await listCases(node, 'all');
  const matches = cases.filter(
    (each) => matchesWords(each.words, named) || (named.length >= MIN_PREFIX_LENGTH && each.claimId.startsWith(named)),
  );
  const [one, ...others] = matches;
  if (one === undefined)
    throw new CliError('USAGE', 'no case with this id or these verification words: see wardkeep case list');
  if (others.length > 0) throw new CliError('AMBIGUOUS', 'several case ids have that prefix: use the full id');
  return one.claimId;
}

/** The case with the items of all its pages. */
export async function getCase(node: NodeConsole, claimId: string): Promise<CaseView> {
  const { pages = 1, ...first } = await node.send('case', { params: { claimId } });
  if (pages === 1) return first;
  const all = [first];
  for (let page = 2; page <= pages; page++) all.push(await node.send('case', { params: { claimId }, query: { page } }));
  const backups = new Map(all.flatMap((each) => each.backups).map((each) => [each.manifestId, each]));
  const wills = new Map(all.flatMap((each) => each.wills ?? []).map((each) => [each.backupId, each]));
  const oldestFirst = [...backups.values()].sort((a, b) => (a.committedAt ?? 0) - (b.committedAt ?? 0));
  return { ...first, backups: oldestFirst, ...(wills.size > 0 && { wills: [...wills.values()] }) };
}

/**
 * Selects the newest version of a backup, unless a version is named.
 *
 * @param named - backup or manifest id; optional if there is only one backup
 * @throws CliError USAGE, AMBIGUOUS
 */
export function chooseBackup<
  B extends Pick<CaseBackup, 'backupId' | 'backupVersion'> & { readonly manifestId?: string },
>({ backups }: { readonly backups: readonly B[] }, named: string | undefined): B {
  const matches =
    named === undefined ? backups : backups.filter((each) => [each.backupId, each.manifestId].includes(named));
  const [newest] = [...matches].sort((a, b) => b.backupVersion - a.backupVersion);
  if (newest === undefined) throw new CliError('USAGE', 'this node has no such backup under the claimed identity');
  if (matches.some(({ backupId }) => backupId !== newest.backupId)) {
    throw new CliError('AMBIGUOUS', 'the identity has several backups: select one with --backup');
  }
  return newest;
}

/** The node's maximum. */
const PAGE_SIZE = 100;

/** Fetches every page, newest first. */
export async function listCases(node: NodeConsole, status: (typeof CASE_FILTERS)[number]): Promise<CaseSummary[]> {
  const all: CaseSummary[] = [];
  for (let after = {}; ;) {
    const { cases } = await node.send('cases', { query: { status, limit: PAGE_SIZE, ...after } });
    all.push(...cases);
    const last = cases.at(-1);
    if (last === undefined || cases.length < PAGE_SIZE) return all;
    after = { before: last.openedAt, beforeId: last.claimId };
  }
}

/** The output of a command that has acted on a case. */
export function caseOutcome(view: CaseView): CommandOutcome {
  return { json: { case: view }, text: caseLines(view) };
}
