import { Alert, Button, Group } from '@mantine/core';
import { type CaseTaskKind, type CaseView, progressOfCase } from '@wardkeep/protocol/internal';
import { ErrorNotice, Icon, Page, useNow } from '@wardkeep/ui';
import { type ReactNode, useEffect } from 'react';
import { useTranslation } from 'react-i18next';
import { Link, useParams } from 'react-router';
import { useCase, useMe } from '../../api/queries.js';
import { Loading } from '../../shell/loading.js';
import { PrintButton } from '../../shell/print-button.js';
import { CaseAppointment } from './case-appointment.js';
import { CaseBackups } from './case-backups.js';
import { CaseDesk } from './case-desk.js';
import { AdmitPanel, CaseEvidence } from './case-evidence.js';
import { CasePersons } from './case-persons.js';
import { isDecidable, isUnderWay, backupsWithTask } from './case-state.js';
import { CaseStatus } from './case-status.js';
import { CosignForms, TaskNotice } from './case-tasks.js';
import { CaseTimeline } from './case-timeline.js';
import { CaseVotes } from './case-votes.js';
import { BouncePanel } from './inheritance/bounce-panel.js';
import { Checklist } from './inheritance/checklist.js';
import { HeirsSteps } from './inheritance/heirs-steps.js';
import { HoldPanel } from './inheritance/hold-panel.js';
import { MatchPanel } from './inheritance/match-panel.js';
import { NamesPanel } from './inheritance/names-panel.js';
import { RivalClaims } from './inheritance/rival-claims.js';
import { useFreshAt } from './use-fresh-at.js';
import { VotePanel } from './vote-panel.js';
import { CaseWills } from './case-wills.js';

const PRINTED = ['persons', 'status', 'steps', 'rivals', 'votes', 'timeline'];

/** The panel that holds each task's form. */
function panelOf(kind: CaseTaskKind, one: CaseView): string {
  const { ownDecision } = one;
  if (kind === 'check-death' || (kind === 'override' && ownDecision === null)) return 'vote';
  if (kind === 'override' && backupsWithTask(one, kind).length === 0) return 'match-will';
  return kind === 'rematch' || kind === 'documents' ? 'match' : kind;
}

/** The panels are keyed siblings, so that a form keeps its input when a task moves it to or from the top. */
function CasePanels({ one, mayAct }: { readonly one: CaseView; readonly mayAct: boolean }): React.JSX.Element {
  const now = useNow(60_000);
  const { stage, tasks } = progressOfCase(one);
  const mayDecide = mayAct && isDecidable(one);
  const mayContinue = mayAct && isUnderWay(one, now);
  const isApprover = one.ownDecision === 'approve';
  const panels: Readonly<Record<string, ReactNode>> = {
    notice: <TaskNotice one={one} mayAct={mayAct} />,
    persons: <CasePersons one={one} />,
    status: <CaseStatus one={one} />,
    admit: mayDecide && stage === 'unadmitted' && <AdmitPanel one={one} />,
    vote: mayContinue && <VotePanel key={one.ownDecision} one={one} />,
    checklist: mayDecide && one.heirs !== null && <Checklist />,
    override: mayContinue && isApprover && <CosignForms one={one} kind="override" />,
    unlock: mayContinue && <CosignForms one={one} kind="unlock" />,
    steps: <HeirsSteps one={one} />,
    rivals: <RivalClaims one={one} />,
    'confirm-name': <NamesPanel one={one} mayConfirm={mayContinue && isApprover} />,
    match: <MatchPanel one={one} mayDecide={mayContinue} />,
    hold: <HoldPanel one={one} mayDecide={mayContinue} />,
    bounce: <BouncePanel one={one} mayDecide={mayContinue} />,
    evidence: <CaseEvidence one={one} mayAsk={mayDecide && stage !== 'unadmitted'} />,
    desk: <CaseDesk one={one} mayChange={mayContinue} />,
    appointment: mayContinue && <CaseAppointment one={one} />,
    votes: <CaseVotes one={one} />,
    'match-will': <CaseWills one={one} mayDecide={mayContinue} />,
    backups: (one.backups.length > 0 || one.wills === undefined) && <CaseBackups one={one} mayDecide={mayContinue} />,
    timeline: <CaseTimeline one={one} />,
  };
  const order = new Set(['notice', ...tasks.map(({ kind }) => panelOf(kind, one)), ...Object.keys(panels)]);
  useEffect(() => {
    // The vote form is long. Its result and the next task are at the top.
    window.scrollTo(0, 0);
  }, [one.ownDecision]);
  return (
    <div className="admin-case">
      {[...order].map((name) => (
        <div key={name} data-panel={name} className={PRINTED.includes(name) ? undefined : 'ward-no-print'}>
          {panels[name]}
        </div>
      ))}
    </div>
  );
}

export default function CasePage(): React.JSX.Element {
  const { t } = useTranslation();
  const found = useCase(useParams().claimId ?? '');
  const me = useMe();
  useFreshAt(found.data);
  const one = found.data;
  const back = (
    <Button component={Link} to="/cases" variant="subtle" size="sm" leftSection={<Icon name="back" size={16} />}>
      {t('case.back')}
    </Button>
  );
  if (one === undefined) {
    return (
      <Page title={t('case.title')} aside={back}>
        {found.isPending ? <Loading /> : <ErrorNotice error={found.error} />}
      </Page>
    );
  }
  return (
    <Page
      title={one.name ?? t('case.nameUnreadable')}
      text={t(`case.kind.${one.kind}`)}
      aside={
        <Group gap="sm" className="ward-no-print">
          {back}
          <PrintButton />
        </Group>
      }
    >
      {one.practice ? (
        <Alert color="grape" icon={<Icon name="info" />} title={t('case.practice')}>
          {t('case.practiceText')}
        </Alert>
      ) : null}
      <ErrorNotice error={found.error} />
      <CasePanels key={one.claimId} one={one} mayAct={me.data?.role !== 'viewer'} />
    </Page>
  );
}
