import { Alert } from '@mantine/core';
import { Icon } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';

/** Tells a claimant why her wait has grown. */
export function PauseNotice(props: {
  readonly report: { readonly hasPause?: true } | undefined;
}): React.JSX.Element | null {
  const { t } = useTranslation('later');
  if (props.report?.hasPause !== true) return null;
  return (
    <Alert color="yellow" role="status" icon={<Icon name="clock" />} title={t('pause.claimantTitle')}>
      {t('pause.claimantText')}
    </Alert>
  );
}
