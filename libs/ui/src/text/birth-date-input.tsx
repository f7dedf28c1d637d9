/** A date of birth: a date field, or a text field for documents that print XX as day or month. */
import { Checkbox, TextInput } from '@mantine/core';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { Hint } from '../components/text.js';
import { useNow } from '../components/use-now.js';
import { findAge } from './age.js';
import { AS_TYPED } from './as-typed.js';
import { DateInput, type DateInputProps } from './date-input.js';

type BirthDateInputProps = Pick<DateInputProps, 'label' | 'value' | 'onChange' | 'read' | 'autoComplete'>;

const PARTIAL = /X/i;

/** Shows the age, because no check can tell an Ethiopian year from a Gregorian one. */
export function BirthDateInput(props: BirthDateInputProps): React.JSX.Element {
  const { label, value, onChange, read, autoComplete = 'off' } = props;
  const { t } = useTranslation('ui');
  const [isPartial, setPartial] = useState(PARTIAL.test(value));
  const age = findAge(value, useNow());
  return (
    <div>
      {isPartial ? (
        <TextInput
          label={label}
          {...AS_TYPED}
          description={`${t('calendar')} ${t('partialDateHint')}`}
          autoComplete={autoComplete}
          value={value}
          onChange={(event) => onChange(read(event.currentTarget.value).trim())}
        />
      ) : (
        <DateInput {...props} autoComplete={autoComplete} />
      )}
      {age === null ? null : <Hint>{t('yearsAgo', { count: age })}</Hint>}
      <Checkbox
        mt="xs"
        label={t('partialDate')}
        checked={isPartial}
        onChange={(event) => {
          setPartial(event.currentTarget.checked);
          if (PARTIAL.test(value)) onChange('');
        }}
      />
    </div>
  );
}
