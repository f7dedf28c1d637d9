import { Injectable } from '@nestjs/common';
import type { Compilable } from 'kysely';
import { Database, insertIfAbsent, kysely, precompile, selectRows } from '../../platform/database/index.js';
import type { Changes, Row } from '../../platform/database/index.js';

/** Replication progress: the next index to pull from the peer's log, and the next of this node's log to push. */
type PeerCursors = Pick<Row<'peers'>, 'pulled' | 'pushed'>;

type CursorName = keyof PeerCursors;

const CURSORS = { pulled: 'integer', pushed: 'integer' } as const;

const selectCursors = precompile((index: number) => selectRows('peers', CURSORS).where('guardian_index', '=', index));
const updateCursor = (name: CursorName) =>
  precompile((index: number, from: number, to: number) =>
    kysely.updateTable('peers').set(name, to).where(name, '=', from).where('guardian_index', '=', index),
  );
const UPDATE_CURSOR = { pulled: updateCursor('pulled'), pushed: updateCursor('pushed') };

/** State of other guardians' nodes, by index. A peer without a row is replicated from the beginning. */
@Injectable()
export class PeerRepository {
  constructor(private readonly db: Database) {}

  list(): Promise<Row<'peers'>[]> {
    return this.db.all(selectRows('peers').orderBy('guardian_index'));
  }

  async cursors(index: number): Promise<PeerCursors> {
    return (await this.db.first(selectCursors(index))) ?? { pulled: 0, pushed: 0 };
  }

  /** Moves a cursor, unless another process has moved it meanwhile; that process's progress is equally valid. */
  async moveCursor(index: number, name: CursorName, from: number, to: number): Promise<void> {
    if (from === to) return;
    await this.#update(index, UPDATE_CURSOR[name](index, from, to));
  }

  /** Stores what a request revealed about a peer. */
  async save(index: number, seen: Changes<'peers'>): Promise<void> {
    await this.#update(index, kysely.updateTable('peers').set(seen).where('guardian_index', '=', index));
  }

  async #update(index: number, update: Compilable): Promise<void> {
    await this.db.write(async (tx) => {
      if ((await tx.run(update)) > 0) return;
      if ((await tx.run(insertIfAbsent('peers', { guardian_index: index }))) > 0) await tx.run(update);
    });
  }
}
