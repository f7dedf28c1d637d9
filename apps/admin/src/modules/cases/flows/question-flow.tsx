import type { CaseView } from '@wardkeep/operator';
import { ConfirmByHold, ErrorNotice } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';
import { keyScreen } from '../case-screens.js';
import { KeyStatus } from '../overrides/case-overrides.js';
import { messagesOf, QuestionFacts } from '../overrides/key-questions.js';
import { ScreenLink } from '../screen-link.js';
import { Steps, useSigning } from './steps.js';

interface Props {
  readonly caseView: CaseView;
  readonly id: string;
}

/** Shows a question about an owner key, and leads to an override, a revocation or a dismissal. */
export function QuestionFlow({ caseView, id }: Props): React.JSX.Element | null {
  const { t } = useTranslation();
  const { sign, error, isPending } = useSigning('dismissObjections', caseView, t('question.dismissed'));
  const question = caseView.keyQuestions?.find((each) => each.id === id);
  if (question === undefined) return null;
  const { kind, ownerKey, proposesAdoption } = question;
  // The signatures that colleagues have given so far.
  const begun = caseView.overriddenKeys?.find(
    (each) => each.ownerKey === ownerKey && (each.standing === null || each.revocations.length > 0),
  );
  const content = (
    <>
      <QuestionFacts caseView={caseView} question={question} />
      {begun === undefined ? null : <KeyStatus overridden={begun} />}
      {kind === 'unused-report' ? (
        <ScreenLink to={`revoke.${ownerKey}`} label={t('revoke.open')} />
      ) : (
        <>
          <ScreenLink to="vote" label={t('question.approveFirst')} />
          <ScreenLink
            to={keyScreen(question)}
            label={t('question.override')}
            {...(proposesAdoption && { variant: 'filled' })}
          />
        </>
      )}
      <ErrorNotice error={error} />
      <ConfirmByHold
        label={t('question.dismiss')}
        color="gray.7"
        loading={isPending}
        onConfirm={() => sign({ ids: [id] })}
      />
    </>
  );
  return <Steps caseView={caseView} steps={[{ title: t(`${messagesOf({ caseView, question })}.title`), content }]} />;
}
