import { Alert } from '@mantine/core';
import type { ConfigView } from '@wardkeep/operator';
import { Hint, Icon, useFormat } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';
import { useFederation } from '../../api/queries.js';

/** For everyone who is asked to sign a reshare that switches. */
export function SwitchNotice(): React.JSX.Element {
  const { t } = useTranslation();
  return (
    <Alert color="blue" icon={<Icon name="shield" />} title={t('suite.switches')} role="status">
      {t('suite.permanent')}
    </Alert>
  );
}

/** For a reshare or repair whose cards do not exist yet. */
export function MaySwitchHint(): React.JSX.Element | null {
  const { t } = useTranslation();
  return useFederation().data?.config?.suite === 'wardkeep-1' ? <Hint>{t('suite.maySwitch')}</Hint> : null;
}

/** Names the cards that keep a founding proposal at suite 1. */
export function OldCardsNotice({ config }: { readonly config: ConfigView }): React.JSX.Element | null {
  const { t } = useTranslation();
  const format = useFormat();
  const names = config.guardians.filter(({ offersSuite2 }) => !offersSuite2).map(({ name }) => name);
  if (names.length === 0) return null;
  return (
    <Alert color="yellow" icon={<Icon name="info" />} title={t('suite.oldCards')} role="status">
      {t('suite.oldCardsText', { names: format.list(names) })}
    </Alert>
  );
}
