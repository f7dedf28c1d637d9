/** The rows of a share file or an early-format export, as emergency recovery reads them. */
import { readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import { decodeBase64url, encodeBase64url, hmacSha256, utf8 } from '@wardkeep/crypto/internal';
import { deriveFromRoot, parseLookupId } from '@wardkeep/protocol/internal';
import { z } from 'zod';
import { findVersions } from '../../../libs/client/src/emergency/find-versions.js';
import { readShare } from '../../../libs/client/src/emergency/read-share.js';
import { frozen } from '../samples.js';
import { streamOf, withEnd } from '../share-file.js';
import type { FuzzTarget } from '../target.js';

/** Stands for the person's lookup id, which would cost an Argon2id call. The seeds' backups are filed under it. */
const LOOKUP_ID = parseLookupId(new Uint8Array(32).fill(3));
const LOOKUPS = { current: () => Promise.resolve([LOOKUP_ID]), early: () => Promise.resolve(LOOKUP_ID) };

const READ_TABLES =
  'node_keys statements owner_key_overrides federation_configs backups epoch_parts backup_parts payloads'.split(' ');
const tableLine = z.object({ table: z.string(), columns: z.record(z.string(), z.string()) });
type Row = Record<string, unknown>;

/** Keeps only the tables that are read, and the rows that `choose` returns, so that most mutations reach the reader. */
function seedOf(packed: Uint8Array, choose: (table: string, rows: Row[]) => Row[]): Uint8Array {
  const [header, key, ...rest] = gunzipSync(packed).toString().trim().split('\n').slice(0, -1).map(parseLine);
  const rootKey = decodeBase64url(z.object({ rootKey: z.string() }).parse(key).rootKey);
  const tag = encodeBase64url(hmacSha256(deriveFromRoot(rootKey, 'lookup').reveal(), LOOKUP_ID));
  const tables: { readonly line: z.infer<typeof tableLine>; readonly rows: Row[] }[] = [];
  for (const line of rest) {
    const last = tables.at(-1);
    if (!Array.isArray(line)) tables.push({ line: tableLine.parse(line), rows: [] });
    else last?.rows.push(Object.fromEntries(Object.keys(last.line.columns).map((name, at) => [name, line[at]])));
  }
  const cellsOf = (row: Row) => Object.entries(row).map(([name, cell]) => (name === 'lookup_tag' ? tag : cell));
  const kept = tables
    .filter(({ line }) => READ_TABLES.includes(line.table))
    .flatMap(({ line, rows }) => [line, ...choose(line.table, rows).map(cellsOf)]);
  return utf8([header, key, ...kept].map((line) => `${JSON.stringify(line)}\n`).join(''));
}

function parseLine(line: string): unknown {
  return JSON.parse(line);
}

const { shares } = frozen('share-files-of-format-1', z.object({ shares: z.tuple([z.string()], z.string()) }));
const CURRENT = Buffer.from(shares[0], 'base64');
const EARLY = readFileSync(new URL('../../compatibility/early-format/export-1.wkshare.gz', import.meta.url));

const needed = (table: string, rows: Row[]): Row[] =>
  table === 'statements' ? rows.filter(({ type }) => type === 'commit') : rows;
/** A second config, which is read and then rejected, because it is only a copy of the first. */
const withSuccessor = (table: string, rows: Row[]): Row[] =>
  table === 'federation_configs'
    ? [...rows, { ...rows[0], epoch: 2, certificate: JSON.stringify(['{}']) }]
    : needed(table, rows);

async function read(lines: Uint8Array): Promise<unknown> {
  const file = { name: 'ada.wkshare', file: streamOf(withEnd(lines)), passphrase: null };
  const share = await readShare(file, { passphrases: [], sheets: [] }, LOOKUPS);
  return 'membership' in share ? findVersions([share]).backups : [...share.versions];
}

export const target: FuzzTarget = {
  covers: ['client/src/emergency/', 'protocol/src/early-', 'protocol/src/membership/', 'backups/verify-manifest'],
  parsers: {
    current: { seeds: [seedOf(CURRENT, needed), seedOf(CURRENT, withSuccessor)], read },
    early: { seeds: [seedOf(EARLY, (_, rows) => rows.slice(0, 1))], read },
  },
};
