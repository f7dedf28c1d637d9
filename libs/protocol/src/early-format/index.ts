/**
 * Reader for the early format, which commit e0ae1f16 wrote (docs/operations/early-format.md). Nodes, clients and the command line
 * use it to recognise that format and to open its backups; nothing writes backups in it.
 */
export { EARLY_TABLES, earlyExportHeader, earlyExportName, type EarlyTable } from './export-format.js';
export { isEarlyExport } from '../early-recognition/early-export.js';
export { isEarlyIdentity, normalizeEarlyIdentity, normalizeEarlyMemorable } from './normalize.js';
export { openEarlyBackups, type EarlyFindings } from './open-backups.js';
export { EarlyBackupError } from './open-version.js';
export { earlyLookupIds, readEarlyExport, unwrapEarlyStorageKey, type EarlyExport } from './read-export.js';
export {
  EARLY_FORMAT_GUIDE,
  EarlyNodeError,
  isEarlyCard,
  isEarlyCardBundle,
  isEarlyDeviceState,
  isEarlyMigration,
  refuseEarlyFederation,
} from '../early-recognition/recognise.js';
