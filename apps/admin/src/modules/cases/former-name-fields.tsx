import { Button, Fieldset, Radio, Stack, Text } from '@mantine/core';
import { NAME_PROOFS } from '@wardkeep/protocol/internal';
import { Hint } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';
import { type IdentityDraft, IdentityFields, identityOf, isIdentityTyped } from './identity-fields.js';

export interface FormerNameDraft {
  readonly identity: IdentityDraft;
  readonly proof: string;
}

/** The choice of proof for a name that only the grounds of a match tie to the claimant. */
export const ON_GROUNDS = 'grounds';

export const isFormerNameTyped = (draft: FormerNameDraft | null): boolean =>
  draft === null || (isIdentityTyped(draft.identity) && draft.proof !== '');

/** The part of a request that states the former name, if there is one. */
export const formerNameOf = (draft: FormerNameDraft | null) =>
  draft === null ? {} : { formerName: { identity: identityOf(draft.identity), proof: draft.proof } };

export function NameProofField(props: {
  readonly value: string;
  readonly onChange: (proof: string) => void;
  readonly offersGrounds: boolean;
}): React.JSX.Element {
  const { t } = useTranslation();
  return (
    <Radio.Group label={t('formerName.proof')} value={props.value} onChange={props.onChange}>
      <Stack gap="xs" mt="xs">
        {[...NAME_PROOFS, ...(props.offersGrounds ? [ON_GROUNDS] : [])].map((proof) => (
          <Radio key={proof} value={proof} label={t(`formerName.proofs.${proof}`)} />
        ))}
      </Stack>
    </Radio.Group>
  );
}

interface Props {
  readonly present: IdentityDraft;
  /** Null unless the claimant's name has changed. */
  readonly value: FormerNameDraft | null;
  readonly onChange: (value: FormerNameDraft | null) => void;
  /** Whether the request can carry the grounds of a match. */
  readonly offersGrounds?: boolean;
}

/** Asks for the name that a claimant had before, and the document that proves the change. */
export function FormerNameFields({ present, value, onChange, offersGrounds = false }: Props): React.JSX.Element {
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
        <Fieldset
          variant="unstyled"
          legend={
            <Text span size="lg" fw={700}>
              {t('formerName.title')}
            </Text>
          }
        >
          <Stack>
            <Hint>{t(offersGrounds ? 'formerName.textOrGrounds' : 'formerName.text')}</Hint>
            <IdentityFields value={value.identity} onChange={(identity) => onChange({ ...value, identity })} />
            <NameProofField
              offersGrounds={offersGrounds}
              value={value.proof}
              onChange={(proof) => onChange({ ...value, proof })}
            />
          </Stack>
        </Fieldset>
      )}
    </Stack>
  );
}
