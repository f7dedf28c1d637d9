import type { FederationView } from '@wardkeep/client/browser';
import { useTranslation } from 'react-i18next';
import type { NoticeKind } from '../backups/notices/rank.js';
import { ActionLink } from './action-link.js';

type Wording = NoticeKind | 'released';

const ALARMS: readonly Wording[] = [
  'opened',
  'released',
  'takenOver',
  'handed',
  'doubted',
  'mayBeOpened',
  'recovery',
  'inheritance',
  'death',
];

/** A finding in two lines, which leads to “My backups”. */
export function AlertLink({
  kind,
  federation,
}: {
  readonly kind: Wording;
  readonly federation: FederationView;
}): React.JSX.Element {
  const { t } = useTranslation();
  return (
    <ul className="portal-doors">
      <ActionLink
        to="/backups"
        icon="warning"
        tone={ALARMS.includes(kind) ? 'alarm' : 'task'}
        title={t(`start.alerts.${kind}.title`)}
        text={t(`start.alerts.${kind}.text`, { name: federation.name })}
      />
    </ul>
  );
}
