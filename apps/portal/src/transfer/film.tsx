import { Button, Group, Stack, Text } from '@mantine/core';
import { QrCode } from '@wardkeep/ui';
import { useEffect, useState } from 'react';
import { useTranslation } from 'react-i18next';

const EVERY_MS = 250;

const isCalm = (): boolean => window.matchMedia('(prefers-reduced-motion: reduce)').matches;

/** Loops through the frames. */
export function Film({ frames }: { readonly frames: readonly string[] }): React.JSX.Element {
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
