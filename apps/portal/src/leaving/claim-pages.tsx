import { Outlet } from 'react-router';
import { useOverview } from '../device/use-overview.js';
import FormerHomeTasks from './former-home-tasks.js';

/** Puts the task to move above a claim's pages, because a claimant returns straight to them, for weeks. */
export default function ClaimPages(): React.JSX.Element {
  const { data } = useOverview();
  return (
    <>
      {data === undefined ? null : <FormerHomeTasks overview={data} />}
      <Outlet />
    </>
  );
}
