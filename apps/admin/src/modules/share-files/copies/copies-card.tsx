import { Button, Flex, Stack } from '@mantine/core';
import { type CopiesResponse, describeStorage } from '@wardkeep/operator';
import { ErrorNotice, SectionCard, useFormat } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';
import { Link } from 'react-router';
import { useMe } from '../../../api/queries.js';
import { useAction } from '../../../api/use-action.js';
import { ConfirmButton } from '../../../shell/confirm-button.js';
import { Facts } from '../../../shell/facts.js';
import { NewerFilesNotice } from '../../survival/newer-files-notice.js';
import { TrashNotice } from '../../survival/trash-notice.js';
import { copyStateOf, isSetUp } from './copy-state.js';
import { CopyNow, CopyStatus, ScheduleOffer } from './copy-status.js';
import { StorageNotices } from './storage-notices.js';
import { UnfinishedNotice } from './unfinished-notice.js';
import { useUnfinishedSheet } from './unfinished-sheet.js';

interface StatusProps {
  readonly status: CopiesResponse;
}

function Actions({ status }: StatusProps): React.JSX.Element {
  const { t } = useTranslation();
  const stop = useAction('stopCopies', { refetch: ['copies', 'shareFiles', 'conditions'] });
  const isOn = isSetUp(status);
  const link = (to: string, label: string): React.JSX.Element => (
    <Button component={Link} to={to} variant={isOn ? 'default' : 'filled'}>
      {label}
    </Button>
  );
  return (
    <>
      {copyStateOf(status) === 'working' ? <ScheduleOffer /> : null}
      <Flex gap="sm" wrap="wrap" direction={{ base: 'column', xs: 'row' }}>
        {isOn ? (
          <>
            {status.copies.length === 0 ? null : link('/drill', t('copies.drill.title'))}
            {link('/rescue-sheet', t('copies.goals.sheet'))}
            {status.storage?.kind === 'node-file' ? null : link('/storage', t('copies.goals.storage'))}
            <CopyNow status={status} />
          </>
        ) : (
          link('/storage', t(copyStateOf(status) === 'stolen' ? 'copies.goals.sheet' : 'copies.goals.start'))
        )}
      </Flex>
      {status.sheet === null ? null : (
        <ConfirmButton
          label={t('copies.stop.label')}
          question={t('copies.stop.ask')}
          yes={t('copies.stop.yes')}
          loading={stop.isPending}
          onYes={() => stop.mutate({})}
        />
      )}
      <ErrorNotice error={stop.error} />
    </>
  );
}

/** The state of this guardian's copies, and the ways to change them. */
export function CopiesCard({ status }: StatusProps): React.JSX.Element {
  const { t } = useTranslation();
  const format = useFormat();
  const isAdmin = useMe().data?.role === 'admin';
  const [unfinished, setUnfinished] = useUnfinishedSheet(status.fingerprint);
  const { sheet, storage, copies } = status;
  // A request whose answer was lost may have put the unfinished sheet in use.
  const isUnused = sheet === null || sheet.setAt === unfinished?.formerSetAt;
  return (
    <SectionCard title={t('copies.title')} text={t('copies.text')}>
      <UnfinishedNotice sheet={unfinished}>
        <Stack gap="sm" mt="sm">
          <Link to="/rescue-sheet">{t('copies.unfinished.finish')}</Link>
          {isUnused ? (
            <Button variant="default" size="sm" onClick={() => setUnfinished(null)}>
              {t('copies.unfinished.discard')}
            </Button>
          ) : null}
        </Stack>
      </UnfinishedNotice>
      <CopyStatus status={status} />
      <StorageNotices status={status} />
      <NewerFilesNotice />
      {sheet === null || storage === null ? null : (
        <Facts
          facts={[
            [t('rescueSheet.storage'), describeStorage(storage)],
            [t('copies.facts.count'), format.number(copies.length)],
            [t('copies.facts.drilled'), format.date(sheet.drilledAt)],
          ]}
        />
      )}
      <TrashNotice />
      {isAdmin ? <Actions status={status} /> : null}
    </SectionCard>
  );
}
