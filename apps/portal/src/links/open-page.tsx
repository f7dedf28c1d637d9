import { findClaimCode } from '@wardkeep/protocol/internal';
import { lazy, useEffect, useState, useSyncExternalStore } from 'react';
import { Navigate } from 'react-router';
import { useOverview } from '../device/use-overview.js';
import { Waiting } from '../shell/waiting.js';
import { forgetOpenedCode, openedCode, openedLinks, wasDiverted } from './opened-link.js';
import { findPaper, ROUTES } from './scanned-paper.js';

const FlowChoice = lazy(() => import('./flow-choice.js'));
const ShownClaim = lazy(() => import('./shown-claim.js'));

function OpenedInvite({ code }: { readonly code: string }): React.JSX.Element {
  const paper = findPaper(code);
  // Enrolment reports what is wrong with a damaged code.
  const flow = paper === null ? 'protect' : paper.flow;
  if (flow === null || wasDiverted()) return <FlowChoice isLetter={flow === 'inherit'} />;
  return <Navigate replace to={ROUTES[flow]} />;
}

function OpenedLink(): React.JSX.Element {
  const overview = useOverview();
  const [code] = useState(openedCode);
  const claimId = findClaimCode(code);
  useEffect(() => {
    // No form consumes a claim code. An invite is cleared once it has been used.
    if (claimId !== null) forgetOpenedCode();
  }, [claimId]);
  if (code === '') return <Navigate replace to="/" />;
  if (claimId === null) return <OpenedInvite code={code} />;
  if (overview.isPending) return <Waiting />;
  const isOwn = overview.data?.claims.some((claim) => claim.claimId === claimId) === true;
  return isOwn ? <Navigate replace to={`/claims/${claimId}`} /> : <ShownClaim claimId={claimId} />;
}

function onPopState(listener: () => void): () => void {
  window.addEventListener('popstate', listener);
  return () => window.removeEventListener('popstate', listener);
}

/** Redirects a link with a code to the page that handles the code. */
export function OpenPage(): React.JSX.Element {
  // A second link has the same route as the first, so the router would keep showing the first.
  return <OpenedLink key={useSyncExternalStore(onPopState, openedLinks)} />;
}
