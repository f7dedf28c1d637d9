import { Button, Stack } from '@mantine/core';
import type { DeviceOverview, FederationView } from '@wardkeep/client/browser';
import { Page } from '@wardkeep/ui';
import { lazy, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { Link, useNavigate } from 'react-router';
import { useOverview } from '../../device/use-overview.js';
import { FirstPeople } from '../../inheritance/plan/first-people.js';
import type { HeirsChoice } from '../../inheritance/plan/heirs-choice.js';
import { OwnPlans } from '../../inheritance/plan/own-plans.js';
import { openedCode } from '../../links/opened-link.js';
import { divertLetter } from '../../links/opened-paper.js';
import { Problem } from '../../shell/problem.js';
import { usePlace } from '../../shell/use-place.js';
import { Waiting } from '../../shell/waiting.js';
import { BringKeyOffer } from '../../transfer/bring-key.js';
import { FederationCheck } from './federation-check.js';
import { InviteStep } from './invite-step.js';
import { useSessionState } from './session-state.js';
import { placeOf } from './steps.js';

// Loads while she reads who her guardians are.
const ProtectSteps = lazy(async () => ({ default: (await import('./protect-steps.js')).ProtectSteps }));

type Place =
  | { readonly step: 'person' | 'invite' }
  | { readonly step: 'check' | 'protect'; readonly federation: FederationView };

/** An owner with a backup has already checked these guardians, and needs no further invite. */
const hasBackupWith = ({ backups }: DeviceOverview, { federationId }: FederationView): boolean =>
  backups.some((backup) => backup.federationId === federationId);

/** Protects a new secret. `forBeneficiary` starts with the people who inherit it. */
export default function ProtectPage({
  forBeneficiary = false,
}: {
  readonly forBeneficiary?: boolean;
}): React.JSX.Element {
  const { t } = useTranslation(['app', 'later']);
  const overview = useOverview();
  const [place, setPlace] = usePlace<Place>('place', { step: forBeneficiary ? 'person' : 'invite' });
  const [choice, keepChoice, forgetChoice] = useSessionState<HeirsChoice>('wardkeep-who', { to: 'nobody' });
  const [opened] = useState(openedCode);
  const navigate = useNavigate();
  const back = (): void => void navigate(-1);
  const earlier = forBeneficiary ? 3 : 2;
  const [, total] = placeOf('secret', earlier);
  const { data } = overview;
  if (data === undefined) return overview.error === null ? <Waiting /> : <Problem error={overview.error} />;
  if (forBeneficiary && (place.step === 'person' || choice.to === 'nobody')) {
    return (
      <Page key="person" step={[1, total]} title={t('family.person.title')} text={t('plan.intro')}>
        <FirstPeople
          backups={data.backups}
          choice={choice}
          onChange={keepChoice}
          onBack={back}
          onDone={() => setPlace({ step: 'invite' })}
        />
      </Page>
    );
  }
  if (!('federation' in place)) {
    return (
      <Page key="invite" step={[earlier - 1, total]} title={t('join.title')} text={t('join.text')}>
        <InviteStep
          isForEnrolment
          overview={data}
          onJoined={(federation, isKnown, code) => {
            // Opening a link has already asked which flow is meant.
            if (code !== opened && divertLetter(code, 'protect')) return;
            const isChecked = isKnown && hasBackupWith(data, federation) && !federation.isWindingDown;
            setPlace({ step: isChecked ? 'protect' : 'check', federation });
          }}
        />
      </Page>
    );
  }
  const { federation } = place;
  if (place.step === 'protect') {
    return (
      <OwnPlans source="device">
        {(own) => (
          <ProtectSteps
            {...{ federation, own, earlier }}
            choice={forBeneficiary ? choice : { to: 'nobody' }}
            onStored={forgetChoice}
          />
        )}
      </OwnPlans>
    );
  }
  if (federation.isWindingDown) {
    return (
      <Page
        key="ending"
        title={t('join.windingDownTitle')}
        text={t('join.windingDownText', { federation: federation.name })}
      >
        <Stack gap="sm">
          <Button size="lg" onClick={back}>
            {t('join.otherInvite')}
          </Button>
          <Button size="lg" variant="default" component={Link} to="/">
            {t('shell.toStart')}
          </Button>
        </Stack>
      </Page>
    );
  }
  if (!federation.canEnrol && !federation.policies.openEnrolment && !hasBackupWith(data, federation)) {
    return (
      <Page key="closed" title={t('join.needsInviteTitle')} text={t('join.needsInviteText')}>
        <Button size="lg" onClick={back}>
          {t('join.otherInvite')}
        </Button>
      </Page>
    );
  }
  return (
    <Page key="check" step={[earlier, total]} title={t('join.checkTitle')} text={t('join.checkText')}>
      <BringKeyOffer />
      <FederationCheck
        federation={federation}
        mustCompare={false}
        onBack={back}
        onDone={() => setPlace({ step: 'protect', federation })}
      />
    </Page>
  );
}
