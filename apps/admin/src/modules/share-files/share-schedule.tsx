import { Button, Group, SimpleGrid, Stack, TextInput } from '@mantine/core';
import { type ShareFilesResponse, shareScheduleRequest } from '@wardkeep/operator';
import { AS_TYPED, ErrorNotice, Form, SectionCard } from '@wardkeep/ui';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useAction } from '../../api/use-action.js';
import { NumberField } from '../../shell/number-field.js';
import { PassphraseField } from './passphrase-field.js';

export function ShareScheduleForm({ schedule }: Pick<ShareFilesResponse, 'schedule'>): React.JSX.Element {
  const { t } = useTranslation();
  const [folder, setFolder] = useState(schedule?.folder ?? '');
  const [everyHours, setEveryHours] = useState<number | string>(schedule?.everyHours ?? 24);
  const [keep, setKeep] = useState<number | string>(schedule?.keep ?? 7);
  const [passphrase, setPassphrase] = useState('');
  const [wrong, setWrong] = useState<readonly string[]>([]);
  const save = useAction('scheduleShareFiles', {
    refetch: ['shareFiles'],
    done: t('shareFiles.scheduled'),
    onDone: () => setPassphrase(''),
  });
  const stop = useAction('scheduleShareFiles', {
    refetch: ['shareFiles'],
    done: t('shareFiles.unscheduled'),
  });
  const submit = (): void => {
    const request = {
      schedule: { folder: folder.trim(), everyHours: Number(everyHours), keep: Number(keep), passphrase },
    };
    const parsed = shareScheduleRequest.safeParse(request);
    setWrong(parsed.success ? [] : parsed.error.issues.map(({ path }) => String(path.at(-1))));
    if (parsed.success) save.mutate({ body: parsed.data });
  };
  return (
    <SectionCard title={t('shareFiles.schedule')} text={t('shareFiles.scheduleText')}>
      <Form noValidate onSubmit={submit}>
        <Stack>
          <TextInput
            label={t('shareFiles.folder')}
            description={t('shareFiles.folderText')}
            {...AS_TYPED}
            value={folder}
            error={wrong.includes('folder') ? t('shareFiles.folderWrong') : null}
            onChange={(event) => setFolder(event.currentTarget.value)}
          />
          <SimpleGrid cols={{ base: 1, sm: 2 }}>
            <NumberField
              label={t('shareFiles.everyHours')}
              min={1}
              max={2160}
              allowDecimal={false}
              value={everyHours}
              onChange={setEveryHours}
            />
            <NumberField
              label={t('shareFiles.keep')}
              min={1}
              max={1000}
              allowDecimal={false}
              value={keep}
              onChange={setKeep}
            />
          </SimpleGrid>
          <PassphraseField
            value={passphrase}
            onChange={setPassphrase}
            error={wrong.includes('passphrase') ? t('shareFiles.tooShort') : null}
          />
          <ErrorNotice error={save.error ?? stop.error} />
          <Group gap="sm">
            <Button type="submit" loading={save.isPending}>
              {t('common.save')}
            </Button>
            {schedule === null ? null : (
              <Button
                variant="default"
                loading={stop.isPending}
                onClick={() => stop.mutate({ body: { schedule: null } })}
              >
                {t('shareFiles.unschedule')}
              </Button>
            )}
          </Group>
        </Stack>
      </Form>
    </SectionCard>
  );
}
