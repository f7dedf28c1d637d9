import { NativeSelect, TextInput } from '@mantine/core';
import { AS_TYPED, LANGUAGES } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';
import { isMailFit } from './draft-fault.js';
import type { ReachDraft } from './family-draft.js';

export function MailLanguage(props: {
  readonly value: string;
  readonly onChange: (language: string) => void;
}): React.JSX.Element {
  const { t } = useTranslation('later');
  return (
    <NativeSelect
      size="md"
      label={t('family.reach.language')}
      value={props.value}
      data={Object.entries(LANGUAGES).map(([value, label]) => ({ value, label }))}
      onChange={(event) => props.onChange(event.currentTarget.value)}
    />
  );
}

/** Address and language for automatic notifications. */
function MailFields<R extends ReachDraft>({
  reach,
  onChange,
  isExecutor = false,
}: {
  readonly reach: R;
  readonly onChange: (reach: R) => void;
  /** Executors are also mailed while the owner lives, which the owner must know before giving an address. */
  readonly isExecutor?: boolean;
}): React.JSX.Element {
  const { t } = useTranslation('later');
  const hint = t('family.reach.mailText');
  return (
    <>
      <TextInput
        label={t('family.reach.mail')}
        description={isExecutor ? `${hint} ${t('family.reach.mailChangeText')}` : hint}
        error={isMailFit(reach) ? null : t('family.reach.mailWrong')}
        {...AS_TYPED}
        inputMode="email"
        autoComplete="off"
        maxLength={254}
        value={reach.mail}
        onChange={(event) => onChange({ ...reach, mail: event.currentTarget.value })}
      />
      <MailLanguage value={reach.language} onChange={(language) => onChange({ ...reach, language })} />
    </>
  );
}

/** A phone number, plus {@link MailFields}. */
export function ReachFields<R extends ReachDraft>(props: {
  readonly reach: R;
  readonly onChange: (reach: R) => void;
  readonly isExecutor?: boolean;
}): React.JSX.Element {
  const { t } = useTranslation('later');
  const { reach, onChange } = props;
  return (
    <>
      <TextInput
        label={t('family.reach.phone')}
        autoComplete="off"
        maxLength={200}
        value={reach.contact}
        onChange={(event) => onChange({ ...reach, contact: event.currentTarget.value })}
      />
      <MailFields {...props} />
    </>
  );
}
