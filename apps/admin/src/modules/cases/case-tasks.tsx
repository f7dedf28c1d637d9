import { Alert, Stack, Text } from '@mantine/core';
import type { CaseView } from '@wardkeep/operator';
import { Icon } from '@wardkeep/ui';
import { useContext } from 'react';
import { useTranslation } from 'react-i18next';
import { taskFlows } from './case-screens.js';
import { OpenScreens, ScreenLink } from './screen-link.js';

/** Says what waits for this guardian, and leads to it. */
export function TaskNotice(props: { readonly caseView: CaseView; readonly mayAct: boolean }): React.JSX.Element | null {
  const { t } = useTranslation();
  const { tasks } = props.caseView.progress;
  const [first] = taskFlows(props.caseView, useContext(OpenScreens));
  if (tasks.length === 0) return null;
  return (
    <Alert color="orange" role="status" icon={<Icon name="flag" />} title={t('task.title')}>
      <Stack gap="xs" align="flex-start">
        {[...new Set(tasks.map(({ kind }) => kind))].map((kind) => (
          <Text key={kind} size="sm">
            {t(`task.text.${kind}`)}
          </Text>
        ))}
        {props.mayAct ? null : <Text size="sm">{t('vote.viewer')}</Text>}
        {first === undefined ? null : <ScreenLink to={first.screen} variant="filled" label={t('steps.next')} />}
      </Stack>
    </Alert>
  );
}

/** Shows this guardian's vote, or why guardians have to sign again. */
export function OwnVote({ caseView }: { readonly caseView: CaseView }): React.JSX.Element | null {
  const { t } = useTranslation();
  const { ownDecision, voidedBy, progress } = caseView;
  if (voidedBy !== undefined && progress.tasks.length > 0)
    return (
      <Alert color="yellow" role="status">
        {t(`vote.voided.${voidedBy}`)}
      </Alert>
    );
  if (ownDecision === null) return null;
  return (
    <Alert color={ownDecision === 'approve' ? 'green' : 'red'} icon={<Icon name="check" />} role="status">
      {t(`vote.done.${ownDecision}`)}
    </Alert>
  );
}

/** Links to what this guardian can sign about the whole claim, asked or not. */
export function CaseActions({ caseView }: { readonly caseView: CaseView }): React.JSX.Element {
  const { t } = useTranslation();
  return (
    <>
      {(['vote', 'match', 'confirm-name', 'confirm-death', 'correct-date'] as const).map((screen) => (
        <ScreenLink key={screen} to={screen} label={t(`screens.${screen}`)} />
      ))}
      <ScreenLink to="pause" label={t('objection.pause')} />
      <ScreenLink to="reject" label={t(caseView.ownDecision === null ? 'vote.reject' : 'vote.takeBack')} />
    </>
  );
}
