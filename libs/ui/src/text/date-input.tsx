/** A date in the Gregorian calendar, typed with the digits of any script. */
import { TextInput, type TextInputProps } from '@mantine/core';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { AS_TYPED } from './as-typed.js';

export interface DateInputProps extends Pick<TextInputProps, 'label' | 'error' | 'autoComplete'> {
  readonly description?: string;
  /** `YYYY-MM-DD`, or empty while the date is incomplete. */
  readonly value: string;
  readonly onChange: (value: string) => void;
  readonly min?: string;
  readonly max?: string;
  /** The protocol's `plainDate`, which this package may not import. */
  readonly read: (typed: string) => string;
}

const FOREIGN_DIGIT = /^(?!\d)\p{Nd}$/u;

function isDay(text: string): boolean {
  const time = Date.parse(text);
  return !Number.isNaN(time) && new Date(time).toISOString().slice(0, 10) === text;
}

/** A browser's date field ignores digits of other scripts, so the first such key turns it into a text field. */
export function DateInput(props: DateInputProps): React.JSX.Element {
  const { value, onChange, read, description = '', min = '', max = '9999-12-31', ...shown } = props;
  const { t } = useTranslation('ui');
  const [typed, setTyped] = useState<string | null>(null);
  const dayIn = (text: string): string => {
    const day = read(text).trim();
    return isDay(day) && day >= min && day <= max ? day : '';
  };
  const type = (text: string): void => {
    setTyped(text);
    onChange(dayIn(text));
  };
  const hint = `${description} ${t('calendar')}`.trim();
  // If the page has set another value meanwhile, the typed text no longer applies.
  if (typed !== null && dayIn(typed) === value) {
    const fault = typed !== '' && value === '' ? t('dateOrder') : '';
    return (
      <TextInput
        {...shown}
        {...AS_TYPED}
        ref={(input) => {
          input?.setCustomValidity(fault);
          return () => input?.setCustomValidity('');
        }}
        type="text"
        description={hint}
        error={fault || shown.error}
        value={read(typed)}
        onChange={(event) => type(event.currentTarget.value)}
      />
    );
  }
  return (
    <TextInput
      {...shown}
      type="date"
      description={hint}
      min={min}
      max={max}
      value={value}
      onChange={(event) => onChange(event.currentTarget.value)}
      onKeyDown={(event) => {
        if (!FOREIGN_DIGIT.test(event.key)) return;
        event.preventDefault();
        type(event.key);
      }}
    />
  );
}
