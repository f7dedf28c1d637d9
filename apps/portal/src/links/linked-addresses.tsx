import { lazy, Suspense, useSyncExternalStore } from 'react';
import { linkedText, onLinkedText } from './opened-link.js';

const FollowLink = lazy(() => import('./follow-link.js'));

/** Loads the code that follows a link only once a link has named guardians. */
export function LinkedAddresses(): React.JSX.Element | null {
  return useSyncExternalStore(onLinkedText, linkedText) === null ? null : (
    <Suspense>
      <FollowLink />
    </Suspense>
  );
}
