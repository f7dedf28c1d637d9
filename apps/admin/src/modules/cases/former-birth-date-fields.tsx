import { Button, Radio, Stack } from '@mantine/core';
import { BIRTH_DATE_PROOFS } from '@wardkeep/operator';
import { plainDate } from '@wardkeep/protocol/internal';
import { BirthDateInput, Hint } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';
import { isDateTyped } from './identity-fields.js';

export interface FormerBirthDateDraft {
  readonly dateOfBirth: string;
  readonly proof: string;
}

export const isFormerBirthDateTyped = (draft: FormerBirthDateDraft | null): boolean =>
  draft === null || (isDateTyped(draft.dateOfBirth) && draft.proof !== '');

interface Props {
  /** Null unless the claimant's date of birth was corrected. */
  readonly value: FormerBirthDateDraft | null;
  readonly onChange: (value: FormerBirthDateDraft | null) => void;
}

/** Asks for the date of birth on a claimant's earlier papers, and the document that corrects it. */
export function FormerBirthDateFields({ value, onChange }: Props): React.JSX.Element {
  const { t } = useTranslation();
  const toggled = value === null ? { dateOfBirth: '', proof: '' } : null;
  return (
    <Stack mt="sm">
      <div>
        <Button variant="default" size="sm" onClick={() => onChange(toggled)}>
          {t(value === null ? 'formerBirthDate.add' : 'formerBirthDate.remove')}
        </Button>
      </div>
      {value === null ? null : (
        <>
          <Hint>{t('formerBirthDate.text')}</Hint>
          <BirthDateInput
            read={plainDate}
            label={t('formerBirthDate.date')}
            value={value.dateOfBirth}
            onChange={(dateOfBirth) => onChange({ ...value, dateOfBirth })}
          />
          <Radio.Group
            label={t('formerBirthDate.proof')}
            value={value.proof}
            onChange={(proof) => onChange({ ...value, proof })}
          >
            <Stack gap="xs" mt="xs">
              {BIRTH_DATE_PROOFS.map((proof) => (
                <Radio key={proof} value={proof} label={t(`formerBirthDate.proofs.${proof}`)} />
              ))}
            </Stack>
          </Radio.Group>
        </>
      )}
    </Stack>
  );
}
