/** Tells the export of an early-format node from a share file, whose container it uses. */
import { ProtocolError } from '../errors.js';
import { EARLY_FORMAT_GUIDE } from './recognise.js';

/**
 * Version 1 of the export. The number is far above those of share files, which stay free, and a release without this reader asks
 * for an update instead of reporting damage.
 */
export const EARLY_EXPORT_FORMAT = 1001;

/** Whether a share file's header is that of an export. */
export const isEarlyExport = ({ format }: { readonly format: number }): boolean => format === EARLY_EXPORT_FORMAT;

/** The error for an export where a share file is expected. */
export const unrestorableExport = (): ProtocolError =>
  new ProtocolError(
    'SHARE_FILE_EARLY_FORMAT',
    'this is the export of an early-format node, which cannot be restored: ' +
      `owners open their backups from it with wardkeep emergency recover (${EARLY_FORMAT_GUIDE})`,
  );
