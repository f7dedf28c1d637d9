// Looks into a guardian's database, and damages it. This is the only file that knows its tables.
import type { Guardian } from './guardian.js';
import { Database } from './product.js';

const COLUMNS = {
  share: { table: 'backup_parts', column: 'sealed' },
  payload: { table: 'payloads', column: 'content' },
} as const;

export type Piece = keyof typeof COLUMNS;
export const PIECES = Object.keys(COLUMNS) as Piece[];

type Row = { readonly id: number; readonly manifest_id: string; readonly bytes: Buffer };

function rowsOf(guardian: Guardian, piece: Piece): Promise<Row[]> {
  const { table, column } = COLUMNS[piece];
  const shape = { id: 'integer', manifest_id: 'text', bytes: 'blob' };
  return guardian.get(Database).query(`SELECT rowid AS id, manifest_id, ${column} AS bytes FROM ${table}`, [], shape);
}

const textOf = (bytes: Uint8Array): string => Buffer.from(bytes).toString('base64');

/** The bytes of every row that a flip has produced, in base64. */
export type Flipped = Set<string>;

/** By manifest id, whether the guardian's copy of a piece is intact. Versions of which it has no copy are absent. */
export async function readPieces(guardian: Guardian, piece: Piece, flipped: Flipped): Promise<Map<string, boolean>> {
  const found = new Map<string, boolean>();
  for (const { manifest_id: id, bytes } of await rowsOf(guardian, piece))
    found.set(id, found.get(id) !== false && !flipped.has(textOf(bytes)));
  return found;
}

/** Flips one bit in each row that holds a piece of a version. */
export async function flipBit(guardian: Guardian, piece: Piece, manifestId: string, flipped: Flipped): Promise<void> {
  const { table, column } = COLUMNS[piece];
  for (const row of await rowsOf(guardian, piece)) {
    if (row.manifest_id !== manifestId || flipped.has(textOf(row.bytes))) continue;
    const bytes = Buffer.from(row.bytes);
    bytes[bytes.length >> 1]! ^= 1;
    flipped.add(textOf(bytes));
    await execute(guardian, `UPDATE ${table} SET ${column} = ? WHERE rowid = ?`, [bytes, row.id]);
  }
}

/** Deletes the rows that hold a piece of a version. */
export async function dropRows(guardian: Guardian, piece: Piece, manifestId: string): Promise<void> {
  await execute(guardian, `DELETE FROM ${COLUMNS[piece].table} WHERE manifest_id = ?`, [manifestId]);
}

function execute(guardian: Guardian, sql: string, values: readonly unknown[]): Promise<unknown> {
  return guardian
    .get(Database)
    .write((tx: { execute(...args: unknown[]): Promise<unknown> }) => tx.execute(sql, values));
}

const PERSONAL_DATA = {
  plans:
    "SELECT id FROM statements WHERE type = 'policy' AND attachments IS NOT NULL UNION SELECT policy_id FROM plan_keys",
  identities: 'SELECT claim_id AS id FROM claims WHERE identity_sealed IS NOT NULL',
  evidence: 'SELECT claim_id AS id FROM evidence WHERE content IS NOT NULL OR key_sealed IS NOT NULL',
  details: 'SELECT statement_id AS id FROM kept_details',
  notes: 'SELECT claim_id AS id FROM case_notes',
  deaths:
    "SELECT id FROM statements WHERE type = 'death-notice' AND attachments IS NOT NULL UNION SELECT notice_id FROM death_questions",
} as const;

/** By kind of personal data, the ids of the policies, claims or death notices for which the guardian has it. */
export async function readPersonalData(guardian: Guardian): Promise<Record<keyof typeof PERSONAL_DATA, Set<string>>> {
  const entries = Object.entries(PERSONAL_DATA).map(async ([kind, sql]) => {
    const rows: { id: string }[] = await guardian.get(Database).query(sql, [], { id: 'text' });
    return [kind, new Set(rows.map(({ id }) => id))];
  });
  return Object.fromEntries(await Promise.all(entries));
}
