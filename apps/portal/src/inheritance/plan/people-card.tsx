import { Button, Checkbox, Group, NativeSelect, Text } from '@mantine/core';
import { MAX_EXECUTORS } from '@wardkeep/protocol/internal';
import { Hint, Icon, SectionCard } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';
import type { FamilyDraft } from './family-draft.js';
import { fullName } from '../../shell/full-name.js';

export interface PartProps {
  readonly draft: FamilyDraft;
  readonly onChange: (draft: FamilyDraft) => void;
}

interface PeopleCardProps extends PartProps {
  /** Number of executors named on another device. */
  readonly unreadableCount: number;
  /** The saved conditions admit anyone with the secret phrase, and may stay so. */
  readonly admitsAnyone: boolean;
  /** Edits the executor at this index. The index past the end adds one. */
  readonly onPerson: (place: number) => void;
}

/** Asks how many of `count` people must claim together, if there are several or she has asked for more. */
export function TogetherSelect(props: {
  readonly count: number;
  readonly value: number;
  readonly onChange: (together: number) => void;
}): React.JSX.Element | null {
  const { count, value, onChange } = props;
  const { t } = useTranslation('later');
  const most = Math.max(count, value);
  if (count === 0 || most < 2) return null;
  return (
    <NativeSelect
      size="md"
      label={t('family.people.together')}
      description={t('family.people.togetherText')}
      value={String(value)}
      data={Array.from({ length: most }, (_, at) => String(at + 1))}
      onChange={(event) => onChange(Number(event.currentTarget.value))}
    />
  );
}

/** The executors, how many must act together, and whether a stand-in is allowed. */
export function PeopleCard(props: PeopleCardProps): React.JSX.Element {
  const { t } = useTranslation('later');
  const { draft, onChange, unreadableCount, admitsAnyone, onPerson } = props;
  const { executors, together, standIn } = draft;
  const count = executors.length + unreadableCount;
  const remove = (place: number): void => onChange({ ...draft, executors: executors.filter((_, at) => at !== place) });
  return (
    <SectionCard
      title={t('family.people.title')}
      text={t(admitsAnyone ? 'family.people.phrase' : count === 0 ? 'family.people.none' : 'family.people.open')}
    >
      {executors.length === 0 ? null : (
        <ul className="portal-rows">
          {executors.map(({ identity, contact }, at) => (
            <li key={`${fullName(identity)} ${identity.dateOfBirth}`}>
              <span>
                <strong>{fullName(identity)}</strong>
                <Hint>{contact === '' ? t('family.people.noContact') : contact}</Hint>
              </span>
              <Group gap="xs">
                <Button
                  size="sm"
                  variant="light"
                  aria-label={t('family.people.changeOne', { name: fullName(identity) })}
                  onClick={() => onPerson(at)}
                >
                  {t('family.people.change')}
                </Button>
                <Button
                  size="sm"
                  variant="default"
                  aria-label={t('family.people.removeOne', { name: fullName(identity) })}
                  onClick={() => remove(at)}
                >
                  {t('family.people.remove')}
                </Button>
              </Group>
            </li>
          ))}
        </ul>
      )}
      {unreadableCount === 0 ? null : <Text size="sm">{t('family.people.strangers', { count: unreadableCount })}</Text>}
      {count >= MAX_EXECUTORS ? null : (
        <div>
          <Button variant="light" leftSection={<Icon name="plus" />} onClick={() => onPerson(executors.length)}>
            {t('family.people.add')}
          </Button>
        </div>
      )}
      <TogetherSelect count={count} value={together} onChange={(next) => onChange({ ...draft, together: next })} />
      {count === 0 && admitsAnyone ? null : (
        <Checkbox
          label={t('family.people.standIn')}
          description={t(count === 0 ? 'family.people.standInAlone' : 'family.people.standInText')}
          checked={standIn}
          onChange={(event) => onChange({ ...draft, standIn: event.currentTarget.checked })}
        />
      )}
    </SectionCard>
  );
}
