import { Alert, Button, Checkbox, Fieldset, Radio, Stack } from '@mantine/core';
import type { VoteRequest } from '@wardkeep/operator';
import { DEATH_CHECKS, plainDate } from '@wardkeep/protocol/internal';
import { Icon, DateInput } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';
import { EMPTY_IDENTITY, type IdentityDraft, IdentityFields, identityOf, isIdentityTyped } from '../identity-fields.js';

type Death = NonNullable<Extract<VoteRequest, { decision: 'approve' }>['death']>;

interface DeathDraft {
  /** The main name, then other names that appear in the documents. */
  readonly names: readonly IdentityDraft[];
  readonly date: string;
  readonly check: Death['check'] | '';
  readonly isIndependent: boolean;
}

/** Has a blank for each claimed name, so that the guardian must type or remove every one. */
export const emptyDeath = (claimedNames: number): DeathDraft => ({
  names: Array.from({ length: claimedNames }, () => EMPTY_IDENTITY),
  date: '',
  check: '',
  isIndependent: false,
});

/** Returns null while the draft is incomplete. */
export function deathOf({ names, date, check, isIndependent }: DeathDraft): Death | null {
  if (check === '' || date === '' || !isIndependent || !names.every(isIdentityTyped)) return null;
  return { names: names.map(identityOf), date, check, independent: true };
}

interface Props {
  /** How many names the claim gives for the deceased. */
  readonly claimedNames: number;
  readonly value: DeathDraft;
  readonly onChange: (value: DeathDraft) => void;
}

/** Asks who died, when, and how the guardian verified it. */
export function DeathFields({ claimedNames, value, onChange }: Props): React.JSX.Element {
  const { t } = useTranslation();
  const { names } = value;
  return (
    <Stack>
      {claimedNames > 1 ? (
        <Alert color="yellow" role="note">
          {t('death.severalNames', { number: claimedNames })}
        </Alert>
      ) : null}
      {names.map((name, at) => (
        <Fieldset
          key={at}
          variant="unstyled"
          legend={<strong>{t(at === 0 ? 'death.name' : 'death.otherName', { number: at + 1 })}</strong>}
        >
          <IdentityFields
            value={name}
            onChange={(changed) =>
              onChange({ ...value, names: names.map((each, other) => (other === at ? changed : each)) })
            }
          />
          {at === 0 ? null : (
            <Button
              variant="subtle"
              size="compact-sm"
              onClick={() => onChange({ ...value, names: names.filter((_, other) => other !== at) })}
            >
              {t('death.removeName')}
            </Button>
          )}
        </Fieldset>
      ))}
      {names.length < claimedNames ? (
        <div>
          <Button
            variant="default"
            size="sm"
            leftSection={<Icon name="plus" size={16} />}
            onClick={() =>
              onChange({ ...value, names: [...names, { ...EMPTY_IDENTITY, dateOfBirth: names[0]?.dateOfBirth ?? '' }] })
            }
          >
            {t('death.addName')}
          </Button>
        </div>
      ) : null}
      <DateInput
        read={plainDate}
        label={t('death.date')}
        value={value.date}
        onChange={(date) => onChange({ ...value, date })}
      />
      <Radio.Group
        label={t('death.check')}
        value={value.check}
        onChange={(chosen) => onChange({ ...value, check: DEATH_CHECKS.find((each) => each === chosen) ?? '' })}
      >
        <Stack gap="xs" mt="xs">
          {DEATH_CHECKS.map((check) => (
            <Radio key={check} value={check} label={t(`death.checks.${check}`)} />
          ))}
        </Stack>
      </Radio.Group>
      {value.check === 'copy' ? (
        <Alert color="yellow" icon={<Icon name="warning" />}>
          {t('death.copyWarning')}
        </Alert>
      ) : null}
      <Checkbox
        label={t('death.independent')}
        checked={value.isIndependent}
        onChange={(event) => onChange({ ...value, isIndependent: event.currentTarget.checked })}
      />
    </Stack>
  );
}
