import { Text } from '@mantine/core';
import type { CaseStage, CaseView } from '@wardkeep/operator';
import { SectionCard } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';

const STEPS = ['admit', 'vote', 'match', 'wait', 'collect'] as const;

/** A claim in any other stage has stopped, or has no backup here. */
const STEP_OF: Readonly<Partial<Record<CaseStage, (typeof STEPS)[number]>>> = {
  unadmitted: 'admit',
  voting: 'vote',
  matching: 'match',
  waiting: 'wait',
  blocked: 'collect',
  locked: 'collect',
  ready: 'collect',
};

export function HeirsSteps({ caseView }: { readonly caseView: CaseView }): React.JSX.Element | null {
  const { t } = useTranslation();
  const step = STEP_OF[caseView.progress.stage];
  if (step === undefined || caseView.heirs === null) return null;
  const now = STEPS.indexOf(step);
  return (
    <SectionCard title={t('heirs.way')}>
      <ol className="admin-timeline">
        {STEPS.map((name, at) => (
          <li
            key={name}
            data-state={at < now ? 'done' : at === now ? 'now' : 'coming'}
            aria-current={at === now ? 'step' : undefined}
          >
            <Text fw={at === now ? 650 : 400} {...(at > now && { c: 'dimmed' })}>
              {t(`heirs.steps.${name}`)}
              {at < now ? ` · ${t('heirs.done')}` : ''}
            </Text>
          </li>
        ))}
      </ol>
    </SectionCard>
  );
}
