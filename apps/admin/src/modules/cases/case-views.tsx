import { Button, Group, Stack, Text } from '@mantine/core';
import { type CaseView, progressOfCase } from '@wardkeep/protocol/internal';
import { Hint, Icon, Page, SectionCard, useFormat, useNow } from '@wardkeep/ui';
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { Link } from 'react-router';
import { PrintButton } from '../../shell/print-button.js';
import { CaseAppointment } from './case-appointment.js';
import { CaseBackups } from './case-backups.js';
import { CaseDesk } from './case-desk.js';
import { CaseEvidence } from './case-evidence.js';
import { CasePersons } from './case-persons.js';
import { hasBounces, isDecidable, isUnderWay, meaningOf } from './case-state.js';
import { CaseStatus } from './case-status.js';
import { CaseActions, OwnVote, TaskNotice } from './case-tasks.js';
import { CaseTimeline } from './case-timeline.js';
import { CaseVotes } from './case-votes.js';
import { CaseWarnings, PracticeNotice } from './case-warnings.js';
import { CaseWills } from './case-wills.js';
import { Fold } from './fold.js';
import { BouncePanel } from './inheritance/bounce-panel.js';
import { Checklist } from './inheritance/checklist.js';
import { HeirsSteps } from './inheritance/heirs-steps.js';
import { HoldPanel } from './inheritance/hold-panel.js';
import { MatchPanel } from './inheritance/match-panel.js';
import { NamesPanel } from './inheritance/names-panel.js';
import { RivalClaims } from './inheritance/rival-claims.js';
import { CaseOverrides, FormerKeys } from './overrides/case-overrides.js';
import { ScreenLink } from './screen-link.js';

interface Props {
  readonly one: CaseView;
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
export function CaseOverview({ one, mayAct }: Props): React.JSX.Element {
  const { t } = useTranslation();
  const format = useFormat();
  const { stage, waitEndsAt } = progressOfCase(one);
  return (
    <Stack maw="38rem" mx="auto">
      <Page title={one.name ?? t('case.nameUnreadable')}>
        <PracticeNotice one={one} />
        <TaskNotice one={one} mayAct={mayAct} />
        <OwnVote one={one} />
        <Text>
          {waitEndsAt !== null && stage === 'waiting'
            ? t('case.until', { time: format.time(waitEndsAt) })
            : t(meaningOf(one))}
        </Text>
        {one.sendsMail === true && one.heirs !== null && waitEndsAt !== null ? (
          <Text>{t('bounce.reminder')}</Text>
        ) : null}
        {one.isDateEstimated === true ? <Hint>{t('case.estimated')}</Hint> : null}
        <CaseWarnings one={one} />
        <CaseOverrides one={one} />
        <Fold label={t('screens.more')} isOpen={one.ownDecision === null}>
          <ScreenLink to="backups" label={t('backup.title')} />
          <ScreenLink to="hold" label={t(hasBounces(one) ? 'screens.hold' : 'hold.title')} />
          <CaseActions one={one} />
        </Fold>
        <Group justify="space-between">
          <InboxLink />
          <ScreenLink to="all" variant="subtle" label={t('screens.all')} />
        </Group>
      </Page>
    </Stack>
  );
}

const PRINTED = ['persons', 'status', 'steps', 'rivals', 'votes', 'timeline'];
const EXCERPTS = { backups: ['overrides', 'wills', 'backups', 'formerKeys'], hold: ['hold', 'bounce'] };

/** Everything that the node knows about a case, or an excerpt. */
export function CaseDetails({
  one,
  mayAct,
  part,
}: Props & { readonly part: 'all' | keyof typeof EXCERPTS }): React.JSX.Element {
  const { t } = useTranslation();
  const now = useNow(60_000);
  const mayDecide = mayAct && isDecidable(one);
  const mayContinue = mayAct && isUnderWay(one, now);
  const panels: Readonly<Record<string, ReactNode>> = {
    notice: <TaskNotice one={one} mayAct={mayAct} />,
    vote: mayContinue && (
      <SectionCard title={t('vote.title')} text={t('vote.text')}>
        <OwnVote one={one} />
        <Group gap="sm">
          <CaseActions one={one} />
        </Group>
      </SectionCard>
    ),
    persons: <CasePersons one={one} />,
    status: <CaseStatus one={one} />,
    checklist: mayDecide && one.heirs !== null && <Checklist />,
    steps: <HeirsSteps one={one} />,
    rivals: <RivalClaims one={one} />,
    names: <NamesPanel one={one} />,
    evidence: <CaseEvidence one={one} mayAsk={mayDecide && !one.isUnadmitted} />,
    match: <MatchPanel one={one} />,
    hold: <HoldPanel one={one} mayDecide={mayContinue} />,
    bounce: hasBounces(one) && <BouncePanel one={one} mayDecide={mayContinue} />,
    desk: <CaseDesk one={one} mayChange={mayContinue} />,
    appointment: mayContinue && <CaseAppointment one={one} />,
    votes: <CaseVotes one={one} />,
    overrides: <CaseOverrides one={one} />,
    wills: <CaseWills one={one} />,
    backups: (one.backups.length > 0 || one.wills === undefined) && <CaseBackups one={one} />,
    formerKeys: <FormerKeys one={one} />,
    timeline: <CaseTimeline one={one} />,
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
      title={one.name ?? t('case.nameUnreadable')}
      text={t(`case.kind.${one.kind}`)}
      aside={
        <Group gap="sm" className="ward-no-print">
          {links}
        </Group>
      }
    >
      <PracticeNotice one={one} />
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
