import { enforcedPolicies, type FederationPolicies, findWaitWithoutPhrase } from '@wardkeep/protocol/internal';
import { useFormat } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';

/** Spells out the default waits as they would apply. */
export function useWaits(): (policies: FederationPolicies) => { recoveryTime: string; inheritanceTime: string } {
  const { t } = useTranslation();
  const format = useFormat();
  const write = (seconds: number): string => format.duration(seconds * 1000);
  return (signed) => {
    const policies = enforcedPolicies(signed);
    const usual = write(policies.inheritanceWaitingSeconds);
    const longer = findWaitWithoutPhrase(policies);
    return {
      recoveryTime: write(policies.recoveryDelaySeconds),
      inheritanceTime: longer === null ? usual : t('config.withoutPhrase', { usual, longer: write(longer) }),
    };
  };
}

interface Terms {
  readonly name: string;
  readonly policies: FederationPolicies;
}

/** Formats name and policies as label-value pairs. The order is fixed, so two results can be compared by position. */
export function useTermsFacts(): (terms: Terms) => (readonly [label: string, value: string])[] {
  const { t } = useTranslation();
  const format = useFormat();
  const waitsOf = useWaits();
  return ({ name, policies }) => [
    [t('propose.name'), name],
    [t('propose.recoveryDays'), waitsOf(policies).recoveryTime],
    [t('propose.inheritanceDays'), waitsOf(policies).inheritanceTime],
    [t('propose.payloadMebibytes'), format.bytes(policies.payloadBytes)],
    [t('config.enrolment'), t(policies.openEnrolment ? 'config.enrolmentOpen' : 'config.enrolmentInvite')],
  ];
}
