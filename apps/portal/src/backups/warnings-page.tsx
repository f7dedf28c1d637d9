import { Alert, Checkbox, Stack, Text } from '@mantine/core';
import { mayHaveSameOwner, type OtherItemsReached } from '@wardkeep/client/internal';
import { ErrorNotice, ErrorText, Form, Icon, Page, useNow } from '@wardkeep/ui';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useNavigate, useSearchParams } from 'react-router';
import { useFreshOverview, useOverview } from '../device/use-overview.js';
import { useTask } from '../device/use-task.js';
import { type Own, OwnBackup } from '../inheritance/plan/own-backup.js';
import { MailLanguage } from '../inheritance/plan/reach-fields.js';
import { BackAndNext } from '../shell/back-and-next.js';
import { ReachInput, useReachEntry } from './enrolment/reach-input.js';
import { reachText } from './enrolment/read-reach.js';
import { PendingActs } from './notices/pending-acts.js';
import { TooFewNotice } from './too-few-notice.js';

function WarningsForm({ backup, federation, policy }: Own): React.JSX.Element {
  const { t, i18n } = useTranslation('later');
  const navigate = useNavigate();
  const freshOverview = useFreshOverview();
  const task = useTask();
  const { backupId, federationId, label } = backup;
  const now = useNow(60_000);
  const { backups = [], enrolments = [] } = useOverview().data ?? {};
  const others = backups.filter(
    (each) => each.backupId !== backupId && each.endsAt === null && mayHaveSameOwner(each, backup, now),
  );
  const [search] = useSearchParams();
  const model = others.find((each) => each.backupId === search.get('like')) ?? backup;
  const [isForAll, setForAll] = useState(true);
  const [missed, setMissed] = useState<OtherItemsReached['missed']>([]);
  const renewal = enrolments.find((each) => each.backupId === backupId);
  const endsRenewal = renewal?.isCommitted === false && renewal.obstacle !== 'outdated';
  const owner = policy.plan?.owner;
  const kept = owner?.contact ?? '';
  const [text, setText] = useState(reachText({ contact: kept, mail: model.mail?.address ?? '' }));
  // eslint-disable-next-line @typescript-eslint/prefer-optional-chain -- the chain would need `== null`
  const [language, setLanguage] = useState(owner === undefined || owner.mail === null ? i18n.language : owner.language);
  const entry = useReachEntry(text, kept, federation);
  const { contact, mail } = entry.reach;
  const save = (): void => {
    if (entry.fault !== null) return;
    void task.run(async (client, options) => {
      setMissed([]);
      const change = { backupId, federationId, contact, mail: mail || null, language, isForOneItem: !isForAll };
      const reached = await client.changeContactForOwner(change, options);
      await freshOverview();
      setMissed(reached.missed);
      if (reached.missed.length === 0) await navigate('/backups', { replace: true });
    });
  };
  return (
    <Page title={t('warnings.title')} text={t('warnings.text', { label })}>
      <PendingActs only={(act) => act.type === 'policy' && act.backupId === backupId} />
      <Form noValidate onSubmit={save}>
        <Stack gap="lg">
          <ReachInput entry={entry} onChange={setText} />
          {mail === '' ? null : <MailLanguage value={language} onChange={setLanguage} />}
          {others.length === 0 ? null : (
            <Checkbox
              size="md"
              label={t('warnings.forAll')}
              checked={isForAll}
              onChange={({ currentTarget }) => setForAll(currentTarget.checked)}
            />
          )}
          {text.trim() === '' ? <Text size="sm">{t('warnings.noAddress.text')}</Text> : null}
          {backup.mail === null && kept === '' ? null : <Text size="sm">{t('warnings.previous')}</Text>}
          {endsRenewal ? (
            <Alert color="yellow" variant="light" icon={<Icon name="warning" />}>
              {t('enrolment.endedBySaving')}
            </Alert>
          ) : null}
          {missed.map(({ backupId: id, error }) => {
            const words = { saved: label, label: others.find((each) => each.backupId === id)?.label };
            const isRenewing = error.code === 'CHANGE_NOT_CONFIRMED';
            return (
              <Stack key={id} gap="xs">
                <ErrorText>{t(isRenewing ? 'warnings.renewing' : 'warnings.missed', words)}</ErrorText>
                {isRenewing ? null : <ErrorNotice error={error} />}
              </Stack>
            );
          })}
          {task.error === null ? null : <TooFewNotice error={task.error} federation={federation} />}
          <BackAndNext
            onBack={() => void navigate('/backups')}
            next={t('warnings.save')}
            loading={task.isRunning || entry.fault === 'loading'}
          />
        </Stack>
      </Form>
    </Page>
  );
}

/** Adds or changes the number or address at which the owner is warned, by default for all her items. */
export default function WarningsPage(): React.JSX.Element {
  return <OwnBackup>{(own) => <WarningsForm {...own} />}</OwnBackup>;
}
