import { Text } from '@mantine/core';
import type { NewInstanceView } from '@wardkeep/operator';
import { useFormat } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';
import { Fold } from '../cases/fold.js';
import { PeerAddressForm } from './peer-address-form.js';
import { ClaimMachineButton, DeclarationForm } from './claim-forms.js';
import { ForAdmins, type StepProps, WaitingFor } from './step-parts.js';

function OwnProgress({ putBack, outlook }: StepProps & { readonly putBack: NewInstanceView }): React.JSX.Element {
  const { t } = useTranslation();
  const format = useFormat();
  const { acknowledged, needed, missing, generation, isRestored, isSplit, isDeclared, needsDeclaration } = putBack;
  const silent = outlook.guardians.filter(
    ({ index, state }) => (state === 'away' || state === 'unready') && missing.includes(index),
  );
  const able = outlook.guardians.filter(({ state }) => state === 'ready' || state === 'paused').length;
  const isShort = needsDeclaration || (silent.length > 0 && able < needed);
  const mayDeclare = isShort && generation !== null && !isDeclared;
  return (
    <>
      {isRestored ? null : <Text size="sm">{t('putBack.unexpected')}</Text>}
      <Text size="sm">{t('putBack.acknowledged', { count: acknowledged.length, needed })}</Text>
      {silent.length === 0 || needsDeclaration ? null : (
        <>
          <Text size="sm">{t('putBack.missing', { names: format.list(silent.map(({ name }) => name)) })}</Text>
          <ForAdmins>
            <Fold label={t('putBack.moved')}>
              <PeerAddressForm quorum={outlook.needed} />
            </Fold>
          </ForAdmins>
        </>
      )}
      {isSplit ? (
        <>
          <Text size="sm">{t('putBack.split')}</Text>
          <ForAdmins>
            <ClaimMachineButton />
          </ForAdmins>
        </>
      ) : null}
      {mayDeclare ? (
        <DeclarationForm reason={t(needsDeclaration ? 'putBack.declareText' : 'putBack.goneForGood')} />
      ) : null}
    </>
  );
}

/** Restored nodes wait until enough others have acknowledged them, or their guardians declare the old machines destroyed. */
export function AcknowledgeStep(props: StepProps): React.JSX.Element {
  const { t } = useTranslation();
  const { putBack } = props.status;
  return (
    <>
      {putBack !== null && props.step.waitingFor.length === 1 ? null : <WaitingFor {...props} />}
      <Text size="sm">{t(putBack === null ? 'restoreChecklist.acknowledge.others' : 'putBack.text')}</Text>
      {putBack === null ? null : <OwnProgress {...props} putBack={putBack} />}
    </>
  );
}
