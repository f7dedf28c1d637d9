import { Button, List, Text } from '@mantine/core';
import type { FederationStatus, Outlook } from '@wardkeep/operator';
import { Icon } from '@wardkeep/ui';
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { Link } from 'react-router';
import { useMe } from '../../api/queries.js';

export type ChecklistStep = NonNullable<Outlook['checklist']>[number];

export interface StepProps {
  readonly step: ChecklistStep;
  readonly status: FederationStatus;
  readonly outlook: Outlook;
}

/** Whether the step waits for this guardian. */
export const isOwnTurn = ({ step, status }: StepProps): boolean =>
  step.waitingFor.some(({ index }) => index === status.self);

/** Names the guardians that a step waits for, with the contacts of the others. */
export function WaitingFor({ step, status }: Pick<StepProps, 'step' | 'status'>): React.JSX.Element | null {
  const { t } = useTranslation();
  const { waitingFor, needed } = step;
  if (waitingFor.length === 0) return null;
  const isSome = needed > 0 && needed < waitingFor.length;
  const title = isSome ? t('restoreChecklist.waitingForSome', { count: needed }) : t('restoreChecklist.waitingFor');
  return (
    <div>
      <Text size="sm" fw={650}>
        {title}
      </Text>
      <List size="sm" aria-label={title}>
        {waitingFor.map(({ index, name, contact }) => (
          <List.Item key={index}>
            {index === status.self ? t('restoreChecklist.you') : `${name} (${contact})`}
          </List.Item>
        ))}
      </List>
    </div>
  );
}

/** Shows an action to admins, and tells other operators whom to ask. */
export function ForAdmins({ children }: { readonly children: ReactNode }): ReactNode {
  const { t } = useTranslation();
  return useMe().data?.role === 'admin' ? children : <Text size="sm">{t('restoreChecklist.onlyAdmin')}</Text>;
}

/** Leads an admin to the screen on which the step is done. */
export function StepLink({ to, label }: { readonly to: string; readonly label: string }): React.JSX.Element {
  return (
    <ForAdmins>
      <div>
        <Button component={Link} to={to} size="sm" rightSection={<Icon name="next" />}>
          {label}
        </Button>
      </div>
    </ForAdmins>
  );
}
