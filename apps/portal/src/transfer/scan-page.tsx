import { checkSeedPhrase } from '@wardkeep/client/internal';
import { Button, Group, Progress, Text, TextInput } from '@mantine/core';
import { AS_TYPED, ErrorText, Icon, Page, QrReader, SectionCard } from '@wardkeep/ui';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { Link } from 'react-router';
import { useDetour } from './bring-key.js';
import { collectFrame, isFrame, textOf, type Collected } from './frames.js';
import { MoveResult } from './move-result.js';
import { TakeOverForm } from './take-over.js';

/** Asks for the transfer words. Accepts numbering, capitals and four-letter prefixes. */
function Words({ exported, onDone }: { readonly exported: string; readonly onDone: () => void }): React.JSX.Element {
  const { t } = useTranslation('later');
  const [typed, setTyped] = useState('');
  const passphrase = checkSeedPhrase(typed).words.join(' ');
  return (
    <SectionCard title={t('transfer.words')} text={t('transfer.typeText')}>
      <TakeOverForm
        onImport={(client, replace, options) => client.importMove(exported, { passphrase, replace }, options)}
        isDisabled={passphrase === ''}
        onDone={onDone}
      >
        <TextInput
          label={t('transfer.typed')}
          {...AS_TYPED}
          autoComplete="off"
          value={typed}
          onChange={(event) => setTyped(event.currentTarget.value)}
        />
      </TakeOverForm>
    </SectionCard>
  );
}

/** Scans and imports the state that the old device shows. */
export default function ScanPage(): React.JSX.Element {
  const { t } = useTranslation('later');
  const detour = useDetour();
  const [collected, setCollected] = useState<Collected | null>(null);
  const [isDone, setDone] = useState(false);
  const [isForeign, setForeign] = useState(false);
  const exported = textOf(collected);
  const [read, count] = [collected?.parts.size ?? 0, collected?.count ?? 1];
  const take = (text: string): void => {
    setForeign(!isFrame(text));
    setCollected((before) => collectFrame(before, text));
  };
  const finish = (): void => {
    setCollected(null);
    setDone(true);
  };
  if (isDone) {
    return (
      <Page title={t('transfer.scan')}>
        <MoveResult />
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
