import type { TermsContent } from '@wardkeep/protocol/internal';
import { useFormat } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';

/** Formats name and policies as label-value pairs. The order is fixed, so two results can be compared by position. */
export function useTermsFacts(): (terms: TermsContent) => (readonly [label: string, value: string])[] {
  const { t } = useTranslation();
  const format = useFormat();
  return ({ name, policies }) => [
    [t('propose.name'), name],
    [t('propose.recoveryDays'), format.duration(policies.recoveryDelaySeconds * 1000)],
    [t('propose.inheritanceDays'), format.duration(policies.inheritanceWaitingSeconds * 1000)],
    [t('propose.payloadMebibytes'), format.bytes(policies.payloadBytes)],
    [t('config.enrolment'), t(policies.openEnrolment ? 'config.enrolmentOpen' : 'config.enrolmentInvite')],
  ];
}
