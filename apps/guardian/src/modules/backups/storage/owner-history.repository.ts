import { Injectable } from '@nestjs/common';
import { joinHistories, ownerHistory, type OwnerHistory } from '@wardkeep/protocol/internal';
import { kysely, precompile, type Reads, type Tx } from '../../../platform/database/index.js';
import { SettingsRepository } from '../../../platform/settings/settings.repository.js';

const MAX_NAMESAKES = 64;
const VALUE = { value: 'text' } as const;
const selectKeyChanges = precompile((lookupTags: readonly Uint8Array[]) =>
  kysely
    .selectFrom('backups as b')
    .innerJoin('settings as s', (join) =>
      join.on((eb) => eb('s.key', '=', eb(eb.val('key-changes/'), '||', eb.ref('b.backup_id')).$castTo<string>())),
    )
    .select('s.value')
    .distinct()
    .where('b.lookup_tag', 'in', lookupTags),
);

/** One setting for each list, so that key changes can be read without the others, which anyone can cause. */
const KINDS = [
  ['keyChanges', 'key-changes'],
  ['lastSigns', 'last-signs'],
  ['renamed', 'renamed-items'],
] as const;

const parse = (values: readonly (string | null)[]): OwnerHistory =>
  ownerHistory.parse(Object.fromEntries(KINDS.map(([list], at) => [list, JSON.parse(values[at] ?? '[]')])));

/** Stores the owner's history that other guardians reported with a backup's record. */
@Injectable()
export class OwnerHistoryRepository {
  constructor(private readonly settings: SettingsRepository) {}

  /** By backup id. Most backups have none. */
  async findEach(reader: Reads, backupIds: readonly string[]): Promise<ReadonlyMap<string, OwnerHistory>> {
    const names = backupIds.flatMap((id) => KINDS.map(([, kind]) => `${kind}/${id}` as const));
    const values = await this.settings.findEach(names, reader);
    return new Map(
      backupIds.flatMap((id, at) => {
        const own = values.slice(at * KINDS.length, (at + 1) * KINDS.length);
        return own.every((value) => value === null) ? [] : [[id, parse(own)]];
      }),
    );
  }

  /** The owner keys that reported take-overs link under some identities. */
  async listLinkedKeys(reader: Reads, lookupTags: readonly Uint8Array[]): Promise<string[]> {
    const rows = await reader.all(selectKeyChanges(lookupTags), VALUE);
    return rows.flatMap(({ value }) => parse([value]).keyChanges).flatMap(({ from, to }) => [from, to]);
  }

  /** The backups whose history lists this one as renamed. */
  async listFormerNamesakes(reader: Reads, backupId: string): Promise<string[]> {
    const value = await this.settings.find(`former-namesakes/${backupId}`, reader);
    return ownerHistory.shape.renamed.parse(JSON.parse(value ?? '[]'));
  }

  async add(tx: Tx, backupId: string, reported: OwnerHistory): Promise<void> {
    const known = await this.findEach(tx, [backupId]);
    const joined = joinHistories([...known.values(), reported]);
    for (const [list, kind] of KINDS)
      if (joined[list].length > 0) await this.settings.save(tx, `${kind}/${backupId}`, JSON.stringify(joined[list]));
    for (const id of reported.renamed) {
      const namesakes = new Set([...(await this.listFormerNamesakes(tx, id)), backupId]);
      await this.settings.save(tx, `former-namesakes/${id}`, JSON.stringify([...namesakes].slice(0, MAX_NAMESAKES)));
    }
  }
}
