import { List, Text } from '@mantine/core';
import { PublicWords, SectionCard } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';

const TO_BRING = ['death', 'identity', 'appointment'] as const;

/** This device's six words, and what to say and bring to the guardians. */
export function WordsCard({
  words,
  say,
}: {
  readonly words: readonly string[];
  readonly say: string;
}): React.JSX.Element {
  const { t } = useTranslation();
  return (
    <>
      <SectionCard title={t('votes.wordsTitle')} text={t('votes.wordsText')}>
        <PublicWords kind="verification" words={words} label={t('votes.wordsTitle')} />
      </SectionCard>
      <SectionCard title={t('votes.sayTitle')}>
        <Text>{say}</Text>
        <Text fw={600}>{t('heirs.bring')}</Text>
        <List>
          {TO_BRING.map((kind) => (
            <List.Item key={kind}>{t(`heirs.toBring.${kind}`)}</List.Item>
          ))}
        </List>
      </SectionCard>
    </>
  );
}
