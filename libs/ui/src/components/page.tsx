/** A page's heading and content. Sets the tab title, and takes the focus after navigation. */
import { Group, Stack, Text, Title } from '@mantine/core';
import { type ReactNode, useEffect, useRef } from 'react';
import { useTranslation } from 'react-i18next';

interface PageProps {
  readonly title: string;
  readonly text?: string;
  /** Wizard position: the step number, from 1, and the total. */
  readonly step?: readonly [number, number] | undefined;
  /** Shown opposite the heading. */
  readonly aside?: ReactNode;
  readonly children?: ReactNode;
}

export function Page({ title, text, step, aside, children }: PageProps): React.JSX.Element {
  const { t } = useTranslation('ui');
  const heading = useRef<HTMLHeadingElement>(null);
  useEffect(() => {
    document.title = t('pageTitle', { title });
  }, [t, title]);
  useEffect(() => {
    if (document.body.dataset.visited === 'true') heading.current?.focus({ preventScroll: true });
    document.body.dataset.visited = 'true';
  }, []);
  return (
    <Stack gap="lg">
      <Group justify="space-between" align="flex-start" gap="md">
        <div style={{ flex: '1 1 16rem' }}>
          {step === undefined ? null : (
            <Text size="sm" fw={600} c="dimmed">
              {t('step', { at: step[0], of: step[1] })}
            </Text>
          )}
          <Title order={1} ref={heading} tabIndex={-1} style={{ outline: 'none' }}>
            {title}
          </Title>
          {text === undefined ? null : (
            <Text c="dimmed" mt={6} maw="42rem">
              {text}
            </Text>
          )}
        </div>
        {aside}
      </Group>
      {children}
    </Stack>
  );
}
