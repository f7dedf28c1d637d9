import { Button, Group, Stack, Text } from '@mantine/core';
import { useQueryClient } from '@tanstack/react-query';
import type { ChangePreview } from '@wardkeep/client/internal';
import { EMPTY_PLAN } from '@wardkeep/protocol/internal';
import { Page, SectionCard } from '@wardkeep/ui';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { Link, useParams } from 'react-router';
import { TooFewNotice } from '../../backups/too-few-notice.js';
import { useTask } from '../../device/use-task.js';
import { ConsentStep } from './consent-step.js';
import { FamilyPlan } from './family-plan.js';
import { type Own, OwnBackup } from './own-backup.js';
import { OwnPlans } from './own-plans.js';
import { findPlan } from './plans.js';

/** For a backup without an inheritance path: offers to set one up, or to exclude heirs entirely. */
function InheritanceNotSetUp({ backup, federation, policy }: Own): React.JSX.Element {
  const { t } = useTranslation('later');
  const queries = useQueryClient();
  const task = useTask();
  const { backupId, federationId } = backup;
  const { heirs, ...recovery } = policy.paths.recovery ?? {};
  const isClosed = heirs === false;
  const now = backup.lock === 'name' ? 'family.none.nowByName' : 'family.none.nowText';
  const [asked, setAsked] = useState<ChangePreview | null>(null);
  const change = (agreed?: ChangePreview): void => {
    setAsked(null);
    const paths = { recovery: isClosed ? recovery : { ...recovery, heirs: false as const } };
    void task.run(async (client, options) => {
      const wanted = { backupId, federationId, paths, plan: policy.plan ?? EMPTY_PLAN };
      const preview = agreed ?? (await client.previewPolicyChange(wanted, options));
      if (agreed === undefined && preview.needsConsent) {
        setAsked(preview);
        return;
      }
      await client.changePolicyChecked({ ...wanted, consent: preview.consent }, options);
      await queries.invalidateQueries({ queryKey: ['policy', backupId] });
    });
  };
  if (asked !== null)
    return (
      <ConsentStep
        labels={[backup.label]}
        differences={asked.differences}
        onBack={() => setAsked(null)}
        onAgree={() => change(asked)}
      />
    );
  return (
    <Page title={t('family.title', { label: backup.label })} text={t('family.none.text')}>
      <SectionCard title={t('family.none.nowTitle')}>
        <Text role="status">{t(isClosed ? 'family.none.closed' : now)}</Text>
        {task.error === null ? null : <TooFewNotice error={task.error} federation={federation} />}
        <Group>
          <Button variant="light" loading={task.isRunning} onClick={() => change()}>
            {t(isClosed ? 'family.none.open' : 'family.none.close')}
          </Button>
        </Group>
      </SectionCard>
      <SectionCard title={t('family.none.needTitle')} text={t('family.none.needText')} />
      <Stack gap="sm">
        <Button size="lg" component={Link} to={`/inheritance/include/${backupId}`}>
          {t('family.none.go')}
        </Button>
        <Button size="lg" variant="default" component={Link} to="/backups">
          {t('shell.back')}
        </Button>
      </Stack>
    </Page>
  );
}

export default function FamilyPage({
  isPeopleOnly = false,
  isOneItem = false,
}: {
  readonly isPeopleOnly?: boolean;
  readonly isOneItem?: boolean;
}): React.JSX.Element {
  const { backupId } = useParams();
  return (
    <OwnPlans including={backupId}>
      {({ plans }) => {
        const plan = findPlan(plans, backupId);
        const shown = plan?.items.find(({ backup }) => backup.backupId === backupId);
        if (plan !== null && shown !== undefined)
          return <FamilyPlan {...{ plans, plan, shown, isPeopleOnly, isOneItem }} />;
        return <OwnBackup>{(own) => <InheritanceNotSetUp {...own} />}</OwnBackup>;
      }}
    </OwnPlans>
  );
}
