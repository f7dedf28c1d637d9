import { Alert, Button, Group, Progress, Stack, Text } from '@mantine/core';
import type { AdminBody, AdminRequest, AdminRoute, CaseTaskKind, CaseView } from '@wardkeep/operator';
import { ConfirmByHold, ErrorNotice, Page } from '@wardkeep/ui';
import { createContext, type ReactNode, useContext, useEffect, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { Link, useNavigate } from 'react-router';
import { useAction } from '../../../api/use-action.js';
import { type CaseScreen, isQuestion, linkTo, taskFlows } from '../case-screens.js';
import { CaseWarnings, PracticeNotice } from '../case-warnings.js';
import { type FormParts, isComplete, MissingParts } from '../missing-parts.js';
import { OpenScreens, ScreenLink } from '../screen-link.js';
import { caseName } from '../readable-name.js';

export interface Step {
  readonly title: string;
  readonly content: ReactNode;
  /** What must be filled in before the next step. */
  readonly parts?: FormParts;
  /** The evidence that the step shows. If it changes afterwards, the operator is taken back to it. */
  readonly evidence?: unknown;
  /** Set where the operator copies a name from a document. */
  readonly hidesName?: true;
}

interface Flow {
  readonly screen: CaseScreen;
  /** The step that the address asks for, from 1; null while another screen is shown. */
  readonly step: number | null;
  readonly onSigned: () => void;
}
export const FlowContext = createContext<Flow>({ screen: 'overview', step: null, onSigned: () => undefined });

/** The members of a request, as a form holds them. Values are empty until they are filled in, and the node checks them. */
type Draft<Body> = { readonly [Member in keyof Body]: unknown };

interface Signing<Body> {
  readonly sign: (body: Body) => void;
  readonly error: Error | null;
  readonly isPending: boolean;
}

/**
 * Has the node sign, and leaves the flow once the case shows the result.
 *
 * @param others - requests on other cases. They go first, so that the form is still there if one fails
 */
export function useSigning<Name extends AdminRoute>(
  route: Name,
  { claimId }: CaseView,
  done?: string,
  others: readonly { readonly claimId: string; readonly body: unknown }[] = [],
): Signing<Draft<AdminBody<Name>>> {
  const { onSigned } = useContext(FlowContext);
  const { mutate, error, isPending } = useAction<AdminRoute>(route, {
    refetch: ['case', 'cases'],
    ...(done !== undefined && { done }),
  });
  const other = useAction<AdminRoute>(route);
  const requestOf = (on: string, body: unknown) => ({ params: { claimId: on }, body }) as AdminRequest<AdminRoute>;
  const signAfter = ([next, ...rest]: typeof others, body: unknown): void => {
    if (next === undefined) mutate(requestOf(claimId, body), { onSuccess: onSigned });
    else other.mutate(requestOf(next.claimId, next.body), { onSuccess: () => signAfter(rest, body) });
  };
  return {
    sign: (body) => signAfter(others, body),
    error: error ?? other.error,
    isPending: isPending || other.isPending,
  };
}

export function Signature<Body>(props: {
  readonly signing: Signing<Body>;
  readonly label: string;
  readonly body: NoInfer<Body>;
  readonly parts?: FormParts;
  readonly isGrave?: boolean;
}): React.JSX.Element {
  const { signing, parts = {} } = props;
  return (
    <>
      <MissingParts parts={parts} />
      <ErrorNotice error={signing.error} />
      <ConfirmByHold
        label={props.label}
        color={props.isGrave === true ? 'red.9' : 'ward'}
        disabled={!isComplete(parts)}
        loading={signing.isPending}
        onConfirm={() => signing.sign(props.body)}
      />
    </>
  );
}

/** Tasks that the step's title already explains. */
const ROUTINE: readonly CaseTaskKind[] = ['admit', 'vote', 'match'];

function StepScreen(props: {
  readonly caseView: CaseView;
  readonly step: Step;
  readonly position: readonly [number: number, total: number];
  readonly hasChanged: boolean;
  readonly onContinue: () => void;
}): React.JSX.Element {
  const { t } = useTranslation();
  const {
    caseView,
    step,
    position: [number, total],
  } = props;
  const { parts = {} } = step;
  const { screen } = useContext(FlowContext);
  const tasks = taskFlows(caseView, useContext(OpenScreens));
  const [hasTried, setTried] = useState(false);
  useEffect(() => {
    window.scrollTo(0, 0);
  }, []);
  const needsReason = number === 1 && !isQuestion(screen);
  const reasons = tasks.filter((task) => needsReason && task.screen === screen && !ROUTINE.includes(task.kind));
  const subject = t(`steps.subject.${caseView.kind}`, { name: caseName(caseView) ?? t('case.nameUnreadable') });
  return (
    <Stack maw="38rem" mx="auto">
      {total === 1 ? null : (
        <Progress value={(100 * number) / total} aria-label={t('ui:step', { at: number, of: total })} />
      )}
      <Page title={step.title} {...(step.hidesName !== true && { text: subject })}>
        <PracticeNotice caseView={caseView} />
        {props.hasChanged ? <Alert color="yellow">{t('steps.changed')}</Alert> : null}
        {reasons.map(({ kind }) => (
          <Text key={kind}>{t(`task.text.${kind}`)}</Text>
        ))}
        {number === 1 || number === total ? <CaseWarnings caseView={caseView} /> : null}
        {step.content}
        {hasTried ? <MissingParts parts={parts} /> : null}
        {number === total ? null : (
          <Button size="lg" onClick={() => (isComplete(parts) ? props.onContinue() : setTried(true))}>
            {t('steps.next')}
          </Button>
        )}
        <Group justify="space-between" gap="xs">
          {number === 1 ? null : (
            <Button component={Link} to={linkTo(screen, number - 1)} variant="subtle" px="sm">
              {t('steps.back')}
            </Button>
          )}
          {screen === 'vote' ? <ScreenLink to="reject" variant="subtle" label={t('vote.reject')} /> : null}
          {tasks.map(({ kind, screen: to }) =>
            to === screen ? null : <ScreenLink key={kind} to={to} variant="subtle" label={t(`task.badge.${kind}`)} />,
          )}
          <ScreenLink to="all" variant="subtle" label={t('screens.all')} />
        </Group>
      </Page>
    </Stack>
  );
}

const evidenceOf = ({ evidence = null }: Step): string => JSON.stringify(evidence);

/** Shows one step at a time. The last holds the signature, and no address leads past a step that was not completed. */
export function Steps({
  caseView,
  steps,
}: {
  readonly caseView: CaseView;
  readonly steps: readonly Step[];
}): React.JSX.Element | null {
  const navigate = useNavigate();
  const { screen, step: asked } = useContext(FlowContext);
  const [seen, setSeen] = useState<Readonly<Record<number, string>>>({});
  const at = steps.findIndex(
    (each, index) => index + 1 === asked || seen[index] !== evidenceOf(each) || !isComplete(each.parts ?? {}),
  );
  const isAhead = asked !== null && asked !== at + 1;
  useEffect(() => {
    if (isAhead) void navigate(linkTo(screen, at + 1), { replace: true });
  }, [isAhead, navigate, screen, at]);
  const step = steps[at];
  if (asked === null || step === undefined) return null;
  const onContinue = (): void => {
    setSeen({ ...seen, [at]: evidenceOf(step) });
    void navigate(linkTo(screen, at + 2));
  };
  const hasChanged = at in seen && seen[at] !== evidenceOf(step);
  return (
    <StepScreen
      key={at}
      caseView={caseView}
      step={step}
      position={[at + 1, steps.length]}
      hasChanged={hasChanged}
      onContinue={onContinue}
    />
  );
}
