import { Button, Group, NativeSelect, Stack, Text, Textarea, TextInput } from '@mantine/core';
import { MAX_PLAN_TEXT_LENGTH } from '@wardkeep/protocol/internal';
import { Icon, SectionCard } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';
import { Link } from 'react-router';
import { reachText } from '../../backups/enrolment/read-reach.js';
import type { InformedDraft } from './family-draft.js';
import type { PartProps } from './people-card.js';
import { ReachFields } from './reach-fields.js';

const TEMPLATES = ['call', 'lawyer', 'register', 'slow'] as const;
const MAX_INFORMED = 8;

/** Instructions that only guardians see when heirs claim the backup. */
export function GuardianNotesCard({
  draft,
  onChange,
  backupId,
}: PartProps & { readonly backupId: string }): React.JSX.Element {
  const { t } = useTranslation('later');
  const { instruction, facts, owner } = draft;
  return (
    <SectionCard title={t('family.told.title')} text={t('family.told.text')}>
      <NativeSelect
        size="md"
        label={t('family.told.template')}
        value=""
        data={[
          { value: '', label: t('family.told.choose') },
          ...TEMPLATES.map((value) => ({ value, label: t(`family.told.names.${value}`) })),
        ]}
        onChange={({ currentTarget: { value } }) => {
          const text = value === '' ? '' : t(`family.told.templates.${value}`);
          onChange({ ...draft, instruction: `${instruction} ${text}`.trim().slice(0, MAX_PLAN_TEXT_LENGTH) });
        }}
      />
      <Textarea
        label={t('family.told.instruction')}
        description={t('family.told.instructionText')}
        autosize
        minRows={3}
        maxLength={MAX_PLAN_TEXT_LENGTH}
        value={instruction}
        onChange={(event) => onChange({ ...draft, instruction: event.currentTarget.value })}
      />
      <Textarea
        label={t('family.told.facts')}
        description={t('family.told.factsText')}
        autosize
        minRows={2}
        maxLength={MAX_PLAN_TEXT_LENGTH}
        value={facts}
        onChange={(event) => onChange({ ...draft, facts: event.currentTarget.value })}
      />
      <div>
        <Text fw={600}>{t('family.told.owner')}</Text>
        <Text size="sm">{t('family.told.ownerText')}</Text>
        <Text style={{ overflowWrap: 'anywhere' }}>{reachText(owner)}</Text>
        <Button variant="default" mt="xs" component={Link} to={`/backups/${backupId}/warnings`}>
          {t(reachText(owner) === '' ? 'warnings.add' : 'warnings.change')}
        </Button>
      </div>
    </SectionCard>
  );
}

/** People who are notified but inherit nothing. */
export function InformedCard({ draft, onChange }: PartProps): React.JSX.Element {
  const { t, i18n } = useTranslation('later');
  const { informed } = draft;
  const change = (place: number, next: InformedDraft): void =>
    onChange({ ...draft, informed: informed.map((each, at) => (at === place ? next : each)) });
  const add = (): void => {
    const nobody = { name: '', contact: '', mail: '', language: i18n.language };
    onChange({ ...draft, informed: [...informed, nobody] });
  };
  return (
    <SectionCard title={t('family.informed.title')} text={t('family.informed.text')}>
      {informed.map((one, place) => (
        <Stack key={place} gap="md" role="group" aria-label={t('family.informed.one', { place: place + 1 })}>
          <TextInput
            label={t('family.informed.name')}
            autoComplete="off"
            maxLength={200}
            value={one.name}
            onChange={(event) => change(place, { ...one, name: event.currentTarget.value })}
          />
          <ReachFields reach={one} onChange={(next) => change(place, next)} />
          <Group>
            <Button
              size="sm"
              variant="default"
              onClick={() => onChange({ ...draft, informed: informed.filter((_, at) => at !== place) })}
            >
              {t('family.informed.remove')}
            </Button>
          </Group>
        </Stack>
      ))}
      {informed.length >= MAX_INFORMED ? null : (
        <div>
          <Button variant="light" leftSection={<Icon name="plus" />} onClick={add}>
            {t('family.informed.add')}
          </Button>
        </div>
      )}
    </SectionCard>
  );
}
