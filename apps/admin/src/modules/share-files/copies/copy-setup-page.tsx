import { Button } from '@mantine/core';
import { ErrorNotice, Page } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';
import { Link } from 'react-router';
import { Loading } from '../../../shell/loading.js';
import { CopySetup } from './copy-setup.js';
import { useCopies } from './use-copies.js';
import type { SetupGoal } from './use-copy-setup.js';

export default function CopySetupPage({ goal }: { readonly goal: SetupGoal }): React.JSX.Element {
  const { t } = useTranslation();
  const { data: status, error, isPending } = useCopies();
  return (
    <Page title={t('copies.title')} text={t('copies.text')}>
      <ErrorNotice error={error} />
      {isPending ? <Loading /> : null}
      {status === undefined ? null : (
        <CopySetup key={goal} status={status} goal={goal}>
          <Button component={Link} to="/share-files">
            {t('common.done')}
          </Button>
        </CopySetup>
      )}
    </Page>
  );
}
