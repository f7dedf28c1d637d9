import { Navigate } from 'react-router';
import { useOverview } from '../device/use-overview.js';
import { Waiting } from './waiting.js';

/**
 * Leaves a page whose claim, backup or federation this device does not have. It first reads the overview again, because
 * the cached one may predate what the previous page has just stored.
 */
export function Absent({ to }: { readonly to: string }): React.JSX.Element {
  return useOverview().isFetching ? <Waiting /> : <Navigate replace to={to} />;
}
