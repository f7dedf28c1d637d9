import { Button, Group, Stack, Text } from '@mantine/core';
import { type CaseView, knownWaitEnd } from '@wardkeep/operator';
import { Hint, Icon, Page, SectionCard, useFormat } from '@wardkeep/ui';
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { Link } from 'react-router';
import { PrintButton } from '../../shell/print-button.js';
import { OwnerCalls } from './owner-calls.js';
import { BackupMatches } from './by-name/match-status.js';
import { CaseAppointment } from './case-appointment.js';
import { CaseBackups } from './case-backups.js';
import { CaseDesk } from './case-desk.js';
import { CaseEvidence } from './case-evidence.js';
import { CasePersons } from './case-persons.js';
import { CaseMeaning } from './case-meaning.js';
import { hasBounces, isDecidable, isUnderWay } from './case-state.js';
import { CaseStatus } from './case-status.js';
import { CaseActions, OwnVote, TaskNotice } from './case-tasks.js';
import { CaseTimeline } from './case-timeline.js';
import { CaseVotes } from './case-votes.js';
import { CasePauses, CaseWarnings, PracticeNotice } from './case-warnings.js';
import { CaseWills } from './case-wills.js';
import { Fold } from './fold.js';
import { BouncePanel } from './inheritance/bounce-panel.js';
import { Checklist } from './inheritance/checklist.js';
import { EstateLink } from './inheritance/estate-link.js';
import { HeirsSteps } from './inheritance/heirs-steps.js';
import { HoldPanel } from './inheritance/hold-panel.js';
import { MatchPanel } from './inheritance/match-panel.js';
import { NamesPanel } from './inheritance/names-panel.js';
import { RivalClaims } from './inheritance/rival-claims.js';
import { CaseOverrides, FormerKeys } from './overrides/case-overrides.js';
import { KeyQuestions } from './overrides/key-questions.js';
import { ScreenLink } from './screen-link.js';
import { caseName } from './readable-name.js';

interface Props {
  readonly caseView: CaseView;
  readonly mayAct: boolean;
}

export function InboxLink(): React.JSX.Element {
  const { t } = useTranslation();
  return (
    <Button component={Link} to="/cases" variant="subtle" px="sm" leftSection={<Icon name="back" size={16} />}>
      {t('case.back')}
    </Button>
  );
}

/** Where a case stands, on one screen. */
export function CaseOverview({ caseView, mayAct }: Props): React.JSX.Element {
  const { t } = useTranslation();
  const format = useFormat();
  const { stage, waitEndsAt } = caseView.progress;
  const until = stage === 'waiting' ? knownWaitEnd(caseView) : null;
  return (
    <Stack maw="38rem" mx="auto">
      <Page title={caseName(caseView) ?? t('case.nameUnreadable')}>
        <PracticeNotice caseView={caseView} />
        <TaskNotice caseView={caseView} mayAct={mayAct} />
        <OwnVote caseView={caseView} />
        <OwnerCalls claimId={caseView.claimId} />
        {until === null ? (
          <CaseMeaning caseView={caseView} />
        ) : (
          <Text>{t('case.until', { time: format.time(until) })}</Text>
        )}
        {caseView.sendsMail && caseView.heirs !== null && waitEndsAt !== null ? (
          <Text>{t('bounce.reminder')}</Text>
        ) : null}
        {caseView.isDateEstimated === true && caseView.awaitedGuardians === undefined ? (
          <Hint>{t('case.estimated')}</Hint>
        ) : null}
        <CaseWarnings caseView={caseView} />
        <CasePauses caseView={caseView} />
        <KeyQuestions caseView={caseView} />
        <BackupMatches caseView={caseView} />
        <CaseOverrides caseView={caseView} />
        <Fold label={t('screens.more')} isOpen={caseView.ownDecision === null}>
          <ScreenLink to="backups" label={t('backup.title')} />
          <EstateLink caseView={caseView} />
          <ScreenLink to="hold" label={t(hasBounces(caseView) ? 'screens.hold' : 'hold.title')} />
          <CaseActions caseView={caseView} />
        </Fold>
        <Group justify="space-between">
          <InboxLink />
          <ScreenLink to="all" variant="subtle" label={t('screens.all')} />
        </Group>
      </Page>
    </Stack>
  );
}

const PRINTED = ['persons', 'status', 'steps', 'rivals', 'votes', 'matches', 'timeline'];
const EXCERPTS = { backups: ['matches', 'overrides', 'wills', 'backups', 'formerKeys'], hold: ['hold', 'bounce'] };

/** Everything that the node knows about a case, or an excerpt. */
export function CaseDetails({
  caseView,
  mayAct,
  part,
}: Props & { readonly part: 'all' | keyof typeof EXCERPTS }): React.JSX.Element {
  const { t } = useTranslation();
  const mayDecide = mayAct && isDecidable(caseView);
  const mayContinue = mayAct && isUnderWay(caseView);
  const panels: Readonly<Record<string, ReactNode>> = {
    notice: <TaskNotice caseView={caseView} mayAct={mayAct} />,
    questions: <KeyQuestions caseView={caseView} />,
    vote: mayContinue && (
      <SectionCard title={t('vote.title')} text={t('vote.text')}>
        <OwnVote caseView={caseView} />
        <Group gap="sm">
          <CaseActions caseView={caseView} />
        </Group>
      </SectionCard>
    ),
    persons: <CasePersons caseView={caseView} />,
    status: <CaseStatus caseView={caseView} />,
    checklist: mayDecide && caseView.heirs !== null && <Checklist />,
    steps: <HeirsSteps caseView={caseView} />,
    rivals: <RivalClaims caseView={caseView} />,
    names: <NamesPanel caseView={caseView} />,
    evidence: <CaseEvidence caseView={caseView} mayAsk={mayDecide && !caseView.isUnadmitted} />,
    match: <MatchPanel caseView={caseView} />,
    hold: <HoldPanel caseView={caseView} mayDecide={mayContinue} />,
    bounce: hasBounces(caseView) && <BouncePanel caseView={caseView} mayDecide={mayContinue} />,
    desk: <CaseDesk caseView={caseView} mayChange={mayContinue} />,
    appointment: mayContinue && <CaseAppointment caseView={caseView} />,
    votes: <CaseVotes caseView={caseView} />,
    matches: <BackupMatches caseView={caseView} />,
    overrides: <CaseOverrides caseView={caseView} />,
    wills: <CaseWills caseView={caseView} />,
    backups: (caseView.backups.length > 0 || caseView.wills === undefined) && <CaseBackups caseView={caseView} />,
    formerKeys: <FormerKeys caseView={caseView} />,
    timeline: <CaseTimeline caseView={caseView} />,
  };
  const links =
    part === 'all' ? (
      <>
        <InboxLink />
        <PrintButton />
      </>
    ) : (
      <ScreenLink to="overview" variant="subtle" label={t('steps.back')} />
    );
  return (
    <Page
      title={caseName(caseView) ?? t('case.nameUnreadable')}
      text={t(`case.kind.${caseView.kind}`)}
      aside={
        <Group gap="sm" className="ward-no-print">
          {links}
        </Group>
      }
    >
      <PracticeNotice caseView={caseView} />
      <div className="admin-case">
        {(part === 'all' ? Object.keys(panels) : EXCERPTS[part]).map((name) => (
          <div key={name} data-panel={name} className={PRINTED.includes(name) ? undefined : 'ward-no-print'}>
            {panels[name]}
          </div>
        ))}
      </div>
    </Page>
  );
}
