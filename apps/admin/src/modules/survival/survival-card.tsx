import { List, Text } from '@mantine/core';
import type { SurvivalAnswer } from '@wardkeep/operator';
import { SectionCard, useFormat } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';

const CHANGE_SHOWN_MS = 30 * 86_400_000;

interface Props {
  readonly answer: SurvivalAnswer;
  readonly now: number;
}

function Verdict({ answer }: Pick<Props, 'answer'>): React.JSX.Element {
  const { t } = useTranslation();
  const format = useFormat();
  const { hasBackups, before, restorableBefore, needsEmergencyTools, leftBehind, needed } = answer;
  if (!hasBackups) return <Text>{t('survival.empty')}</Text>;
  if (before === null) return <Text fw={650}>{t('survival.nothing', { needed })}</Text>;
  const emergency =
    restorableBefore === null
      ? t('survival.emergency')
      : t('survival.emergencySince', { time: format.time(restorableBefore) });
  return (
    <>
      <Text fw={650}>{t('survival.before', { time: format.time(before) })}</Text>
      {leftBehind === 0 ? null : <Text>{t('survival.leftBehind', { count: leftBehind })}</Text>}
      {needsEmergencyTools ? <Text>{emergency}</Text> : null}
    </>
  );
}

/** What the guardians' copies would open, and a line for each guardian that needs a call or relies on a download. */
export function SurvivalCard({ answer, now }: Props): React.JSX.Element {
  const { t } = useTranslation();
  const format = useFormat();
  const lines = answer.guardians.flatMap((guardian) => {
    const { index, name, state, copiedAt, download, isDrillOverdue, changes } = guardian;
    const when = format.relative(copiedAt ?? now, now);
    const sentences = [
      ...(state === 'current' ? [] : [t(`survival.states.${state}`, { name, when })]),
      ...(download === null
        ? []
        : [t('survival.download', { name, time: format.time(download.at), date: format.date(download.checkedAt) })]),
      ...(isDrillOverdue ? [t('survival.drill', { name })] : []),
      ...changes
        .filter(({ at }) => now - at < CHANGE_SHOWN_MS)
        .map(({ kind, at }) => t(`survival.changed.${kind}`, { name, time: format.time(at) })),
    ];
    return sentences.length === 0 ? [] : <List.Item key={index}>{sentences.join(' ')}</List.Item>;
  });
  return (
    <SectionCard title={t('survival.title')}>
      <Verdict answer={answer} />
      {lines.length === 0 ? null : (
        <List size="sm" spacing="xs" style={{ overflowWrap: 'anywhere' }}>
          {lines}
        </List>
      )}
    </SectionCard>
  );
}
