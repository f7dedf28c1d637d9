export class DeadlineError extends Error {
  override readonly name = 'DeadlineError';

  constructor(readonly limitMs: number) {
    super(`no result within ${limitMs} ms`);
  }
}

/**
 * Stops waiting for work after a time. The work itself continues, so it must be safe to abandon.
 *
 * @throws DeadlineError
 */
export async function withDeadline<T>(work: Promise<T>, limitMs: number): Promise<T> {
  let timer: NodeJS.Timeout | undefined;
  const late = new Promise<never>((_, reject) => {
    timer = setTimeout(() => reject(new DeadlineError(limitMs)), limitMs);
  });
  try {
    return await Promise.race([work, late]);
  } finally {
    clearTimeout(timer);
  }
}
