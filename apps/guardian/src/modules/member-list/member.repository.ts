import { Injectable } from '@nestjs/common';
import { countRows, kysely, type Reads, type Row, selectRows, type Tx } from '../../platform/database/index.js';

export type MemberRow = Row<'members'>;

/** The people whom this guardian has invited by name. They are not replicated. */
@Injectable()
export class MemberRepository {
  /** In the order of addition. */
  list(reader: Reads): Promise<MemberRow[]> {
    return reader.all(selectRows('members').orderBy('position').orderBy('member_id'));
  }

  find(reader: Reads, memberId: string): Promise<MemberRow | null> {
    return reader.first(selectRows('members').where('member_id', '=', memberId));
  }

  listByName(reader: Reads, nameTag: Uint8Array): Promise<MemberRow[]> {
    return reader.all(selectRows('members').where('name_tag', '=', nameTag).orderBy('position'));
  }

  count(reader: Reads): Promise<number> {
    return reader.scalar(countRows('members'));
  }

  /** 0 for an empty list. */
  lastPosition(reader: Reads): Promise<number> {
    const members = kysely.selectFrom('members');
    return reader.scalar(members.select((eb) => eb.fn.coalesce(eb.fn.max('position'), eb.lit(0)).as('n')));
  }

  async insert(tx: Tx, row: MemberRow): Promise<void> {
    await tx.run(kysely.insertInto('members').values(row));
  }

  async update(tx: Tx, memberId: string, columns: Pick<MemberRow, 'name_tag' | 'sealed' | 'epoch'>): Promise<void> {
    await tx.run(kysely.updateTable('members').set(columns).where('member_id', '=', memberId));
  }

  async drop(tx: Tx, memberId: string): Promise<void> {
    await tx.run(kysely.deleteFrom('members').where('member_id', '=', memberId));
  }

  /** Members who are encrypted under the storage key of an earlier epoch. */
  listSealedBefore(reader: Reads, epoch: number, limit: number): Promise<MemberRow[]> {
    return reader.all(selectRows('members').where('epoch', '<', epoch).limit(limit));
  }

  async dropOfEpoch(tx: Tx, epoch: number): Promise<void> {
    await tx.run(kysely.deleteFrom('members').where('epoch', '=', epoch));
  }
}
