import { Button, Group, Progress, Text, TextInput } from '@mantine/core';
import type { ImportPreview } from '@wardkeep/client/browser';
import { AS_TYPED, ErrorText, Icon, Page, QrReader, SectionCard } from '@wardkeep/ui';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { Link } from 'react-router';
import { useDetour } from './bring-key.js';
import { collectFrame, isFrame, textOf, type Collected } from './frames.js';
import { ImportForm } from './import-form.js';
import { MoveResult } from './move-result.js';

interface WordsProps {
  readonly exported: string;
  readonly onDone: (imported: ImportPreview) => void;
}

/** Asks for the transfer words. */
function Words({ exported, onDone }: WordsProps): React.JSX.Element {
  const { t } = useTranslation('later');
  const [passphrase, setPassphrase] = useState('');
  return (
    <ImportForm
      title={t('transfer.words')}
      text={t('transfer.typeText')}
      onPreview={(client, options) => client.previewMove(exported, { passphrase }, options)}
      onImport={(client, options) => client.importMove(exported, { passphrase }, options)}
      isDisabled={passphrase === ''}
      onDone={onDone}
    >
      <TextInput
        label={t('transfer.typed')}
        {...AS_TYPED}
        autoComplete="off"
        value={passphrase}
        onChange={(event) => setPassphrase(event.currentTarget.value)}
      />
    </ImportForm>
  );
}

/** Scans and imports the state that the old device shows. */
export default function ScanPage(): React.JSX.Element {
  const { t } = useTranslation('later');
  const detour = useDetour();
  const [collected, setCollected] = useState<Collected | null>(null);
  const [imported, setImported] = useState<ImportPreview | null>(null);
  const [isForeign, setForeign] = useState(false);
  const exported = textOf(collected);
  const [read, count] = [collected?.parts.size ?? 0, collected?.count ?? 1];
  const take = (text: string): void => {
    setForeign(!isFrame(text));
    setCollected((before) => collectFrame(before, text));
  };
  const finish = (preview: ImportPreview): void => {
    setCollected(null);
    setImported(preview);
  };
  if (imported !== null) {
    return (
      <Page title={t('transfer.scan')}>
        <MoveResult imported={imported} />
      </Page>
    );
  }
  return (
    <Page title={t('transfer.scan')} text={t('transfer.scanText')}>
      {exported === null ? (
        <SectionCard title={t('transfer.codes')}>
          <QrReader isSeries onText={take} />
          {isForeign ? <ErrorText>{t('transfer.foreign')}</ErrorText> : null}
          <Progress value={(100 * read) / count} size="lg" aria-label={t('transfer.codes')} />
          <Text role="status">{read === 0 ? t('transfer.readNothing') : t('transfer.read', { read, count })}</Text>
        </SectionCard>
      ) : (
        <Words exported={exported} onDone={finish} />
      )}
      <Group>
        <Button
          size="lg"
          variant="default"
          leftSection={<Icon name="back" />}
          component={Link}
          to="/move"
          state={detour}
        >
          {t('shell.back')}
        </Button>
        {collected === null ? null : (
          <Button size="lg" variant="default" leftSection={<Icon name="refresh" />} onClick={() => setCollected(null)}>
            {t('transfer.again')}
          </Button>
        )}
      </Group>
    </Page>
  );
}
