import { Alert, Button, Checkbox, Text } from '@mantine/core';
import { useQueryClient } from '@tanstack/react-query';
import { ageRecipientOf } from '@wardkeep/crypto/internal';
import { type CopiesResponse, describeStorage } from '@wardkeep/operator';
import { parseRescueSheet } from '@wardkeep/protocol/internal';
import { ErrorNotice, Hint, Icon, Page, RescueSheetInput, SectionCard, useFormat } from '@wardkeep/ui';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { Link, useNavigate } from 'react-router';
import { send } from '../../../api/request.js';
import { useAction } from '../../../api/use-action.js';
import { ConfirmButton } from '../../../shell/confirm-button.js';
import { Loading } from '../../../shell/loading.js';
import { useStepUp } from '../../auth/step-up.js';
import { CopiesCard } from './copies-card.js';
import { copyStateOf, isSetUp } from './copy-state.js';
import { CopyStatus } from './copy-status.js';
import { openNewestCopy } from './open-newest-copy.js';
import { useUnfinishedSheet } from './unfinished-sheet.js';
import { useCopies } from './use-copies.js';

interface Opened {
  readonly createdAt: number;
  /** The storage in the sheet's QR code. Null if the sheet was typed. */
  readonly named: string | null;
}

/** A QR code holds only the start of a very long name. */
const isSameStorage = (named: string, storage: string): boolean => named.slice(0, 250) === storage.slice(0, 250);

function Passed({ opened, storage }: { readonly opened: Opened; readonly storage: string }): React.JSX.Element {
  const { t } = useTranslation();
  const format = useFormat();
  return (
    <>
      <Alert color="green" icon={<Icon name="check" />} role="status">
        {t('copies.drill.passed', { time: format.time(opened.createdAt) })}
      </Alert>
      {opened.named === null || isSameStorage(opened.named, storage) ? null : (
        <Alert color="orange" icon={<Icon name="warning" />}>
          <Text size="sm">{t('copies.drill.otherStorage')}</Text>
          <Link to="/rescue-sheet">{t('copies.goals.sheet')}</Link>
        </Alert>
      )}
      <Button component={Link} to="/share-files">
        {t('common.done')}
      </Button>
    </>
  );
}

/** Withdraws the copies first, because the guardian may never finish the remedy. */
function GiveUp(props: { readonly reason: 'sheet-lost' | 'locked-out'; readonly next: string }): React.JSX.Element {
  const { t } = useTranslation();
  const { reason, next } = props;
  const navigate = useNavigate();
  const report = useAction('recordFailedDrill', { refetch: ['copies', 'survival', 'conditions'] });
  return (
    <>
      <ConfirmButton
        label={t(`copies.drill.${reason}`)}
        question={t('copies.drill.giveUp')}
        yes={t('copies.drill.giveUpYes')}
        loading={report.isPending}
        onYes={() => report.mutate({ body: { reason } }, { onSuccess: () => void navigate(next) })}
      />
      <ErrorNotice error={report.error} />
    </>
  );
}

/** The node fetches the copy's start, because a downloaded file could be large and would stay on the phone. */
function Drill({ status }: { readonly status: CopiesResponse }): React.JSX.Element {
  const { t } = useTranslation();
  const queries = useQueryClient();
  const withStepUp = useStepUp();
  const [, setUnfinished] = useUnfinishedSheet(status.fingerprint);
  const [isSeen, setSeen] = useState(false);
  const [opened, setOpened] = useState<Opened | null>(null);
  const [newest] = status.copies;
  if (!isSetUp(status) || status.storage === null || newest === undefined) return <CopiesCard status={status} />;
  const storage = describeStorage(status.storage);
  if (opened !== null) return <Passed opened={opened} storage={storage} />;
  const test = async (text: string): Promise<void> => {
    const sheet = parseRescueSheet(text);
    try {
      const { createdAt } = await withStepUp(() => openNewestCopy(sheet));
      const recipient = await ageRecipientOf(sheet.identity);
      await withStepUp(() => send('recordDrill', { body: { recipient } }));
      // She now knows which of her sheets counts.
      setUnfinished(null);
      setOpened({ createdAt, named: sheet.storage });
    } finally {
      sheet.identity.wipe();
      void queries.invalidateQueries();
    }
  };
  const isFixed = status.storage.kind === 'node-file';
  return (
    <>
      {copyStateOf(status) === 'doubted' ? <CopyStatus status={status} /> : null}
      <SectionCard title={t('copies.drill.signIn')}>
        <Text>{t(isFixed ? 'copies.drill.reachText' : 'copies.drill.signInText')}</Text>
        <Text className="ward-mono" size="sm">
          {storage}
          <br />
          <strong>{newest.name}</strong>
        </Text>
        <Checkbox
          label={t('copies.drill.seen')}
          checked={isSeen}
          onChange={(event) => setSeen(event.currentTarget.checked)}
        />
        <GiveUp reason="locked-out" next={isFixed ? '/share-files' : '/storage'} />
      </SectionCard>
      <SectionCard title={t('copies.drill.scan')} text={t(isSeen ? 'copies.drill.scanText' : 'copies.drill.first')}>
        {isSeen ? <RescueSheetInput onText={test} /> : null}
        {isSeen ? <Hint>{t('copies.drill.mistyped')}</Hint> : null}
        <GiveUp reason="sheet-lost" next="/rescue-sheet" />
      </SectionCard>
    </>
  );
}

/** The yearly proof that the guardian can still reach her storage, and that her sheet opens what is there. */
export default function DrillPage(): React.JSX.Element {
  const { t } = useTranslation();
  const { data: status, error, isPending } = useCopies();
  return (
    <Page title={t('copies.drill.title')} text={t('copies.drill.text')}>
      <ErrorNotice error={error} />
      {isPending ? <Loading /> : null}
      {status === undefined ? null : <Drill status={status} />}
    </Page>
  );
}
