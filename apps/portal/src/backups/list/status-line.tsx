import { ActionIcon, Text } from '@mantine/core';
import { Icon, type IconName } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';
import { useIsCrowded } from '../../device/crowded-queries.js';
import { useCheckUp } from '../use-check-up.js';
import { type ListStatus, statusOf } from './item-state.js';
import type { Listed } from './use-next-step.js';
import './list.css';

const ICONS: Readonly<Record<ListStatus['kind'], IconName>> = Object.freeze({
  attention: 'warning',
  unchecked: 'clock',
  deleted: 'info',
  none: 'info',
  partly: 'info',
  held: 'check',
});

/** Calls nothing protected beside an alarm. */
export function StatusLine({
  federation,
  items,
  isAlarmed,
}: Listed & { readonly isAlarmed: boolean }): React.JSX.Element {
  const { t } = useTranslation('later');
  const { checkUp } = useCheckUp(federation.federationId);
  const isCrowded = useIsCrowded();
  const status = statusOf(items, !checkUp.isError && checkUp.data?.isHeard === true);
  const kind = isAlarmed && status.kind === 'held' ? 'partly' : status.kind;
  const { name, size } = federation;
  return (
    <div className="portal-status" data-status={checkUp.isPending ? 'pending' : kind}>
      <Icon name={ICONS[kind]} size={26} />
      <Text role="status" flex={1}>
        {checkUp.isPending
          ? t(isCrowded ? 'progress.crowded' : 'start.checking', { name })
          : t(`list.status.${kind}`, { ...status, all: size.guardians })}
      </Text>
      <ActionIcon
        variant="default"
        size={44}
        aria-label={t('backups.checkUp')}
        title={t('backups.checkUp')}
        loading={checkUp.isFetching}
        onClick={() => void checkUp.refetch()}
      >
        <Icon name="refresh" />
      </ActionIcon>
    </div>
  );
}
