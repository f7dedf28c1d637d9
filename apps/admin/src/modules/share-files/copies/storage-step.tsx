import { Alert, Button, Radio, Stack, Text } from '@mantine/core';
import { useMutation } from '@tanstack/react-query';
import { type CopiesResponse, describeStorage, type StorageForm } from '@wardkeep/operator';
import { ErrorNotice, ErrorText, Form, Hint, Icon, SectionCard } from '@wardkeep/ui';
import { type ReactNode, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { send } from '../../../api/request.js';
import { useStepUp } from '../../auth/step-up.js';
import { MakeShareFile } from '../make-share-file.js';
import { guessKind } from './storage-address.js';
import { draftOfLine, parseDraft, type StorageDraft, SUGGESTED_FOLDER } from './storage-draft.js';
import { GuidedFields, StorageFields } from './storage-fields.js';

export interface ChosenStorage {
  /** The line that the sheet shows. */
  readonly name: string;
  /** Absent if the node keeps the storage that it has. */
  readonly form?: StorageForm;
}

/** The answers to "What do you have?". */
const ANSWERS = ['nothing', 'drive', 'usb', 'webdav', 's3'] as const;
type Answer = (typeof ANSWERS)[number];

interface StorageStepProps {
  readonly status: CopiesResponse;
  /** What was entered before, if the guardian has come back. */
  readonly earlier: StorageForm | undefined;
  /** The storage line of the paper that the guardian holds, if this browser knows it. */
  readonly line: string | null;
  /** Whether to offer the storage in use first. */
  readonly keepsStorage: boolean;
  readonly onTested: (storage: ChosenStorage) => Promise<void>;
}

/** Tests a storage and saves nothing, so that no sheet is printed for one that does not work. */
function TestForm(props: {
  readonly hasRclone: boolean;
  /** Returns null while a field is wrong. */
  readonly read: () => ChosenStorage | null;
  readonly onTested: StorageStepProps['onTested'];
  readonly children: ReactNode;
}): React.JSX.Element {
  const { t } = useTranslation();
  const withStepUp = useStepUp();
  const check = useMutation({
    gcTime: 0,
    mutationFn: async (chosen: ChosenStorage) => {
      await withStepUp(() => send('checkStorage', { body: { storage: chosen.form } }));
      await props.onTested(chosen);
    },
  });
  const submit = (): void => {
    const chosen = props.read();
    if (chosen !== null) check.mutate(chosen);
  };
  return (
    <Form noValidate onSubmit={submit}>
      <Stack>
        <ErrorNotice error={props.hasRclone ? null : { code: 'RCLONE_MISSING' }} />
        <Alert color="yellow" icon={<Icon name="warning" />} role="note">
          {t('storage.apart')}
        </Alert>
        {props.children}
        <ErrorNotice error={check.error} />
        <Button type="submit" loading={check.isPending}>
          {t('storage.test')}
        </Button>
      </Stack>
    </Form>
  );
}

const inUseOf = ({ storage }: CopiesResponse): string | null => storage && describeStorage(storage);

/** What the guardian need not type: her earlier entries, or the storage in use unless her paper names another. */
function findKnownDraft({ status, earlier, line }: StorageStepProps): StorageDraft | null {
  if (earlier !== undefined) return earlier;
  if (status.storage === null || status.storage.kind === 'node-file') return null;
  return line === null || line === inUseOf(status) ? status.storage : null;
}

function firstDraft(props: StorageStepProps, answer: 'nothing' | StorageForm['kind']): StorageDraft {
  if (answer === 'nothing') return { kind: 's3', folder: SUGGESTED_FOLDER };
  const { status, line } = props;
  const known = findKnownDraft(props);
  if (known?.kind === answer) return known;
  if (known === null && line?.startsWith('https://') === true) return draftOfLine(answer, line);
  // After a restore she types her sheet's line, to which nothing may be added.
  return { kind: answer, folder: status.sheet !== null && status.storage === null ? '' : SUGGESTED_FOLDER };
}

function NewStorage(props: StorageStepProps & { readonly answer: 'nothing' | StorageForm['kind'] }): React.JSX.Element {
  const { t } = useTranslation();
  const { status, line, answer } = props;
  const [draft, setDraft] = useState(firstDraft(props, answer));
  const [isSubmitted, setSubmitted] = useState(false);
  const known = [line, inUseOf(status)].filter((each) => each !== null);
  const { data: form, error } = parseDraft(draft, known);
  const wrong = isSubmitted ? (error?.issues.map(({ path }) => path[0]) ?? []) : [];
  const read = (): ChosenStorage | null => {
    setSubmitted(true);
    return form === undefined ? null : { name: describeStorage(form), form };
  };
  const Fields = answer === 'nothing' ? GuidedFields : StorageFields;
  return (
    <TestForm hasRclone={status.hasRclone} read={read} onTested={props.onTested}>
      <Fields draft={draft} wrong={wrong} onChange={setDraft} />
      {form === undefined ? null : <StorageLine label={t('storage.goesTo')} line={describeStorage(form)} />}
      {wrong.length === 0 ? null : <ErrorText>{t('storage.correct')}</ErrorText>}
    </TestForm>
  );
}

export function StorageLine({ label, line }: { readonly label: string; readonly line: string }): React.JSX.Element {
  return (
    <div>
      <Text size="sm">{label}</Text>
      <Text className="ward-mono" translate="no">
        {line}
      </Text>
    </div>
  );
}

function StorageChoice(props: StorageStepProps): React.JSX.Element {
  const { t } = useTranslation();
  const { status, line } = props;
  const [answer, setAnswer] = useState<Answer | null>(findKnownDraft(props)?.kind ?? guessKind(line ?? ''));
  const isByHand = answer === 'drive' || answer === 'usb';
  return (
    <>
      <SectionCard title={t('copies.steps.storage')}>
        {line === null ? null : <StorageLine label={t('storage.sheet.names')} line={line} />}
        {line === null && status.sheet !== null && status.storage === null ? (
          <Text size="sm">{t('storage.sheet.type')}</Text>
        ) : null}
        <Radio.Group
          label={t('storage.question')}
          value={answer}
          onChange={(value) => setAnswer(ANSWERS.find((each) => each === value) ?? null)}
        >
          {ANSWERS.map((each) => (
            <Radio
              key={each}
              mt="sm"
              value={each}
              label={t(`storage.answers.${each}.label`)}
              description={t(`storage.answers.${each}.hint`)}
            />
          ))}
        </Radio.Group>
        {isByHand ? (
          <>
            <Text>{t(`storage.answers.${answer}.help`)}</Text>
            <Alert color="yellow" icon={<Icon name="warning" />} role="note">
              {t('storage.byHand')}
            </Alert>
          </>
        ) : null}
        {answer === null || isByHand ? null : <NewStorage key={answer} {...props} answer={answer} />}
      </SectionCard>
      {isByHand ? <MakeShareFile /> : null}
    </>
  );
}

/** Offers the storage in use, or asks what the guardian has. */
export function StorageStep(props: StorageStepProps): React.JSX.Element {
  const { t } = useTranslation();
  const { status } = props;
  const [isEditing, setEditing] = useState(!props.keepsStorage || props.earlier !== undefined);
  const isFixed = status.storage?.kind === 'node-file';
  const name = inUseOf(status);
  if (name === null || (isEditing && !isFixed)) return <StorageChoice {...props} />;
  return (
    <SectionCard title={t('copies.steps.storage')}>
      <TestForm hasRclone={status.hasRclone} read={() => ({ name })} onTested={props.onTested}>
        <StorageLine label={t('storage.goesTo')} line={name} />
        {isFixed ? <Hint>{t('storage.fixed')}</Hint> : null}
      </TestForm>
      {isFixed ? null : (
        <Button variant="subtle" onClick={() => setEditing(true)}>
          {t('copies.goals.storage')}
        </Button>
      )}
    </SectionCard>
  );
}
