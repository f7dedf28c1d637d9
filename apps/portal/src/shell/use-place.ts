import { useCallback } from 'react';
import { type NavigateOptions, useLocation, useNavigate } from 'react-router';

/**
 * Wizard state kept in the browser's history, so that Back goes one step back and a reload keeps the position. The
 * browser stores it, so it must not contain secrets.
 *
 * @param kind - changing a `place` counts as leaving the page and resets the `step` within it
 */
export function usePlace<P>(
  kind: 'place' | 'step',
  first: P,
): readonly [P, (next: P, options?: Pick<NavigateOptions, 'replace'>) => void] {
  const { state } = useLocation() as { readonly state: Partial<Record<'place' | 'step', P>> | null };
  const navigate = useNavigate();
  const place = kind === 'place' ? undefined : state?.place;
  const goTo = useCallback(
    (next: P, options?: Pick<NavigateOptions, 'replace'>) =>
      void navigate('.', { ...options, state: kind === 'place' ? { place: next } : { place, step: next } }),
    [navigate, kind, place],
  );
  return [state?.[kind] ?? first, goTo];
}
