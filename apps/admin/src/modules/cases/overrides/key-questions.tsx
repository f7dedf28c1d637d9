import { Alert, Stack, Text } from '@mantine/core';
import { type CaseView, effectOfDate, type KeyQuestionView } from '@wardkeep/operator';
import { EARLIEST_ZONE_MS } from '@wardkeep/protocol/internal';
import { ErrorNotice, Icon, SectionCard, useFormat } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';
import { Link } from 'react-router';
import { noonOf } from '../case-state.js';
import { ScreenLink } from '../screen-link.js';
import { useKeyHistory } from './date-question.js';
import { ActList, HeirsPreview } from './key-acts.js';

interface Props {
  readonly caseView: CaseView;
  readonly question: KeyQuestionView;
}

/** The group of messages for a question. A dispute can also come from this case's own override, if that omits an item or a second key. */
export function messagesOf({ caseView, question: { kind, proposesAdoption, claimId } }: Props): string {
  if (kind !== 'dispute') return `question.${kind}`;
  if (claimId === caseView.claimId) return 'question.unlisted';
  return proposesAdoption ? 'question.adopt' : 'question.dispute';
}

/** Shows a question, the key's acts and the advice. `test/theft/guardians.ts` assumes that guardians follow that advice. */
export function QuestionFacts(props: Props): React.JSX.Element {
  const { t } = useTranslation();
  const format = useFormat();
  const { caseView, question } = props;
  const { kind, since, claimId, proposesAdoption } = question;
  const { history, error } = useKeyHistory(caseView.claimId, question);
  // A day of death has no time zone.
  const isDay = kind === 'late-change' && since !== null;
  const from = isDay ? since - EARLIEST_ZONE_MS : since;
  const timeOf = (at: number): string =>
    isDay ? format.date(noonOf(new Date(at).toISOString().slice(0, 10))) : format.time(at);
  return (
    <Stack gap="sm">
      <Text>
        {t(`${messagesOf(props)}.text`)}{' '}
        {claimId === null || claimId === caseView.claimId ? null : (
          <Link to={`/cases/${claimId}?show=overview`}>{t('override.otherCase')}</Link>
        )}
      </Text>
      <ErrorNotice error={error} />
      <ActList
        title={since === null ? t('override.history') : t('question.since', { time: timeOf(since) })}
        acts={(history?.acts ?? []).filter((act) => effectOfDate(act, from) !== 'stands')}
      />
      {proposesAdoption ? <HeirsPreview history={history} since={since} /> : null}
      <Text fw={600}>{t(`${messagesOf(props)}.advice`)}</Text>
    </Stack>
  );
}

/** The questions that this guardian has not answered. */
export function KeyQuestions({ caseView }: { readonly caseView: CaseView }): React.JSX.Element | null {
  const { t } = useTranslation();
  const asked = (caseView.keyQuestions ?? []).filter(({ isOpen }) => isOpen);
  if (asked.length === 0) return null;
  return (
    <Stack>
      {asked.map((question) => (
        <SectionCard key={question.id} title={t(`${messagesOf({ caseView, question })}.title`)}>
          <QuestionFacts caseView={caseView} question={question} />
          <ScreenLink to={`question.${question.id}`} label={t('question.answer')} />
        </SectionCard>
      ))}
    </Stack>
  );
}

/** Nothing but the guardians' match keeps a thief from an item under another name, so dismissing the question does not hide this. */
export function OtherNameWarnings(props: {
  readonly caseView: CaseView;
  readonly backupIds: readonly string[];
}): React.JSX.Element {
  const { t } = useTranslation();
  const { caseView, backupIds } = props;
  return (
    <>
      {caseView.keyQuestions
        ?.filter((each) => each.kind === 'other-name' && each.backupIds.some((id) => backupIds.includes(id)))
        .map((question) => (
          <Alert key={question.id} color="red" icon={<Icon name="warning" />} title={t('question.other-name.title')}>
            <QuestionFacts caseView={caseView} question={question} />
          </Alert>
        ))}
    </>
  );
}
