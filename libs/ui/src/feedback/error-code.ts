/** The error's `code`, or UNKNOWN. */
export function errorCode(error: unknown): string {
  if (typeof error === 'object' && error !== null && 'code' in error && typeof error.code === 'string') {
    return error.code;
  }
  return 'UNKNOWN';
}

/** The error's technical message; empty if the value is not an `Error`. */
export function errorDetail(error: unknown): string {
  return error instanceof Error ? error.message : '';
}

/** Whether the failed call has sent something that may still take effect. */
export const isPendingError = (error: unknown): boolean =>
  typeof error === 'object' && error !== null && 'isPending' in error && error.isPending === true;
