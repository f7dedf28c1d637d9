import { Page } from '@wardkeep/ui';
import type { ComponentProps } from 'react';
import { useTranslation } from 'react-i18next';
import { useNavigate } from 'react-router';
import { useOverview } from '../../device/use-overview.js';
import { FirstPeople } from '../../inheritance/plan/first-people.js';
import { Problem } from '../../shell/problem.js';
import { Waiting } from '../../shell/waiting.js';

/** The screen with which a new inheritance plan begins. */
export default function FirstPeoplePage(
  props: Pick<ComponentProps<typeof FirstPeople>, 'choice' | 'onChange' | 'onDone'>,
): React.JSX.Element {
  const { t } = useTranslation('later');
  const navigate = useNavigate();
  const { data, error } = useOverview();
  if (data === undefined) return error === null ? <Waiting /> : <Problem error={error} />;
  return (
    <Page title={t('family.person.title')} text={t('plan.intro')}>
      <FirstPeople {...props} backups={data.backups} onBack={() => void navigate(-1)} />
    </Page>
  );
}
