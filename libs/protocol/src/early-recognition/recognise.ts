/** Recognises the early format by its shape: it carries the same version numbers as format 1. */
import * as z from 'zod';
import { ProtocolError } from '../errors.js';
import { earlyCard, findEarlyConfig, parseJson } from './statements.js';

/** The page that every error about the early format points to. */
export const EARLY_FORMAT_GUIDE = 'docs/operations/early-format.md';

/** SHA-256 of the only migration, for SQLite and for PostgreSQL. */
const MIGRATION_CHECKSUMS: ReadonlySet<string> = new Set([
  'bf008dccc275f0dd6c7d306daf3ed488059835b228c249306f9fb04f3ee9b666',
  'c226454e5e00d69d8188a0026dbed31cf218ff7e93d3005c401ad654459ff8d6',
]);

/** @param checksum - as recorded in `_prisma_migrations` */
export const isEarlyMigration = (checksum: string): boolean => MIGRATION_CHECKSUMS.has(checksum);

/** Format 1 has `membership` in place of `configs`, in device state and in responses. */
const configChain = z.object({ configs: z.array(z.string()).min(1) });
const deviceState = z.object({ version: z.literal(1), federations: z.array(configChain).min(1) });

/** @param state - the parsed JSON of a device's state, from a file, a browser or an export */
export const isEarlyDeviceState = (state: unknown): boolean => deviceState.safeParse(state).success;

/** @param text - the envelope of a guardian card; its signature is not checked */
export const isEarlyCard = (text: string): boolean => z.object({ body: earlyCard }).safeParse(parseJson(text)).success;

/** @param text - a card with its URLs, as `wardkeep guardian card` prints it */
export function isEarlyCardBundle(text: string): boolean {
  const pair = z.tuple([z.string(), z.string()]).safeParse(parseJson(text.trim().replace(/^wardkeep-card:/, '')));
  return pair.success && isEarlyCard(pair.data[0]);
}

/** A running node, or a card that it made, is of the early format. */
export class EarlyNodeError extends ProtocolError {
  /** `subject` starts the message. `federationId` is the hash of the early-format config, if the node showed one. */
  constructor(
    subject: string,
    readonly federationId: string | null = null,
  ) {
    const todo = `its guardians must export their backups and set up new nodes (${EARLY_FORMAT_GUIDE})`;
    super('NODE_EARLY_FORMAT', `${subject} uses the early format, which this version cannot work with: ${todo}`);
  }
}

/**
 * @param response - a node's body for `GET /v1/federation`
 * @throws EarlyNodeError when it holds a config of the early format
 */
export function refuseEarlyFederation(response: unknown): void {
  const [founding] = configChain.safeParse(response).data?.configs ?? [];
  const config = founding === undefined ? null : findEarlyConfig(founding);
  if (config !== null) throw new EarlyNodeError('this federation', config.federationId);
}
