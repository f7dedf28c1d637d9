import { Badge, Group } from '@mantine/core';
import type { CaseStage, CaseSummary } from '@wardkeep/operator';
import { useTranslation } from 'react-i18next';

const COLORS: Readonly<Record<CaseStage, string>> = {
  unadmitted: 'gray',
  voting: 'blue',
  approved: 'blue',
  matching: 'blue',
  waiting: 'yellow',
  blocked: 'yellow',
  locked: 'red',
  ready: 'green',
  released: 'green',
  rejected: 'red',
  vetoed: 'red',
  withdrawn: 'gray',
  expired: 'gray',
};

export function StatusBadges({ summary }: { readonly summary: CaseSummary }): React.JSX.Element {
  const { t } = useTranslation();
  const { stage, tasks, hasVeto, isDisputed = false } = summary.progress;
  return (
    <Group gap={6} component="span">
      {summary.practice ? (
        <Badge color="grape" variant="filled">
          {t('case.practice')}
        </Badge>
      ) : null}
      {[...new Set(tasks.map(({ kind }) => kind))].map((kind) => (
        <Badge key={kind} color={kind === 'objection' ? 'red' : 'orange'}>
          {t(`task.badge.${kind}`)}
        </Badge>
      ))}
      {stage === 'ready' && summary.isDateEstimated === true ? (
        <Badge color="yellow">{t('status.overHere')}</Badge>
      ) : (
        <Badge color={COLORS[stage]}>
          {t(stage === 'vetoed' && isDisputed ? 'status.disputed' : `status.${stage}`)}
        </Badge>
      )}
      {hasVeto && stage !== 'vetoed' ? (
        <Badge color="red">{t(isDisputed ? 'case.partlyDisputed' : 'case.partlyVetoed')}</Badge>
      ) : null}
      {!hasVeto && summary.vetoedAt !== undefined ? <Badge color="red">{t('status.vetoed')}</Badge> : null}
      {summary.kind === 'inheritance' ? <Badge color="gray">{t('case.inheritance')}</Badge> : null}
      {summary.identityStatus === 'differs' ? <Badge color="red">{t('case.identityDiffers')}</Badge> : null}
    </Group>
  );
}
