import { Alert, Button, Group, Stack, Text } from '@mantine/core';
import { sixWords, systemRng } from '@wardkeep/crypto/internal';
import { ErrorNotice, Icon, Page, QrCode, SecretWords, SectionCard } from '@wardkeep/ui';
import { useEffect, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { Link } from 'react-router';
import { useTask } from '../device/use-task.js';
import { framesOf } from './frames.js';

const EVERY_MS = 250;

const isCalm = (): boolean => window.matchMedia('(prefers-reduced-motion: reduce)').matches;

/** Loops through the frames. */
function Film({ frames }: { readonly frames: readonly string[] }): React.JSX.Element {
  const { t } = useTranslation('later');
  const [at, setAt] = useState(0);
  const [isMoving, setMoving] = useState(() => !isCalm());
  const count = frames.length;
  useEffect(() => {
    if (!isMoving) return undefined;
    const timer = setInterval(() => setAt((before) => (before + 1) % count), EVERY_MS);
    return () => clearInterval(timer);
  }, [isMoving, count]);
  const name = t('transfer.code', { place: at + 1, count });
  return (
    <Stack gap="md">
      <QrCode text={frames[at] ?? ''} label={name} />
      <Text ta="center" size="sm" c="dimmed">
        {name}
      </Text>
      <Group justify="center">
        <Button variant="default" onClick={() => setMoving(!isMoving)}>
          {t(isMoving ? 'transfer.stop' : 'transfer.play')}
        </Button>
        {isMoving ? null : (
          <Button variant="light" onClick={() => setAt((at + 1) % count)}>
            {t('transfer.next')}
          </Button>
        )}
      </Group>
    </Stack>
  );
}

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
      setShown({ words, frames: framesOf(await client.exportMove(words.join(' '), options)) });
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
