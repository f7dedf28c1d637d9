import { Button, Group, NativeSelect, Stack, Text, Textarea } from '@mantine/core';
import { CASE_NOTES, type CaseView } from '@wardkeep/operator';
import { ErrorNotice, Form, Hint, SectionCard, useFormat } from '@wardkeep/ui';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useAdminQuery } from '../../api/queries.js';
import { useAction } from '../../api/use-action.js';
import { ConfirmButton } from '../../shell/confirm-button.js';

const refetch = ['case', 'cases'];

function Assignee({ caseView, mayChange }: Props): React.JSX.Element {
  const { t } = useTranslation();
  const found = useAdminQuery('officers');
  const officers = found.data?.officers ?? [];
  const assign = useAction('assign', { refetch });
  const { claimId, assignedTo } = caseView;
  // Keeps the current assignee in the list even if they may no longer vote.
  const names = assignedTo === null || officers.includes(assignedTo) ? officers : [assignedTo, ...officers];
  return (
    <>
      <NativeSelect
        size="md"
        label={t('desk.assignee')}
        disabled={!mayChange || assign.isPending}
        value={assignedTo ?? ''}
        data={[{ value: '', label: t('desk.nobody') }, ...names]}
        onChange={({ currentTarget: { value } }) =>
          assign.mutate({ params: { claimId }, body: { operator: value === '' ? null : value } })
        }
      />
      <ErrorNotice error={assign.error ?? found.error} />
    </>
  );
}

function Note(props: {
  readonly caseView: CaseView;
  readonly note: CaseView['notes'][number];
  readonly mayRemove: boolean;
}) {
  const { t } = useTranslation();
  const format = useFormat();
  const remove = useAction('removeNote', { refetch });
  const { author, noteId, text, writtenAt } = props.note;
  return (
    <li className="admin-row">
      <Text style={{ whiteSpace: 'pre-wrap' }}>{text}</Text>
      <Group justify="space-between" gap="xs" mt={6}>
        <Hint>
          {author} · {format.time(writtenAt)}
        </Hint>
        {props.mayRemove ? (
          <ConfirmButton
            label={t('desk.remove')}
            question={t('desk.removeAsk')}
            yes={t('desk.removeYes')}
            loading={remove.isPending}
            onYes={() => remove.mutate({ params: { claimId: props.caseView.claimId, noteId } })}
          />
        ) : null}
      </Group>
      <ErrorNotice error={remove.error} />
    </li>
  );
}

function NoteForm({ claimId }: { readonly claimId: string }): React.JSX.Element {
  const { t } = useTranslation();
  const [text, setText] = useState('');
  const add = useAction('addNote', { refetch, onDone: () => setText('') });
  return (
    <Form onSubmit={() => add.mutate({ params: { claimId }, body: { text } })}>
      <Stack gap="sm">
        <Textarea
          label={t('desk.note')}
          autosize
          minRows={2}
          maxLength={CASE_NOTES.characters}
          value={text}
          onChange={(event) => setText(event.currentTarget.value)}
        />
        <ErrorNotice error={add.error} />
        <div>
          <Button type="submit" size="sm" disabled={text.trim() === ''} loading={add.isPending}>
            {t('desk.save')}
          </Button>
        </div>
      </Stack>
    </Form>
  );
}

interface Props {
  readonly caseView: CaseView;
  readonly mayChange: boolean;
}

/** Assignee and notes, which are local to this guardian. */
export function CaseDesk({ caseView, mayChange }: Props): React.JSX.Element {
  const { t } = useTranslation();
  return (
    <SectionCard title={t('desk.title')} text={t('desk.text')}>
      <Assignee caseView={caseView} mayChange={mayChange} />
      {caseView.notes.length === 0 ? null : (
        <ul className="admin-list">
          {caseView.notes.map((note) => (
            <Note key={note.noteId} caseView={caseView} note={note} mayRemove={mayChange} />
          ))}
        </ul>
      )}
      {mayChange ? <NoteForm claimId={caseView.claimId} /> : null}
    </SectionCard>
  );
}
