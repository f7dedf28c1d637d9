import { Injectable } from '@nestjs/common';
import { type Reads, type RowOf, selectRows, type Shape } from '../../platform/database/index.js';

const NUMBERED = { seq: 'integer', id: 'text', shared: 'integer' } as const satisfies Shape;
const LOGGED = { log_index: 'integer', id: 'text', shared: 'integer' } as const satisfies Shape;

/** Reads statement ids for anti-entropy. Pages include unshared statements, so that the work per page is bounded. */
@Injectable()
export class SharedIdRepository {
  page(reader: Reads, afterSeq: number, limit: number): Promise<RowOf<typeof NUMBERED>[]> {
    return reader.all(selectRows('statements', NUMBERED).where('seq', '>', afterSeq).orderBy('seq').limit(limit));
  }

  pageLogged(reader: Reads, from: number, before: number, limit: number): Promise<RowOf<typeof LOGGED>[]> {
    const query = selectRows('statements', LOGGED).where('log_index', '>=', from).where('log_index', '<', before);
    return reader.all(query.orderBy('log_index').limit(limit), LOGGED);
  }
}
