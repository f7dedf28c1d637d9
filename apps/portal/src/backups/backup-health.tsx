import { Alert } from '@mantine/core';
import type { BackupHealth, HoldingStatus } from '@wardkeep/client/internal';
import type { FederationView } from '@wardkeep/client/browser';
import { Icon, type IconName, useFormat } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';

const ICONS: Readonly<Record<HoldingStatus, IconName>> = Object.freeze({
  healthy: 'check',
  staged: 'clock',
  missing: 'info',
  damaged: 'warning',
  'stale-epoch': 'info',
  busy: 'clock',
  slow: 'clock',
  unreachable: 'clock',
  refused: 'info',
});

/** The state of one backup at each guardian. */
export function BackupHealthList(props: {
  readonly health: BackupHealth;
  readonly federation: FederationView;
}): React.JSX.Element {
  const { t } = useTranslation();
  const { health, federation } = props;
  const format = useFormat();
  if (health.deletedFrom !== undefined)
    return (
      <Alert color="red" variant="light" icon={<Icon name="warning" />}>
        {t('health.deleted', { when: format.time(health.deletedFrom) })}
      </Alert>
    );
  if (health.replacedBy !== undefined)
    return (
      <Alert color="red" variant="light" icon={<Icon name="warning" />}>
        {t('health.replaced')}
      </Alert>
    );
  return (
    <div>
      <ul className="portal-rows">
        {federation.guardians.map(({ index, name }) => {
          const holding = health.guardians.get(index) ?? 'unreachable';
          return (
            <li key={index}>
              <span>{name}</span>
              <span className="portal-mark" data-mark={holding}>
                <Icon name={ICONS[holding]} size={18} />
                {t(`health.holding.${holding}`)}
              </span>
            </li>
          );
        })}
      </ul>
      {health.isRecoverable ? null : (
        <Alert color="red" variant="light" mt="sm" icon={<Icon name="warning" />}>
          {health.isLost === true
            ? `${t(health.olderVersion === undefined ? 'health.noneOlder' : 'health.older')} ${t('health.lost')}`
            : t('health.notRecoverable')}
        </Alert>
      )}
      {health.isRecoverable && health.isUnderHeld ? (
        <Alert color="yellow" variant="light" mt="sm" icon={<Icon name="info" />}>
          {t(health.hasNoSpare ? 'noSpare.short' : 'health.underHeld')}
        </Alert>
      ) : null}
    </div>
  );
}
