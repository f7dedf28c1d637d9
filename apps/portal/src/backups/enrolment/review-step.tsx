import { Stack } from '@mantine/core';
import type { FederationView } from '@wardkeep/client/browser';
import { normalizeIdentity } from '@wardkeep/protocol';
import { Hint, SectionCard, useFormat, useNow } from '@wardkeep/ui';
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { BackAndNext } from '../../shell/back-and-next.js';
import { Facts } from '../../shell/facts.js';
import type { DraftSecret, Person } from './draft.js';

interface ReviewStepProps {
  readonly federation: FederationView;
  readonly secret: DraftSecret;
  readonly person: Person;
  /** The warning address, or null. */
  readonly mail: string | null;
  /** Whether only heirs can open the backup. */
  readonly isWill: boolean;
  /** Whether the inheritance choice has been made. */
  readonly isDecided: boolean;
  readonly onBack: () => void;
  readonly onDone: () => void;
  readonly children: ReactNode;
}

/** The summary before enrolment. It does not show the secret. */
export function ReviewStep(props: ReviewStepProps): React.JSX.Element {
  const { federation, secret, person, mail, isWill, isDecided, onBack, onDone, children } = props;
  const { t } = useTranslation(['app', 'later']);
  const format = useFormat();
  const now = useNow();
  const { size, policies, name } = federation;
  return (
    <Stack gap="lg">
      <SectionCard title={t('review.what')}>
        <Facts
          facts={[
            [t('review.secret'), secret.label],
            [
              t('review.kind'),
              t(secret.passphrase === undefined ? `secret.names.${secret.kind}` : 'secret.withPassphrase'),
            ],
            [t('review.size'), format.bytes(secret.bytes.length)],
          ]}
        />
      </SectionCard>
      <SectionCard title={t('review.who')}>
        <Facts
          facts={[
            [t('review.identity'), normalizeIdentity(person.identity, now).display],
            [t('identity.contact'), person.contact === '' ? t('review.noContact') : person.contact],
            [t('later:warnings.field'), mail ?? t('later:warnings.none')],
            [t('review.memorable'), t(isWill ? 'review.memorableNone' : 'review.memorableHidden')],
          ]}
        />
      </SectionCard>
      <SectionCard title={t('review.how')}>
        <Facts
          facts={[
            [t('review.federation'), name],
            [
              t('review.approvals'),
              t('review.approvalsValue', { needed: size.approvalThreshold, all: size.guardians }),
            ],
            [
              t('review.delay'),
              policies.recoveryDelaySeconds === 0
                ? t('review.noDelay')
                : format.duration(policies.recoveryDelaySeconds * 1000),
            ],
          ]}
        />
      </SectionCard>
      {children}
      <Hint>{t('review.forgets')}</Hint>
      <BackAndNext onBack={onBack} onNext={onDone} next={t('review.go')} disabled={!isDecided} />
    </Stack>
  );
}
