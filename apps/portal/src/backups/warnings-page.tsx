import { Alert, Stack, Text } from '@mantine/core';
import { findMailAddress } from '@wardkeep/protocol/internal';
import { Form, Icon, Page } from '@wardkeep/ui';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useNavigate } from 'react-router';
import { useFreshOverview, useOverview } from '../device/use-overview.js';
import { useTask } from '../device/use-task.js';
import { isMailFit } from '../inheritance/plan/draft-fault.js';
import type { ReachDraft } from '../inheritance/plan/family-draft.js';
import { type Own, OwnBackup } from '../inheritance/plan/own-backup.js';
import { ReachFields } from '../inheritance/plan/reach-fields.js';
import { BackAndNext } from '../shell/back-and-next.js';
import { PendingActs } from './notices/pending-acts.js';
import { TooFewNotice } from './too-few-notice.js';

function WarningsForm({ backup, federation, policy }: Own): React.JSX.Element {
  const { t, i18n } = useTranslation('later');
  const navigate = useNavigate();
  const freshOverview = useFreshOverview();
  const task = useTask();
  const { backupId, federationId, label } = backup;
  const renewal = useOverview().data?.enrolments.find((each) => each.backupId === backupId);
  const endsRenewal = renewal?.isCommitted === false && renewal.obstacle !== 'outdated';
  const owner = policy.plan?.owner;
  const [reach, setReach] = useState<ReachDraft>({
    contact: owner?.contact ?? '',
    mail: backup.mail?.address ?? '',
    // eslint-disable-next-line @typescript-eslint/prefer-optional-chain -- the chain would need `== null`
    language: owner === undefined || owner.mail === null ? i18n.language : owner.language,
  });
  const mail = reach.mail.trim() === '' ? findMailAddress(reach.contact) : reach.mail;
  const save = (): void => {
    if (!isMailFit(reach)) return;
    void task.run(async (client, options) => {
      await client.changeOwnerContact({ backupId, federationId, ...reach, mail }, options);
      await freshOverview();
      await navigate('/backups', { replace: true });
    });
  };
  return (
    <Page title={t('warnings.title')} text={t('warnings.text', { label })}>
      <PendingActs only={(act) => act.type === 'policy' && act.backupId === backupId} />
      <Form noValidate onSubmit={save}>
        <Stack gap="lg">
          <ReachFields reach={reach} onChange={setReach} />
          {mail === null ? <Text size="sm">{t('warnings.noAddress.text')}</Text> : null}
          {backup.mail === null ? null : <Text size="sm">{t('warnings.previous')}</Text>}
          {endsRenewal ? (
            <Alert color="yellow" variant="light" icon={<Icon name="warning" />}>
              {t('enrolment.endedBySaving')}
            </Alert>
          ) : null}
          {task.error === null ? null : <TooFewNotice error={task.error} federation={federation} />}
          <BackAndNext onBack={() => void navigate('/backups')} next={t('warnings.save')} loading={task.isRunning} />
        </Stack>
      </Form>
    </Page>
  );
}

/** Adds or changes the address at which the owner of a backup is warned. */
export default function WarningsPage(): React.JSX.Element {
  return <OwnBackup>{(own) => <WarningsForm {...own} />}</OwnBackup>;
}
