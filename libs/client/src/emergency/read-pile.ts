/** Reads any number of files, and sorts the share files among them into sets that combine (docs/protocol/opening.md). */
import { discardBytes, equalBytes } from '@wardkeep/crypto/internal';
import { isProtocolError, SHARE_FILE_SUFFIX } from '@wardkeep/protocol/internal';
import { InputError } from '../core/index.js';
import type { LookupIds } from './lookup-ids.js';
import { type AnyShare, readShare, type ShareToRead } from './read-share.js';
import type { ShareKeys } from './unlock-share.js';

/** What one of the given files is, or why it was left out. */
export type ShareFileReport =
  | { readonly name: string; readonly error: Error }
  | {
      readonly name: string;
      readonly error: null;
      /** When it was made, in milliseconds since 1970. */
      readonly createdAt: number;
      /** The names of its guardian and federation. */
      readonly guardian: string;
      readonly federation: string;
      readonly epoch: number;
      /** Number of guardians whose files of this epoch are needed. */
      readonly needed: number;
      /** True if a rescue sheet opened it, and it has that sheet's fingerprint. */
      readonly matchesSheet: boolean;
    };

type PlacedFile = Pick<AnyShare, 'name' | 'place'>;

export function groupBy<Item>(items: readonly Item[], keyOf: (item: Item) => string | number): [Item, ...Item[]][] {
  const groups = new Map<string | number, [Item, ...Item[]]>();
  for (const item of items) {
    const group = groups.get(keyOf(item));
    if (group === undefined) groups.set(keyOf(item), [item]);
    else group.push(item);
  }
  return [...groups.values()];
}

const isEarly = (share: PlacedFile): boolean => !('membership' in share);

/** Number of further guardians whose files a set needs. Several files of one guardian count once. */
export function lackingIn(set: readonly PlacedFile[]): number {
  const needed = Math.min(...set.map(({ place }) => place.recoverThreshold));
  return Math.max(0, needed - new Set(set.map(({ place }) => place.index)).size);
}

/** The files of each format, federation and epoch. The set that lacks the fewest comes first, then the latest epoch. */
export function setsOf<File extends PlacedFile>(files: readonly File[]): [File, ...File[]][] {
  const sets = groupBy(files, (file) => [isEarly(file), file.place.federationId, file.place.epoch].join());
  return sets.sort((a, b) => lackingIn(a) - lackingIn(b) || b[0].place.epoch - a[0].place.epoch);
}

/** The files read so far. */
export class Pile {
  readonly shares: AnyShare[] = [];
  readonly reports: ShareFileReport[] = [];

  constructor(
    private readonly keys: ShareKeys,
    private readonly lookups: LookupIds,
  ) {}

  /** Reads a file. Whatever is wrong with it, a failing disk included, is reported and does not stop the others. */
  async add(given: ShareToRead): Promise<ShareFileReport> {
    const { name } = given;
    const report = await readShare(given, this.keys, this.lookups).then(
      (share) => {
        this.#keep(share);
        const { federation, epoch, recoverThreshold: needed } = share.place;
        const { createdAt, guardian, matchesSheet } = share;
        return { name, error: null, createdAt, guardian, federation, epoch, needed, matchesSheet };
      },
      (error: unknown) => {
        if (!(error instanceof Error)) throw error;
        return { name, error };
      },
    );
    this.reports.push(report);
    return report;
  }

  /** Equal payloads share their memory, because dozens of files may each hold the same 16 MiB. */
  #keep(share: AnyShare): void {
    for (const [id, version] of 'membership' in share ? share.versions : []) {
      const { payload } = version;
      const known = this.shares.flatMap(({ versions }) => versions.get(id)?.payload ?? []);
      const same = payload && known.find((other) => equalBytes(other, payload));
      if (payload === null || !same) continue;
      version.payload = same;
      discardBytes(payload);
    }
    this.shares.push(share);
  }

  /** Requires files from t guardians of some federation and epoch, or throws the likeliest reason why there are none. */
  requireCompleteSet(): void {
    const [best] = setsOf(this.shares);
    if (best !== undefined && lackingIn(best) === 0) return;
    const failed = this.reports.filter((report) => report.error !== null);
    const cause = failed.find((report) => !isStray(report));
    if (cause !== undefined) throw cause.error;
    if (best === undefined) throw failed[0]?.error ?? new InputError('SHARES_TOO_FEW', 'no share file was given');
    throw tooFew(best, this.shares);
  }
}

const isStray = ({ name, error }: ShareFileReport): boolean =>
  isProtocolError(error) && error.code === 'SHARE_FILE_UNKNOWN' && !name.endsWith(SHARE_FILE_SUFFIX);

const namesOf = (shares: readonly PlacedFile[]): string => shares.map(({ name }) => name).join(', ');

/** Says how far the best set is from complete, and names the files that do not add to it. */
function tooFew(best: readonly [PlacedFile, ...PlacedFile[]], all: readonly PlacedFile[]): InputError {
  const [{ name, place }] = best;
  const guardians = groupBy(best, (file) => file.place.index);
  const counts = `${String(place.recoverThreshold)} guardians' share files are needed, got ${String(guardians.length)}`;
  const foreign = all.filter((file) => file.place.federationId !== place.federationId);
  const reasons = [
    [
      'SHARES_OF_FEDERATIONS',
      all.every(isEarly) ? [] : all.filter(isEarly),
      'exports of the early format do not combine with share files',
    ],
    ['SHARES_OF_FEDERATIONS', foreign, `not from the same federation as ${name}`],
    ['SHARES_OF_EPOCHS', all.filter((file) => !best.includes(file)), `not from the same epoch as ${name}`],
    ['SHARES_ALIKE', guardians.flatMap((own) => own.slice(1)), 'from the same guardian as another file'],
  ] as const;
  for (const [code, files, why] of reasons)
    if (files.length > 0) return new InputError(code, `${namesOf(files)}: ${why}; ${counts}`);
  return new InputError('SHARES_TOO_FEW', counts);
}
