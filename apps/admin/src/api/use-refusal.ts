import type { UseQueryResult } from '@tanstack/react-query';
import { errorCode } from '@wardkeep/ui';
import { useState } from 'react';
import { isUnreachable } from './request.js';

/** The error code of the node's last response, or null. A lost connection is no response, and so closes no sign-in or unseal form. */
export function useRefusal({ error }: Pick<UseQueryResult, 'error'>): string | null {
  const [last, setLast] = useState<string | null>(null);
  if (isUnreachable(error)) return last;
  const refusal = error === null ? null : errorCode(error);
  if (refusal !== last) setLast(refusal);
  return refusal;
}
