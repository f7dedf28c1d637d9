import { Alert, Button, Checkbox, FileButton, Progress, Text } from '@mantine/core';
import { useMutation, useQueryClient } from '@tanstack/react-query';
import type { CheckedDownload } from '@wardkeep/operator';
import { ErrorNotice, Icon, SectionCard, useFormat } from '@wardkeep/ui';
import { useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useAdminQuery } from '../../api/queries.js';
import { send } from '../../api/request.js';
import { useAction } from '../../api/use-action.js';
import { ConfirmButton } from '../../shell/confirm-button.js';
import { digestFile } from './digest-file.js';

const AFFECTED = ['shareFiles', 'survival', 'conditions'];

/** Says what the download holds and when the node last saw it, because the node cannot look again. */
function Checked({ file, added }: { readonly file: CheckedDownload; readonly added: number }): React.JSX.Element {
  const { t } = useTranslation();
  const format = useFormat();
  const { at, checkedAt, upTo } = file;
  const isWhole = upTo !== null && added === 0;
  return (
    <Alert color={isWhole ? 'green' : 'yellow'} icon={<Icon name={isWhole ? 'check' : 'warning'} />} role="status">
      {t('downloads.counts', { time: format.time(at), date: format.date(checkedAt) })}{' '}
      {upTo === null ? t('downloads.incomplete') : t('downloads.holds', { time: format.time(upTo) })}{' '}
      {added === 0 ? null : t('downloads.added', { count: added })}
    </Alert>
  );
}

function ShowFile(): React.JSX.Element {
  const { t } = useTranslation();
  const queries = useQueryClient();
  const forgetChoice = useRef<() => void>(null);
  const [isDeclared, setDeclared] = useState(false);
  const [progress, setProgress] = useState(0);
  const check = useMutation({
    mutationFn: async (file: File) => {
      setProgress(0);
      const digests = await digestFile(file, setProgress);
      await send('checkDownload', { body: { ...digests, isInAnotherBuilding: true } });
    },
    onSuccess: () => setDeclared(false),
    // A refused file may have been the one that counted.
    onSettled: async () => {
      forgetChoice.current?.();
      await Promise.all(AFFECTED.map((key) => queries.invalidateQueries({ queryKey: [key] })));
    },
  });
  return (
    <>
      <Checkbox
        label={t('downloads.building')}
        checked={isDeclared}
        disabled={check.isPending}
        onChange={(event) => setDeclared(event.currentTarget.checked)}
      />
      {check.isPending ? <Progress value={100 * progress} aria-label={t('downloads.reading')} /> : null}
      <ErrorNotice error={check.error} />
      <div>
        <FileButton resetRef={forgetChoice} onChange={(file) => file && check.mutate(file)}>
          {(button) => (
            <Button {...button} disabled={!isDeclared} loading={check.isPending}>
              {t('downloads.choose')}
            </Button>
          )}
        </FileButton>
      </div>
    </>
  );
}

/** The step after a download. The node remembers what it sent, so the step survives a reload or a change of device. */
export function CheckDownload(): React.JSX.Element | null {
  const { t } = useTranslation();
  const format = useFormat();
  const { checked = null, uncheckedAt = null, kept = null } = useAdminQuery('shareFiles').data ?? {};
  const withdraw = useAction('withdrawDownload', { refetch: AFFECTED });
  const counted = checked?.isOutdated === false ? checked : null;
  if (counted === null && uncheckedAt === null) return null;
  return (
    <SectionCard title={t('downloads.title')}>
      {counted === null ? null : <Checked file={counted} added={kept?.at === counted.at ? kept.since : 0} />}
      {uncheckedAt === null ? null : (
        <Text fw={650}>{t('downloads.unchecked', { time: format.time(uncheckedAt) })}</Text>
      )}
      <Text size="sm">{t(uncheckedAt === null ? 'downloads.again' : 'downloads.text')}</Text>
      <ShowFile />
      {counted === null ? null : (
        <ConfirmButton
          label={t('downloads.lost.label')}
          question={t('downloads.lost.ask')}
          yes={t('downloads.lost.yes')}
          loading={withdraw.isPending}
          onYes={() => withdraw.mutate({})}
        />
      )}
      <ErrorNotice error={withdraw.error} />
    </SectionCard>
  );
}
