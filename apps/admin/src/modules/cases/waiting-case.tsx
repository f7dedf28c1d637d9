import { caseReference } from '@wardkeep/operator';
import { ErrorNotice } from '@wardkeep/ui';
import { Navigate, useSearchParams } from 'react-router';
import { Loading } from '../../shell/loading.js';
import { FILTERS, useCases } from './use-cases.js';

/**
 * Target of links in notifications. Redirects to the case that the link names, or without a name to the only case with a task.
 * Otherwise it shows the list: a link to a case that is done must not open another person's.
 */
export default function WaitingCase(): React.JSX.Element {
  const reference = useSearchParams()[0].get('case');
  const { data, error, hasNextPage, isFetching } = useCases('vote');
  // A tab that was open before the notification has an outdated list.
  if (data === undefined || isFetching) return error === null ? <Loading /> : <ErrorNotice error={error} />;
  const waiting = data.pages.flatMap((page) => page.cases).filter(FILTERS.vote.fits);
  const only = waiting.length === 1 && !hasNextPage ? waiting[0] : undefined;
  const found = reference === null ? only : waiting.find(({ claimId }) => caseReference(claimId) === reference);
  return <Navigate replace to={found === undefined ? '/cases?show=vote' : `/cases/${found.claimId}`} />;
}
