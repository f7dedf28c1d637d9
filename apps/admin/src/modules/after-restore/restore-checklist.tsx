import { Stack, Text } from '@mantine/core';
import type { FederationStatus, Outlook, RestoreStepId } from '@wardkeep/operator';
import { SectionCard } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';
import { AcknowledgeStep } from './acknowledge-step.js';
import { CopyStep, ReshareStep, StorageStep } from './closing-steps.js';
import { DropRenewalsStep, RestartWaitsStep } from './decision-steps.js';
import { ReturnStep } from './return-step.js';
import type { ChecklistStep, StepProps } from './step-parts.js';

const CONTENTS: Readonly<Record<RestoreStepId, (props: StepProps) => React.JSX.Element>> = {
  return: ReturnStep,
  acknowledge: AcknowledgeStep,
  'restart-waits': RestartWaitsStep,
  storage: StorageStep,
  'drop-renewals': DropRenewalsStep,
  reshare: ReshareStep,
  copy: CopyStep,
};

/** What remains after a restore, and who has yet to do it. */
export function RestoreChecklist(props: {
  readonly status: FederationStatus;
  readonly outlook: Outlook;
  readonly steps: readonly ChecklistStep[];
}): React.JSX.Element {
  const { t } = useTranslation();
  const { status, outlook, steps } = props;
  const first = steps.find(({ isDone }) => !isDone);
  // A guardian whose node is ready need not wait for the others before she does her own part of a later step.
  const isOpen = (step: ChecklistStep): boolean =>
    step === first || (status.acting && step.waitingFor.some(({ index }) => index === status.self));
  return (
    <SectionCard title={t('restoreChecklist.title')} text={t('restoreChecklist.text')}>
      <ol className="admin-timeline" aria-label={t('restoreChecklist.title')}>
        {steps.map((step) => {
          const Content = CONTENTS[step.id];
          return (
            <li
              key={step.id}
              data-state={step.isDone ? 'done' : isOpen(step) ? 'now' : 'coming'}
              aria-current={step === first ? 'step' : undefined}
            >
              <Text fw={isOpen(step) ? 650 : 400} {...(!step.isDone && !isOpen(step) && { c: 'dimmed' })}>
                {t(`restoreChecklist.${step.id}.title`)}
                {step.isDone ? ` · ${t('reshare.stepDone')}` : ''}
              </Text>
              {isOpen(step) ? (
                <Stack gap="xs" mt="xs" style={{ overflowWrap: 'anywhere' }}>
                  <Content step={step} status={status} outlook={outlook} />
                </Stack>
              ) : null}
            </li>
          );
        })}
      </ol>
    </SectionCard>
  );
}
