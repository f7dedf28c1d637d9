/** Protects a new secret in three screens: the welcome, the secret, and the last step. Only the first is in the first load. */
import type { FederationView } from '@wardkeep/client/browser';
import { lazy } from 'react';
import { checkWorker } from '../../device/client.js';
import type { HeirsChoice } from '../../inheritance/plan/heirs-choice.js';
import { usePlace } from '../../shell/use-place.js';
import { useWebAssemblyCheck } from '../../shell/use-webassembly-check.js';
import { Waiting } from '../../shell/waiting.js';
import { useSessionState } from './session-state.js';
import { Welcome } from './welcome.js';

const FirstPeoplePage = lazy(() => import('./first-people-page.js'));
const OwnPlans = lazy(async () => ({ default: (await import('../../inheritance/plan/own-plans.js')).OwnPlans }));
const ProtectSteps = lazy(async () => ({ default: (await import('./protect-steps.js')).ProtectSteps }));

type Place =
  | { readonly step: 'person' | 'invite' }
  | { readonly step: 'welcome' | 'protect'; readonly federation: FederationView };

const NO_HEIRS: HeirsChoice = { to: 'nobody' };

/** `forBeneficiary` starts with the people who inherit the secret. */
export function ProtectPage({ forBeneficiary = false }: { readonly forBeneficiary?: boolean }): React.JSX.Element {
  const [place, setPlace] = usePlace<Place>('place', { step: forBeneficiary ? 'person' : 'invite' });
  const [choice, keepChoice, forgetChoice] = useSessionState('wardkeep-who', NO_HEIRS);
  const browserCheck = useWebAssemblyCheck(checkWorker);
  if (forBeneficiary && (place.step === 'person' || choice.to === 'nobody')) {
    return <FirstPeoplePage choice={choice} onChange={keepChoice} onDone={() => setPlace({ step: 'invite' })} />;
  }
  if (place.step !== 'protect') {
    return (
      <Welcome
        federation={'federation' in place ? place.federation : null}
        onJoined={(federation, replace) => setPlace({ step: 'welcome', federation }, { replace })}
        onOtherInvite={() => setPlace({ step: 'invite' })}
        onDone={(federation) => setPlace({ step: 'protect', federation })}
      />
    );
  }
  if (browserCheck.isPending) return <Waiting />;
  return (
    <OwnPlans source="device">
      {(own) => (
        <ProtectSteps
          federation={place.federation}
          own={own}
          choice={forBeneficiary ? choice : NO_HEIRS}
          onStored={forgetChoice}
        />
      )}
    </OwnPlans>
  );
}
