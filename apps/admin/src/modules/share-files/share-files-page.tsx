import { Alert, Button, Code, Group, List, Stack, Text } from '@mantine/core';
import { useMutation } from '@tanstack/react-query';
import { encodeHex, sha256 } from '@wardkeep/crypto/internal';
import type { ShareFilesResponse } from '@wardkeep/operator';
import { OPENER_FILES } from '@wardkeep/protocol/internal';
import { ErrorNotice, Icon, Page, SectionCard, useSaving } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';
import { useAdminQuery, useFederation } from '../../api/queries.js';
import { send } from '../../api/request.js';
import { Loading } from '../../shell/loading.js';
import { hasLeft } from '../federation/find-self.js';
import { CopiesCard } from './copies/copies-card.js';
import { useCopies } from './copies/use-copies.js';
import { MakeShareFile } from './make-share-file.js';
import { ARCHIVE, restoreSteps } from './restore-steps.js';
import { ShareScheduleForm } from './share-schedule.js';
import { KeptCopy } from './kept-copy.js';

/** Instructions for restoring this guardian on another machine, to keep with the share file. */
function RestoreCard({
  setup,
  emergencyDigest,
}: Pick<ShareFilesResponse, 'setup' | 'emergencyDigest'>): React.JSX.Element {
  const { t } = useTranslation();
  const saving = useSaving();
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
    const text = `${parts.join('\n\n')}\n`;
    saving.download({ name: 'wardkeep-restore.txt', type: 'text/plain', content: text, text });
  };
  return (
    <SectionCard title={t('shareFiles.restore')} text={t('shareFiles.restoreText')}>
      <Stack>
        <div>
          <Button variant="default" leftSection={<Icon name="download" />} onClick={save}>
            {t('shareFiles.restoreSave')}
          </Button>
        </div>
        {saving.notice}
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

const EMERGENCY_FILES = [
  {
    route: 'emergencyPage',
    name: 'wardkeep-emergency.html',
    label: 'shareFiles.emergencySave',
    hint: 'shareFiles.emergencyDigest',
  },
  { route: 'opener', name: OPENER_FILES.opener, label: 'shareFiles.openerSave', hint: 'shareFiles.openerDigest' },
  {
    route: 'openingSpecification',
    name: OPENER_FILES.specification,
    label: 'shareFiles.specificationSave',
    hint: 'shareFiles.openerDigest',
  },
] as const;

/** Saves the tools for offline recovery, to keep with the share file, and shows digests for a later integrity check. */
function EmergencyCard(): React.JSX.Element {
  const { t } = useTranslation();
  const saving = useSaving();
  const save = useMutation({
    mutationFn: async ({ route, name }: (typeof EMERGENCY_FILES)[number]) => {
      const content = new Uint8Array(await (await send(route)).arrayBuffer());
      saving.download({ name, type: 'application/octet-stream', content });
      return encodeHex(sha256(content));
    },
  });
  return (
    <SectionCard title={t('shareFiles.emergency')} text={t('shareFiles.emergencyText')}>
      <Stack gap="sm">
        <Text size="sm">{t('shareFiles.openerText')}</Text>
        <ErrorNotice error={save.error} />
        {save.isSuccess ? (
          <div role="status">
            <Text size="sm">{t(save.variables.hint, { name: save.variables.name })}</Text>
            <Text className="ward-mono" size="sm" style={{ overflowWrap: 'anywhere' }}>
              {save.data}
            </Text>
          </div>
        ) : null}
        <Group gap="sm">
          {EMERGENCY_FILES.map((file) => (
            <Button
              key={file.name}
              variant="default"
              leftSection={<Icon name="download" />}
              loading={save.isPending && save.variables === file}
              onClick={() => save.mutate(file)}
            >
              {t(file.label)}
            </Button>
          ))}
        </Group>
        {saving.notice}
      </Stack>
    </SectionCard>
  );
}

export default function ShareFilesPage(): React.JSX.Element {
  const { t } = useTranslation();
  const files = useAdminQuery('shareFiles', { everyMs: 30_000 });
  const found = files.data;
  const copies = useCopies();
  const federation = useFederation().data;
  // A file made with outdated keys would restore nothing.
  const isOutdated = federation?.outdatedKeysEpoch !== undefined;
  return (
    <Page title={t('shareFiles.title')} text={t('shareFiles.text')}>
      <ErrorNotice error={files.error ?? copies.error} />
      {files.isPending ? <Loading /> : null}
      {found === undefined || isOutdated ? null : (
        <>
          {found.problem === null ? null : (
            <Alert color="red" icon={<Icon name="warning" />} title={t('shareFiles.failed')} role="alert">
              {found.problem}
            </Alert>
          )}
          {copies.data === undefined || hasLeft(federation?.config) ? null : <CopiesCard status={copies.data} />}
          {copies.data?.copies.length === 0 && found.checked?.isOutdated !== false && found.uncheckedAt === null ? (
            <Text role="status">
              <KeptCopy files={found} />
            </Text>
          ) : null}
          <MakeShareFile />
          {found.schedule === null && copies.data?.sheet ? null : (
            <ShareScheduleForm key={JSON.stringify(found.schedule)} schedule={found.schedule} />
          )}
        </>
      )}
      <EmergencyCard />
      {found === undefined ? null : <RestoreCard setup={found.setup} emergencyDigest={found.emergencyDigest} />}
    </Page>
  );
}
