import type { CaseView } from '@wardkeep/operator';

type Identity = NonNullable<CaseView['identity']>;

/** The claimant or an executor who joined, with the letter that `case show` prints. */
interface Participant {
  readonly letter: string;
  /** Id of the claim or join statement. */
  readonly personId: string;
  /** Null for the claimant, whose words are those of the case. */
  readonly words: readonly string[] | null;
  readonly identity: Identity | null;
}

/** The claimant is always `a`. */
export function participantsOf({ claimId, heirs }: CaseView): Participant[] {
  if (heirs === null) return [];
  const claimant = { personId: claimId, words: null, identity: heirs.claimant };
  const joined = heirs.joins.map(({ joinId, words, identity }) => ({ personId: joinId, words, identity }));
  return [claimant, ...joined].map((each, at) => ({ ...each, letter: String.fromCharCode(97 + at) }));
}

/** An executor whom an owner named, with the number that `case show` prints. */
interface NamedExecutor {
  readonly number: number;
  readonly identity: Identity | null;
  /** One for each backup that names the person. */
  readonly digests: ReadonlySet<string>;
}

/** Lists the executors of all backups in a case, merging those with the same name. */
export function executorsOf({ backups }: Pick<CaseView, 'backups'>): NamedExecutor[] {
  const found = new Map<string, { readonly identity: Identity | null; readonly digests: Set<string> }>();
  for (const { digest, identity } of backups.flatMap(({ heirs }) => heirs?.named ?? [])) {
    const key = identity?.display ?? digest;
    const entry = found.get(key) ?? { identity, digests: new Set<string>() };
    found.set(key, entry);
    entry.digests.add(digest);
  }
  return [...found.values()].map((each, at) => ({ ...each, number: at + 1 }));
}
