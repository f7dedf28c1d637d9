import { Alert, Button, Checkbox, Stack } from '@mantine/core';
import { ErrorNotice, Hint, Icon, SectionCard } from '@wardkeep/ui';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { Navigate } from 'react-router';
import { useAdminQuery } from '../../api/queries.js';
import { useAction } from '../../api/use-action.js';
import { Loading } from '../../shell/loading.js';
import { KeyPage } from '../seal/node-key-page.js';

/** What a restore with a rescue sheet leaves to the admin: protecting the key, and confirming the file's accounts. */
export default function RestoreReviewPage(): React.JSX.Element {
  const { t } = useTranslation();
  const { data, error, isPending } = useAdminQuery('restoreReview');
  const isKeyChanging = (useAdminQuery('keySource').data?.change ?? null) !== null;
  const [enable, setEnable] = useState<string[]>([]);
  const finish = useAction('finishRestoreReview', { refetch: ['restoreReview', 'operators'] });
  if (isPending) return <Loading />;
  if (data === undefined) return <ErrorNotice error={error} />;
  if (data.review === null) return <Navigate replace to="/" />;
  const { accounts, hadSchedule } = data.review;
  return (
    <KeyPage title={t('restore.review.title')} text={t('restore.review.text')}>
      {accounts.length === 0 ? null : (
        <SectionCard title={t('restore.review.accounts')} text={t('restore.review.accountsText')}>
          <Checkbox.Group value={enable} onChange={setEnable} label={t('restore.review.enable')}>
            <Stack gap="sm" mt="xs">
              {accounts.map(({ name, role }) => (
                <Checkbox key={name} value={name} label={`${name} (${t(`roles.${role}`)})`} />
              ))}
            </Stack>
          </Checkbox.Group>
          <Hint>{t('restore.review.theft')}</Hint>
        </SectionCard>
      )}
      <Alert color="gray" icon={<Icon name="info" />}>
        {t('restore.review.storage')} {hadSchedule ? t('restore.review.schedule') : null}
      </Alert>
      <ErrorNotice error={finish.error} />
      <Button disabled={isKeyChanging} loading={finish.isPending} onClick={() => finish.mutate({ body: { enable } })}>
        {t('restore.review.finish')}
      </Button>
    </KeyPage>
  );
}
