import { Alert } from '@mantine/core';
import type { CaseView } from '@wardkeep/operator';
import { latest } from '@wardkeep/protocol/internal';
import { Icon, useFormat, useNow } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';

/** When this claim's overrides will have lifted the dispute on all its items; null while one of them has none. */
export function findDisputeLifted({ backups, wills = [] }: CaseView): number | null {
  const times = [...backups, ...wills].filter(({ isDisputed }) => isDisputed === true).map((each) => each.overriddenAt);
  return times.includes(null) ? null : latest(...times);
}

/** Says what ends a dispute, and when. It never says that the owner objects, because the key may be a thief's. */
export function DisputeNotice(props: {
  readonly of: 'claim' | 'item';
  readonly overriddenAt: number | null;
}): React.JSX.Element {
  const { t } = useTranslation();
  const format = useFormat();
  const now = useNow(60_000);
  const { overriddenAt } = props;
  return (
    <Alert color="yellow" icon={<Icon name="warning" />} title={t(`disputed.title.${props.of}`)}>
      {overriddenAt !== null && now < overriddenAt
        ? t('disputed.until', { time: format.time(overriddenAt) })
        : t('disputed.next')}
    </Alert>
  );
}
