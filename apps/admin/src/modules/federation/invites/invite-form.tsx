import { Button, SimpleGrid, Stack, TextInput } from '@mantine/core';
import { useForm } from '@mantine/form';
import { type CreatedInvite, newInvite } from '@wardkeep/operator';
import { ErrorNotice, useFormat } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';
import { useFederation } from '../../../api/queries.js';
import { useAction } from '../../../api/use-action.js';
import { validateWith } from '../../../api/validate.js';
import { NumberField } from '../../../shell/number-field.js';

const DAY = 86_400;
const MIB = 1024 * 1024;

interface Draft {
  readonly label: string;
  readonly uses: number | string;
  readonly days: number | string;
  readonly mebibytes: number | string;
}
const requestOf = ({ label, uses, days, mebibytes }: Draft): object => ({
  ...(label.trim() === '' ? {} : { label: label.trim() }),
  uses: Number(uses),
  expiresInSeconds: Number(days) * DAY,
  quotaBytes: Number(mebibytes) * MIB,
});

export function InviteForm({ onMade }: { readonly onMade: (invite: CreatedInvite) => void }): React.JSX.Element {
  const { t } = useTranslation();
  const format = useFormat();
  const least = useFederation().data?.config?.policies.payloadBytes ?? 0;
  const validate = validateWith(newInvite);
  const form = useForm<Draft>({
    mode: 'uncontrolled',
    initialValues: { label: '', uses: 1, days: 30, mebibytes: 64 },
    validate: (values) => {
      const faults = validate(requestOf(values));
      const places = {
        label: faults.label,
        uses: faults.uses,
        days: faults.expiresInSeconds,
        mebibytes:
          faults.quotaBytes ??
          (Number(values.mebibytes) * MIB < least ? t('invites.quotaLeast', { size: format.bytes(least) }) : undefined),
      };
      return Object.fromEntries(Object.entries(places).filter(([, fault]) => fault !== undefined));
    },
  });
  const make = useAction('createInvite', { refetch: ['invites'], onDone: onMade });
  return (
    <form onSubmit={form.onSubmit((values) => make.mutate({ body: requestOf(values) }))}>
      <Stack>
        <TextInput
          label={t('invites.label')}
          description={t('invites.labelHint')}
          maxLength={80}
          key={form.key('label')}
          {...form.getInputProps('label')}
        />
        <SimpleGrid cols={{ base: 1, sm: 3 }}>
          <NumberField
            label={t('invites.uses')}
            description={t('invites.usesHint')}
            allowDecimal={false}
            min={1}
            key={form.key('uses')}
            {...form.getInputProps('uses')}
          />
          <NumberField
            label={t('invites.days')}
            description={t('invites.daysHint')}
            allowDecimal={false}
            min={1}
            max={366}
            key={form.key('days')}
            {...form.getInputProps('days')}
          />
          <NumberField
            label={t('invites.quota')}
            description={t('invites.quotaHint')}
            allowDecimal={false}
            min={1}
            suffix=" MiB"
            key={form.key('mebibytes')}
            {...form.getInputProps('mebibytes')}
          />
        </SimpleGrid>
        <ErrorNotice error={make.error} />
        <div>
          <Button type="submit" loading={make.isPending}>
            {t('invites.create')}
          </Button>
        </div>
      </Stack>
    </form>
  );
}
