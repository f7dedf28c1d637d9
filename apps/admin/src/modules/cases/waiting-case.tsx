import { ErrorNotice } from '@wardkeep/ui';
import { Navigate } from 'react-router';
import { Loading } from '../../shell/loading.js';
import { FILTERS, useCases } from './use-cases.js';

/** Target of links in mail. Redirects to the one case that has a task, or else to the list. */
export default function WaitingCase(): React.JSX.Element {
  const { data, error, hasNextPage } = useCases('vote');
  if (data === undefined) {
    return error === null ? <Loading /> : <ErrorNotice error={error} />;
  }
  const [one, ...others] = data.pages.flatMap((page) => page.cases).filter(FILTERS.vote.fits);
  const isOnly = one !== undefined && others.length === 0 && !hasNextPage;
  return <Navigate replace to={isOnly ? `/cases/${one.claimId}` : '/cases?show=vote'} />;
}
