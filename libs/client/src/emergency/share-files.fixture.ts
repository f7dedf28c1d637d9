/** Share files as guardians make them, without the rows that emergency recovery has no use for. */
import { hmacSha256, sealAead, SecretBytes, systemRng, type Chunks } from '@wardkeep/crypto/internal';
import {
  atRestAad,
  deriveFromRoot,
  encodeHeldParts,
  nodeKeyAad,
  parseEnvelope,
  partsContext,
  toMembershipRecord,
  writeShareFile,
  type Membership,
  type SealedBackup,
  type ShareCell,
  type ShareFileHeader,
  type ShareTable,
} from '@wardkeep/protocol/internal';
import { guardianAt, openParcels, type HeldBackup, type TestFederation } from '@wardkeep/testing';

/** A committed version as the guardians of a federation hold it. */
interface HeldVersion extends HeldBackup {
  readonly payload: Uint8Array;
  /** Milliseconds since 1970. */
  readonly committedAt: number;
  /** A `deleted` or `superseded` version has no content. */
  readonly status?: string;
  readonly deleteAt?: number;
}

/** @param day - after the federation was sealed, when it was committed */
export async function heldBy(federation: TestFederation, sealed: SealedBackup, day: number): Promise<HeldVersion> {
  const committedAt = federation.now + day * 86_400_000;
  return { ...(await openParcels(federation, sealed)), payload: sealed.payload, committedAt };
}

/** Options of {@link shareFileOf}. */
interface ShareFileChoices {
  readonly versions?: readonly HeldVersion[];
  /** Overrides fields of the header; null for a guardian in no federation. */
  readonly place?: Partial<ShareFileHeader['place']>;
  /** Manifest id of a version whose parts are damaged. */
  readonly damaged?: string;
  /** Whose parts are in it, where they are another guardian's. */
  readonly partsOf?: number;
  /** Days after the federation was sealed. */
  readonly day?: number;
  readonly tables?: readonly ShareTable[];
}

export const root = new Uint8Array(32).fill(7);
const storageKey = new Uint8Array(32).fill(9);

/** The share file of one guardian, unencrypted. */
export function shareFileOf(federation: TestFederation, index: number, choices: ShareFileChoices = {}): Chunks {
  const { versions = [], place = {}, damaged, partsOf = index, day = 0, tables = [] } = choices;
  const { membership, config } = federation;
  const { guardians, recoverThreshold, approvalThreshold } = config.size;
  const { generation } = guardianAt(federation, index);
  const { federationId, epoch } = config;
  const seat = { federationId, federation: membership.name, index, epoch, generation };
  const header: ShareFileHeader = {
    wardkeep: 'share-file',
    format: 1,
    software: '0.1.0',
    schema: '20260101000000_initial',
    createdAt: federation.now + day * 86_400_000,
    guardian: `Guardian ${String(index)}`,
    place: place === null ? null : { ...seat, guardians, recoverThreshold, approvalThreshold, ...place },
    backups: versions.length,
  };
  return writeShareFile(header, SecretBytes.from(root), [
    keyTable(header.place?.epoch ?? epoch, generation),
    ...membershipTables(membership),
    ...tables,
    ...versions.flatMap((version) => versionTables(version, partsOf, epoch, version.manifest.id === damaged)),
  ]);
}

type Rows = readonly (readonly ShareCell[])[];

/** @param columns - names, each with its kind after a colon */
export function table(name: string, columns: string, rows: Rows): ShareTable {
  const kinds = columns.split(' ').map((column) => column.split(':'));
  async function* pages(): AsyncGenerator<Rows> {
    yield Promise.resolve(rows);
  }
  return { table: name, columns: Object.fromEntries(kinds) as Record<string, string>, pages: pages() };
}

function keyTable(epoch: number, generation: number): ShareTable {
  const wrapping = deriveFromRoot(root, 'node-keys').reveal();
  const wrapped = sealAead(wrapping, storageKey, nodeKeyAad({ kind: 'storage', epoch, generation }), systemRng);
  const columns = 'kind:text epoch:integer generation:integer wrapped:blob';
  return table('node_keys', columns, [['storage', epoch, generation, wrapped]]);
}

function membershipTables(membership: Membership): ShareTable[] {
  const { founding, successors, instances } = toMembershipRecord(membership);
  const configs = [{ config: founding, certificate: null }, ...successors];
  return [
    table(
      'statements',
      'type:text text:text',
      [founding, ...instances.flat()].map((text) => [parseEnvelope(text).body.type, text]),
    ),
    table(
      'federation_configs',
      'epoch:integer status:text text:text certificate:text?',
      configs.map(({ config, certificate }) => {
        const votes = certificate === null ? null : JSON.stringify(certificate);
        return [parseEnvelope(config).body.epoch, 'sealed', config, votes];
      }),
    ),
  ];
}

function versionTables(version: HeldVersion, index: number, epoch: number, isDamaged: boolean): ShareTable[] {
  const { manifest, epochPart, parcels, payload, committedAt, status = 'committed', deleteAt = null } = version;
  const { backupId, backupVersion } = manifest.body.header;
  const { id } = manifest;
  const parcel = parcels.get(index);
  if (parcel === undefined) throw new RangeError(`guardian ${String(index)} holds nothing of it`);
  const tag = hmacSha256(deriveFromRoot(root, 'lookup').reveal(), parcel.lookupId);
  const parts = [...parcel.paths].map(([path, held]) => {
    const sealed = sealAead(
      storageKey,
      encodeHeldParts(held),
      atRestAad(epoch, partsContext(id, path, held.blindingPart !== undefined)),
      systemRng,
    );
    if (isDamaged) sealed[0]! ^= 1;
    return [id, path, epoch, sealed];
  });
  const columns =
    'manifest_id:text lookup_tag:blob manifest:text committed_at:integer status:text delete_at:integer? backup_id:text backup_version:integer';
  const row = table('backups', columns, [
    [id, tag, manifest.text, committedAt, status, deleteAt, backupId, backupVersion],
  ]);
  if (status === 'deleted' || status === 'superseded') return [row];
  return [
    row,
    table('epoch_parts', 'manifest_id:text epoch:integer text:text', [[id, epoch, epochPart]]),
    table('backup_parts', 'manifest_id:text path:text epoch:integer sealed:blob', parts),
    table('payloads', 'manifest_id:text content:blob', [[id, payload]]),
  ];
}
