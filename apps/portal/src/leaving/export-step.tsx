import { Alert, Button, Stack } from '@mantine/core';
import type { BrowserClient, CallOptions, FederationView } from '@wardkeep/client/browser';
import { sixWords, systemRng } from '@wardkeep/crypto/internal';
import { CopyText, ErrorNotice, Icon, SectionCard, useSaving } from '@wardkeep/ui';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { keptIdentities } from '../backups/enrolment/enrolled-identity.js';
import { useTask } from '../device/use-task.js';
import { Film } from '../transfer/film.js';
import { framesOfExport } from '../transfer/frames.js';
import type { LastExport } from './last-export.js';

interface ExportStepProps {
  readonly federationId: FederationView['federationId'];
  /** Its words are used again, so that they open whichever copy she has carried over. */
  readonly last: LastExport | null;
  readonly onExported: (exported: LastExport) => void;
}

/** Offers the keys as text, as a file and as QR codes. The words are generated, so that the page needs no field for a secret. */
export function ExportStep({ federationId, last, onExported }: ExportStepProps): React.JSX.Element {
  const { t } = useTranslation('later');
  const task = useTask();
  const saving = useSaving();
  const [words] = useState(() => last?.words ?? sixWords(systemRng.bytes(32)));
  const [text, setText] = useState<string | null>(null);
  const [frames, setFrames] = useState<readonly string[] | null>(null);
  const exportAs = async (form: 'file' | 'move', client: BrowserClient, options: CallOptions) => {
    const { backups, enrolments } = await client.overview();
    const names = keptIdentities(backups, enrolments);
    return client.exportFederation({ federationId, passphrase: words.join(' '), form, names }, options);
  };
  // A step of its own: browsers copy and save only right after a tap, and the encryption takes seconds.
  const start = (): void =>
    void task.run(async (client, options) => {
      const exported = await exportAs('file', client, options);
      onExported({ words, holdings: exported.holdings });
      setText(exported.text);
    });
  const showCodes = (): void =>
    void task.run(async (client, options) =>
      setFrames(await framesOfExport(exportAs('move', client, options).then(({ text }) => text))),
    );
  return (
    <SectionCard title={t('leave.outTitle')} text={t('leave.outText')}>
      {text === null ? (
        <Button variant={last === null ? 'filled' : 'default'} loading={task.isRunning} onClick={start}>
          {t('leave.start')}
        </Button>
      ) : (
        <Stack gap="sm">
          <CopyText text={text} label={t('leave.copy')} />
          <Button
            size="sm"
            variant="default"
            leftSection={<Icon name="download" size={16} />}
            onClick={() => saving.download({ name: 'wardkeep-device.txt', type: 'text/plain', content: text })}
          >
            {t('leave.save')}
          </Button>
          {saving.notice}
          {frames === null ? (
            <Button size="sm" variant="default" loading={task.isRunning} onClick={showCodes}>
              {t('leave.codes')}
            </Button>
          ) : (
            <Alert color="yellow" variant="light" icon={<Icon name="warning" />}>
              {t(frames.length === 0 ? 'transfer.tooLong' : 'transfer.alone')}
            </Alert>
          )}
          {frames === null || frames.length === 0 ? null : <Film frames={frames} />}
        </Stack>
      )}
      <ErrorNotice error={task.error} />
    </SectionCard>
  );
}
