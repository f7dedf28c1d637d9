import { Alert } from '@mantine/core';
import { namesOwnerAsHeir } from '@wardkeep/client/browser';
import { Icon } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';
import { fullName } from '../../shell/full-name.js';
import type { ExecutorDraft } from './family-draft.js';
import type { OwnerNames } from './plans.js';

/** Warns an owner who is her own beneficiary. It refuses nothing, because a namesake can share her birthday. */
export function OwnHeirNotice(props: {
  readonly people: readonly ExecutorDraft[];
  readonly owner: OwnerNames;
  readonly now: number;
}): React.JSX.Element | null {
  const { people, owner, now } = props;
  const { t } = useTranslation('later');
  const self = people.find(({ identity }) => namesOwnerAsHeir(owner, [identity], now));
  if (self === undefined) return null;
  return (
    <Alert color="yellow" variant="light" icon={<Icon name="warning" />} title={t('who.self.title')}>
      {t('who.self.text', { name: fullName(self.identity) })}
    </Alert>
  );
}
