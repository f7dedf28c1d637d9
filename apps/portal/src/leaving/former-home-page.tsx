import { isFormerHome, ownAddress } from './departures.js';
import { stopPush } from '../offline-copy/push-scopes.js';
import { LeavePage } from './leave-page.js';

/** The leaving steps in the app, which offers them only at a former home. */
export default function FormerHomePage(): React.JSX.Element {
  return <LeavePage mustLeave={(federation) => isFormerHome(federation, ownAddress())} onErased={stopPush} />;
}
