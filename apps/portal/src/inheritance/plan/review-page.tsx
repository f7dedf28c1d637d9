import { Button, Group, Text } from '@mantine/core';
import type { BackupOverview } from '@wardkeep/client/browser';
import { reviewDays } from '@wardkeep/client/internal';
import { Icon, Page, SectionCard, useSaving } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';
import { Link } from 'react-router';
import { CheckInButton } from '../../backups/check-in-button.js';
import { OwnBackup } from './own-backup.js';

const QUESTIONS = ['people', 'reach', 'papers', 'guardians'] as const;

const DAY_MS = 86_400_000;

/** Saves a recurring calendar reminder, because owners rarely open the portal unprompted. */
function CalendarButton({ backup }: { readonly backup: Pick<BackupOverview, 'heirs'> }): React.JSX.Element {
  const { t } = useTranslation('later');
  const saving = useSaving();
  const save = async (): Promise<void> => {
    const { calendarFile } = await import('@wardkeep/ui/calendar');
    const everyDays = reviewDays(backup);
    const entry = {
      title: t('family.calendar.title'),
      description: t('family.calendar.text'),
      startsAt: Date.now() + everyDays * DAY_MS,
      minutes: 5,
      everyDays,
    };
    saving.download({ name: 'wardkeep.ics', type: 'text/calendar', content: calendarFile(entry) });
  };
  return (
    <>
      <Button variant="default" leftSection={<Icon name="download" />} onClick={() => void save()}>
        {t('family.calendar.save')}
      </Button>
      {saving.notice}
    </>
  );
}

/** The yearly review: questions about what may have changed, and a check-in. */
export default function ReviewPage(): React.JSX.Element {
  const { t } = useTranslation('later');
  return (
    <OwnBackup>
      {({ backup, federation }) => (
        <Page title={t('family.yearly.title')} text={t('family.yearly.text', { label: backup.label })}>
          <SectionCard title={t('family.yearly.questions')}>
            <ol className="portal-kit-steps">
              {QUESTIONS.map((question) => (
                <li key={question}>
                  {t(
                    `family.yearly.${question === 'papers' && backup.heirs?.unlock !== 'phrase' ? 'letter' : question}`,
                  )}
                </li>
              ))}
            </ol>
            <Group gap="sm">
              <Button variant="light" component={Link} to={`/backups/${backup.backupId}/family`}>
                {t('family.conditions.title')}
              </Button>
              <Button variant="default" component={Link} to="/backups">
                {t('family.yearly.toBackups')}
              </Button>
            </Group>
          </SectionCard>
          <SectionCard title={t('family.yearly.hereTitle')} text={t('family.yearly.hereText')}>
            <CheckInButton backups={[backup]} federation={federation} />
          </SectionCard>
          <SectionCard title={t('family.calendar.heading')}>
            <Text>{t('family.calendar.why')}</Text>
            <Group>
              <CalendarButton backup={backup} />
            </Group>
          </SectionCard>
        </Page>
      )}
    </OwnBackup>
  );
}
