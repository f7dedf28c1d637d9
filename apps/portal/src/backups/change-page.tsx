import { Button, List, Stack } from '@mantine/core';
import { Page, SectionCard, useNow } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';
import { Link, Navigate, useNavigate, useParams, useSearchParams } from 'react-router';
import type { HeirsChoice } from '../inheritance/plan/heirs-choice.js';
import { OwnPlans, type Plans } from '../inheritance/plan/own-plans.js';
import { WhoGetsThis } from '../inheritance/plan/who-gets-this.js';
import { BackAndNext } from '../shell/back-and-next.js';
import { usePlace } from '../shell/use-place.js';
import { withOwnerName } from './enrolment/enrolled-identity.js';
import { ProtectSteps } from './enrolment/protect-steps.js';
import { useSessionState } from './enrolment/session-state.js';

const REASONS = ['memorable', 'name', 'secret', 'phrase', 'heal'] as const;
const REASONS_BY_NAME = ['sentence', 'name', 'secret', 'heal'] as const;

interface ChangePageProps {
  /** Starts by asking who inherits the backup. */
  readonly forPlan?: boolean;
}

function Change({ own, forPlan = false }: ChangePageProps & { readonly own: Plans }): React.JSX.Element {
  const { t } = useTranslation(['app', 'later']);
  const { backupId = '' } = useParams();
  const navigate = useNavigate();
  const now = useNow(60_000);
  const [search] = useSearchParams();
  // The query does not survive a step, so the place records it.
  const [place, goTo] = usePlace<'intro' | 'renew' | 'forgot'>('place', 'intro');
  const begin = (): void => goTo(search.has('forgot') ? 'forgot' : 'renew');
  const backup = own.overview.backups.find((each) => each.backupId === backupId);
  const current: HeirsChoice = { to: 'plan', plan: backupId };
  const [chosen, keep, forget] = useSessionState<HeirsChoice>(`wardkeep-who-${backupId}`, { to: 'nobody' });
  const federation = own.overview.federations.find((each) => each.federationId === backup?.federationId);
  if (backup === undefined || backup.doubt !== undefined || federation === undefined)
    return <Navigate replace to="/backups" />;
  const { label } = backup;
  const isByName = backup.lock === 'name';
  if (place !== 'intro') {
    return (
      <ProtectSteps
        {...{ federation, own }}
        replaces={backup}
        choice={forPlan ? chosen : current}
        isNewMemorable={place === 'forgot'}
        onStored={forget}
      />
    );
  }
  if (forPlan) {
    return (
      <Page title={t('change.planTitle', { label })} text={t('change.planText')}>
        <WhoGetsThis
          known={{
            plans: own.plans.filter((plan) => plan.federation === federation),
            backupId,
            owner: withOwnerName(backup),
            now,
          }}
          guardians={[]}
          isByName={isByName}
          choice={chosen}
          onChange={keep}
        >
          <BackAndNext onBack={() => void navigate(-1)} onNext={begin} disabled={chosen.to === 'nobody'} />
        </WhoGetsThis>
      </Page>
    );
  }
  return (
    <Page title={t('change.title')} text={t('change.text', { label })}>
      <SectionCard title={t('change.when')}>
        <List spacing="xs">
          {(isByName ? REASONS_BY_NAME : REASONS).map((reason) => (
            <List.Item key={reason}>{t(`change.reasons.${reason}`)}</List.Item>
          ))}
        </List>
      </SectionCard>
      <SectionCard title={t('change.needTitle')} text={t(isByName ? 'change.needByName' : 'change.needText')} />
      <Stack gap="sm">
        <Button size="lg" onClick={begin}>
          {t('change.begin')}
        </Button>
        <Button size="lg" variant="default" component={Link} to="/backups">
          {t('shell.back')}
        </Button>
      </Stack>
    </Page>
  );
}

/** Creates a new version of a backup, with fresh keys and shares. */
export default function ChangePage(props: ChangePageProps): React.JSX.Element {
  const { backupId } = useParams();
  return <OwnPlans including={backupId}>{(own) => <Change own={own} {...props} />}</OwnPlans>;
}
