import { Button, Loader, Stack, Text } from '@mantine/core';
import { useQuery } from '@tanstack/react-query';
import type { DeviceOverview, FederationView } from '@wardkeep/client/browser';
import { ErrorNotice, Page, SectionCard } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';
import { StatusLine } from '../backups/list/status-line.js';
import { type Checked, findingsOf, itemsOf } from '../backups/notices/findings.js';
import { Ranked } from '../backups/notices/ranked.js';
import { useBackupNotices } from '../backups/notices/use-backup-notices.js';
import { useChecked } from '../backups/use-check-up.js';
import { LeaveTask } from '../leaving/leave-task.js';
import { useRefreshed } from '../leaving/use-refreshed.js';
import { unrestoredQuery } from '../recovery/unrestored-query.js';
import { OwnCopy, useDestination } from './destination.js';

interface KeysPageProps {
  readonly overview: DeviceOverview;
  /** Those with keys at this address. */
  readonly federations: readonly FederationView[];
  /** The opened link, if it asks for more than this page does. */
  readonly fragment: string | null;
  readonly code: string;
}

/** The link may be someone else's, such as a relative's kit, so she may follow it without moving her own keys. */
function OpenedLink({ overview, fragment, code }: KeysPageProps & { readonly fragment: string }): React.JSX.Element {
  const { t } = useTranslation('guardianPage');
  const { federation, link, error } = useDestination(overview.federations, fragment);
  return (
    <SectionCard title={t('guardianPage.linkTitle')}>
      {federation === undefined && error === null ? <Loader role="status" aria-label={t('shell.loading')} /> : null}
      {federation === undefined ? <ErrorNotice error={error} /> : null}
      {federation !== undefined && link === null ? <OwnCopy {...{ federation, code }} /> : null}
      {link === null ? null : (
        <>
          <Text style={{ overflowWrap: 'anywhere' }}>
            {t('guardianPage.linkText', { home: federation?.home?.url })}
          </Text>
          <Button component="a" href={link} rel="noreferrer">
            {t('guardianPage.linkOpen')}
          </Button>
        </>
      )}
    </SectionCard>
  );
}

function Status(props: { readonly checked: Checked; readonly overview: DeviceOverview }): React.JSX.Element {
  const { checked, overview } = props;
  const { federation } = checked;
  const items = itemsOf(checked, overview);
  const isAlarmed = findingsOf(checked, overview).some(({ kind }) => kind !== 'unchecked');
  return (
    <Stack gap="xs">
      <Text fw={650} style={{ overflowWrap: 'anywhere' }}>
        {federation.name}: {items.map(({ backup }) => backup.label).join(', ')}
      </Text>
      <StatusLine {...{ federation, overview, items, isAlarmed }} />
    </Stack>
  );
}

/** For a browser with keys at this address: the check-up with its alarms and vetoes, and the way to the home. */
export function KeysPage(props: KeysPageProps): React.JSX.Element {
  const { overview, federations, fragment } = props;
  const { t } = useTranslation('guardianPage');
  const withBackups = federations.filter(({ federationId }) =>
    overview.backups.some((backup) => backup.federationId === federationId),
  );
  const results = useChecked(withBackups, { asks: true });
  const notices = useBackupNotices(withBackups, overview);
  // A recovery whose take-over is unconfirmed has no backup to check up yet. Asking for its status confirms it, as in the app.
  useQuery(unrestoredQuery);
  useRefreshed(federations);
  return (
    <Page title={t('guardianPage.title')} text={t('guardianPage.text')}>
      <Ranked notices={notices} />
      {federations.map((federation) => (
        <LeaveTask key={federation.federationId} federation={federation} />
      ))}
      {fragment === null ? null : <OpenedLink {...props} fragment={fragment} />}
      {results.map((checked) => (
        <Status key={checked.federation.federationId} {...{ checked, overview }} />
      ))}
    </Page>
  );
}
