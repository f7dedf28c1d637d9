import { Alert, Button, Text } from '@mantine/core';
import { useMutation, useQuery } from '@tanstack/react-query';
import {
  PAUSE_API,
  PAUSE_PATH,
  PAUSE_SCHEME,
  PAUSE_STATUS_PATH,
  type PauseResponse,
} from '@wardkeep/protocol/internal';
import { Page, useFormat } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';
import { Link, useParams } from 'react-router';
import { Waiting } from '../shell/waiting.js';

/** Asks the guardian that mailed the link, which is the one at this address. */
async function send(path: string, token: string): Promise<PauseResponse> {
  const headers = { 'Content-Type': 'application/json', Authorization: `${PAUSE_SCHEME} ${btoa(encodeURI(token))}` };
  const response = await fetch(`.${path}`, { method: 'POST', headers, body: JSON.stringify({ token }) });
  return PAUSE_API.pauseByLink.response.parse(await response.json());
}

function PauseForm({ token }: { readonly token: string }): React.JSX.Element {
  const { t } = useTranslation('guardianPage');
  const format = useFormat();
  const status = useQuery({ queryKey: ['pause', token], queryFn: () => send(PAUSE_STATUS_PATH, token) });
  const pause = useMutation({ mutationFn: () => send(PAUSE_PATH, token) });
  if (!status.isFetched) return <Waiting />;
  const { page, until = null } = pause.data ?? status.data ?? {};
  const button = page === undefined ? t('pauseLink.title') : page.button;
  return (
    <Page title={page?.title ?? t('pauseLink.title')}>
      <Text role="status">{page?.text.replace('{date}', until === null ? '' : format.time(until))}</Text>
      {page === undefined || pause.isError ? <Alert color="red">{t('pauseLink.failed')}</Alert> : null}
      {button === null ? null : (
        <Button size="lg" loading={pause.isPending} onClick={() => pause.mutate()}>
          {button}
        </Button>
      )}
      {[...(page?.advice ?? []), ...(page?.guardians ?? [])].map((line) => (
        <Text key={line}>{line}</Text>
      ))}
      <Button variant="default" component={Link} to="/backups">
        {t('backups.title')}
      </Button>
    </Page>
  );
}

/** The page behind a warning's link, for a browser that keeps an offline copy and so never shows the node's own page. */
export default function PausePage(): React.JSX.Element {
  const { token = '' } = useParams();
  return <PauseForm key={token} token={token} />;
}
