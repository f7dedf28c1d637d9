import { Alert, Button, Code, List, Stack, Text } from '@mantine/core';
import { useMutation } from '@tanstack/react-query';
import { encodeHex, sha256 } from '@wardkeep/crypto/internal';
import type { ShareFilesResponse } from '@wardkeep/protocol/internal';
import { ErrorNotice, Icon, Page, saveFile, SectionCard, useFormat } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';
import { useAdminQuery, useFederation } from '../../api/queries.js';
import { send } from '../../api/request.js';
import { Loading } from '../../shell/loading.js';
import { MakeShareFile } from './make-share-file.js';
import { ARCHIVE, restoreSteps } from './restore-steps.js';
import { ShareScheduleForm } from './share-schedule.js';

/** Instructions for restoring this guardian on another machine, to keep with the share file. */
function RestoreCard({
  setup,
  emergencyDigest,
}: Pick<ShareFilesResponse, 'setup' | 'emergencyDigest'>): React.JSX.Element {
  const { t } = useTranslation();
  const values = { url: setup.publicUrl, port: setup.port, software: setup.software, archive: ARCHIVE };
  const steps = restoreSteps(setup).map(({ name, lines = [] }) => ({
    text: t(`shareFiles.steps.${name}`, values),
    commands: lines.join('\n'),
  }));
  const inBrowser = t('shareFiles.restoreInBrowser', values);
  const save = (): void => {
    const numbered = steps.map(({ text, commands }, at) => `${String(at + 1)}. ${text}\n\n${commands}`.trim());
    const page = emergencyDigest === null ? [] : [t('shareFiles.emergencyKept', { digest: emergencyDigest })];
    const parts = [t('shareFiles.restoreTitle', values), inBrowser, ...numbered, t('shareFiles.afterRestore'), ...page];
    saveFile('wardkeep-restore.txt', 'text/plain', `${parts.join('\n\n')}\n`);
  };
  return (
    <SectionCard title={t('shareFiles.restore')} text={t('shareFiles.restoreText')}>
      <Stack>
        <div>
          <Button variant="default" leftSection={<Icon name="download" />} onClick={save}>
            {t('shareFiles.restoreSave')}
          </Button>
        </div>
        <Text size="sm">{inBrowser}</Text>
        <List type="ordered" size="sm" spacing="sm" styles={{ itemWrapper: { display: 'block' } }}>
          {steps.map(({ text, commands }) => (
            <List.Item key={text}>
              {text}
              {commands === '' ? null : (
                <Code block mt={4} style={{ whiteSpace: 'pre-wrap', overflowWrap: 'anywhere' }}>
                  {commands}
                </Code>
              )}
            </List.Item>
          ))}
        </List>
        <Text size="sm">{t('shareFiles.afterRestore')}</Text>
      </Stack>
    </SectionCard>
  );
}

/** Saves the offline recovery page, to keep with the share file, and shows its digest for a later integrity check. */
function EmergencyPageCard(): React.JSX.Element {
  const { t } = useTranslation();
  const save = useMutation({
    mutationFn: async () => {
      const page = new Uint8Array(await (await send('emergencyPage')).arrayBuffer());
      saveFile('wardkeep-emergency.html', 'application/octet-stream', page);
      return encodeHex(sha256(page));
    },
  });
  return (
    <SectionCard title={t('shareFiles.emergency')} text={t('shareFiles.emergencyText')}>
      <Stack gap="sm">
        <ErrorNotice error={save.error} />
        {save.data === undefined ? null : (
          <div role="status">
            <Text size="sm">{t('shareFiles.emergencyDigest')}</Text>
            <Text className="ward-mono" size="sm" style={{ overflowWrap: 'anywhere' }}>
              {save.data}
            </Text>
          </div>
        )}
        <div>
          <Button
            variant="default"
            leftSection={<Icon name="download" />}
            loading={save.isPending}
            onClick={() => save.mutate()}
          >
            {t('shareFiles.emergencySave')}
          </Button>
        </div>
      </Stack>
    </SectionCard>
  );
}

export default function ShareFilesPage(): React.JSX.Element {
  const { t } = useTranslation();
  const format = useFormat();
  const files = useAdminQuery('shareFiles', { everyMs: 30_000 });
  const found = files.data;
  // A file made with outdated keys would restore nothing.
  const isOutdated = useFederation().data?.outdatedKeysEpoch !== undefined;
  return (
    <Page title={t('shareFiles.title')} text={t('shareFiles.text')}>
      <ErrorNotice error={files.error} />
      {files.isPending ? <Loading /> : null}
      {found === undefined || isOutdated ? null : (
        <>
          {found.problem === null ? null : (
            <Alert color="red" icon={<Icon name="warning" />} title={t('shareFiles.failed')} role="alert">
              {found.problem}
            </Alert>
          )}
          <Text role="status">
            {found.last === null
              ? t('shareFiles.never')
              : t('shareFiles.last', { time: format.time(found.last.at), count: found.since })}
          </Text>
          <MakeShareFile />
          <ShareScheduleForm key={JSON.stringify(found.schedule)} schedule={found.schedule} />
        </>
      )}
      <EmergencyPageCard />
      {found === undefined ? null : <RestoreCard setup={found.setup} emergencyDigest={found.emergencyDigest} />}
    </Page>
  );
}
