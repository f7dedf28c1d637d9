import { Alert, Text } from '@mantine/core';
import { Icon, useFormat } from '@wardkeep/ui';
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import type { UnfinishedSheet } from './unfinished-sheet.js';

export function UnfinishedNotice(props: {
  readonly sheet: UnfinishedSheet | null;
  readonly children?: ReactNode;
}): React.JSX.Element | null {
  const { t } = useTranslation();
  const format = useFormat();
  if (props.sheet === null) return null;
  return (
    <Alert color="orange" icon={<Icon name="warning" />} title={t('copies.unfinished.title')}>
      <Text size="sm">{t('copies.unfinished.text', { time: format.time(props.sheet.madeAt) })}</Text>
      {props.children}
    </Alert>
  );
}
