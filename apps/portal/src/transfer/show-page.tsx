import { Alert, Button, Group } from '@mantine/core';
import { sixWords, systemRng } from '@wardkeep/crypto/internal';
import { ErrorNotice, Icon, Page, SecretWords, SectionCard } from '@wardkeep/ui';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { Link } from 'react-router';
import { useTask } from '../device/use-task.js';
import { Film } from './film.js';
import { framesOfExport } from './frames.js';

/** Shows this device's state as QR codes, encrypted with one-time words. */
export default function ShowPage(): React.JSX.Element {
  const { t } = useTranslation('later');
  const task = useTask();
  const [shown, setShown] = useState<{ readonly words: readonly string[]; readonly frames: readonly string[] } | null>(
    null,
  );
  const show = (): void => {
    void task.run(async (client, options) => {
      const words = sixWords(systemRng.bytes(32));
      setShown({ words, frames: await framesOfExport(client.exportMove(words.join(' '), options)) });
    });
  };
  return (
    <Page title={t('transfer.show')} text={t('transfer.showText')}>
      <Alert color="yellow" variant="light" icon={<Icon name="warning" />}>
        {t(shown?.frames.length === 0 ? 'transfer.tooLong' : 'transfer.alone')}
      </Alert>
      <ErrorNotice error={task.error} />
      {shown === null ? (
        <Group>
          <Button size="lg" loading={task.isRunning} onClick={show}>
            {t('transfer.start')}
          </Button>
        </Group>
      ) : null}
      {shown === null || shown.frames.length === 0 ? null : (
        <>
          <SectionCard title={t('transfer.codes')} text={t('transfer.codesText')}>
            <Film frames={shown.frames} />
          </SectionCard>
          <SectionCard title={t('transfer.words')} text={t('transfer.wordsText')}>
            <SecretWords kind="other" words={shown.words} label={t('transfer.words')} />
          </SectionCard>
          <SectionCard title={t('transfer.keep')} text={t('transfer.keepText')} />
        </>
      )}
      <Button size="lg" variant="default" leftSection={<Icon name="back" />} component={Link} to="/move">
        {t('shell.back')}
      </Button>
    </Page>
  );
}
