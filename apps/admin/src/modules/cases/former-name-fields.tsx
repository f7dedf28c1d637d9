import { Button, Fieldset, Radio, Stack } from '@mantine/core';
import { NAME_PROOFS } from '@wardkeep/protocol/internal';
import { Hint } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';
import { type IdentityDraft, IdentityFields } from './identity-fields.js';

export interface FormerNameDraft {
  readonly identity: IdentityDraft;
  readonly proof: string;
}

interface Props {
  readonly present: IdentityDraft;
  /** Null unless the claimant's name has changed. */
  readonly value: FormerNameDraft | null;
  readonly onChange: (value: FormerNameDraft | null) => void;
}

/** Asks for the name that a claimant had before, and the document that proves the change. */
export function FormerNameFields({ present, value, onChange }: Props): React.JSX.Element {
  const { t } = useTranslation();
  const toggled = value === null ? { identity: { ...present, surname: '' }, proof: '' } : null;
  return (
    <Stack mt="md">
      <div>
        <Button variant="default" size="sm" onClick={() => onChange(toggled)}>
          {t(value === null ? 'formerName.add' : 'formerName.remove')}
        </Button>
      </div>
      {value === null ? null : (
        <Fieldset variant="unstyled" legend={t('formerName.title')}>
          <Stack>
            <Hint>{t('formerName.text')}</Hint>
            <IdentityFields value={value.identity} onChange={(identity) => onChange({ ...value, identity })} />
            <Radio.Group
              label={t('formerName.proof')}
              value={value.proof}
              onChange={(proof) => onChange({ ...value, proof })}
            >
              <Stack gap="xs" mt="xs">
                {NAME_PROOFS.map((proof) => (
                  <Radio key={proof} value={proof} label={t(`formerName.proofs.${proof}`)} />
                ))}
              </Stack>
            </Radio.Group>
          </Stack>
        </Fieldset>
      )}
    </Stack>
  );
}
