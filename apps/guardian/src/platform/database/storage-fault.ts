import { codeOf } from '../system-fault.js';

export const STORAGE_FAULTS = ['DISK_FULL', 'DATABASE_READ_ONLY', 'DATABASE_UNAVAILABLE'] as const;
export type StorageFault = (typeof STORAGE_FAULTS)[number];

const SQLITE_FAULT = /^SQLITE_(IOERR|CORRUPT|NOTADB|CANTOPEN|BUSY)/;

/** Whether a write failed because of the disk or the database server, whatever it was writing. */
export const isStorageFault = (error: unknown): boolean =>
  STORAGE_FAULTS.some((code) => code === codeOf(error)) || SQLITE_FAULT.test(codeOf(error));

/** For a write that only saves what a later request learns again. The condition `database-failure` reports the fault. */
export function ignoreStorageFault(error: unknown): void {
  if (!isStorageFault(error)) throw error;
}
