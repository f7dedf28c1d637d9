import { Checkbox, SimpleGrid, TextInput } from '@mantine/core';
import type { TermsContent } from '@wardkeep/protocol/internal';
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { NumberField } from '../../shell/number-field.js';
import { useWaits } from './terms-facts.js';

const DAY = 86_400;
const MIB = 1024 * 1024;

export interface TermsDraft {
  readonly name: string;
  readonly recoveryDays: number | string;
  readonly inheritanceDays: number | string;
  readonly payloadMebibytes: number | string;
  readonly openEnrolment: boolean;
}

export const draftOf = ({ name, policies }: TermsContent): TermsDraft => ({
  name,
  recoveryDays: policies.recoveryDelaySeconds / DAY,
  inheritanceDays: policies.inheritanceWaitingSeconds / DAY,
  payloadMebibytes: policies.payloadBytes / MIB,
  openEnrolment: policies.openEnrolment,
});

export const termsOf = (draft: TermsDraft): TermsContent => ({
  name: draft.name.trim(),
  policies: {
    openEnrolment: draft.openEnrolment,
    recoveryDelaySeconds: Math.round(Number(draft.recoveryDays) * DAY),
    inheritanceWaitingSeconds: Math.round(Number(draft.inheritanceDays) * DAY),
    payloadBytes: Math.round(Number(draft.payloadMebibytes) * MIB),
  },
});

/** Maps schema errors to form fields. */
export const termsFaults = (faults: Readonly<Record<string, string>>): Record<string, string | undefined> => ({
  name: faults.name,
  recoveryDays: faults['policies.recoveryDelaySeconds'],
  inheritanceDays: faults['policies.inheritanceWaitingSeconds'],
  payloadMebibytes: faults['policies.payloadBytes'],
});

interface Props {
  readonly form: {
    readonly values: TermsDraft;
    readonly getInputProps: (field: keyof TermsDraft, options?: { readonly type: 'checkbox' }) => object;
  };
  readonly isTrial: boolean;
  /** Fields shown between the name and the policies. */
  readonly children?: ReactNode;
}

export function TermsFields({ form, isTrial, children }: Props): React.JSX.Element {
  const { t } = useTranslation();
  // Spells out the typed durations, so that a fraction such as 0.01 days is not misread.
  const spans = useWaits()({ ...termsOf(form.values).policies, ...(isTrial && { trial: true }) });
  const numbers = [
    ['recoveryDays', ` ${t('propose.days')}`],
    ['inheritanceDays', ` ${t('propose.days')}`],
    ['payloadMebibytes', ' MiB'],
  ] as const;
  return (
    <>
      <TextInput
        label={t('propose.name')}
        description={t('propose.nameHint')}
        required
        maxLength={80}
        {...form.getInputProps('name')}
      />
      {children}
      <SimpleGrid cols={{ base: 1, sm: 2 }} style={{ alignItems: 'end' }}>
        {numbers.map(([name, suffix]) => (
          <NumberField
            key={name}
            label={t(`propose.${name}`)}
            description={t(`propose.${name}Hint`, spans)}
            min={0}
            suffix={suffix}
            {...form.getInputProps(name)}
          />
        ))}
      </SimpleGrid>
      <Checkbox
        label={t('propose.openEnrolment')}
        description={t('propose.openEnrolmentHint')}
        {...form.getInputProps('openEnrolment', { type: 'checkbox' })}
      />
    </>
  );
}
