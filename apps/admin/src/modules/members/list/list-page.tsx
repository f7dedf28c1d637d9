import { Button, Group, Text } from '@mantine/core';
import { ErrorNotice, Page, useNow } from '@wardkeep/ui';
import { useMemo, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useAdminQuery } from '../../../api/queries.js';
import { Loading } from '../../../shell/loading.js';
import { BackToMembers } from '../back-link.js';
import { useGuardiansCountry } from '../country-select.js';
import { useShowSlips } from '../slips/slip-choice.js';
import { AddPeople } from './add-people.js';
import { comparePeople } from './compare-people.js';
import { type ListDraft, useListDraft } from './list-draft.js';
import { ListInput } from './list-input.js';
import { FaultList, NamesakeNotice, OtherNumbers, PeopleTable } from './list-preview.js';
import { ListQuestions } from './list-questions.js';
import { type MemberList, readMemberList } from './read-list.js';

const HOUR_MS = 3_600_000;

/** The people of a settled list beside this guardian's members, and the button that invites them. */
function ListPeople(props: { readonly list: MemberList; readonly onAllAdded: () => void }): React.JSX.Element {
  const { t } = useTranslation();
  const { list } = props;
  const showSlips = useShowSlips();
  const { data, error, isPending } = useAdminQuery('memberList');
  const now = useNow(HOUR_MS);
  const [others, setOthers] = useState<readonly number[]>([]);
  const people = useMemo(() => comparePeople(list.people, data?.members ?? [], others, now), [list, data, others, now]);
  const known = people.filter((person) => person.known !== undefined).length;
  const finish = (memberIds: string[], refused: number): void => {
    const leftOut = list.faults.length + refused;
    if (leftOut === 0) props.onAllAdded();
    showSlips({ memberIds, leftOut });
  };
  return (
    <>
      <ErrorNotice error={error} />
      {isPending ? <Loading /> : null}
      {data === undefined ? null : (
        <>
          <Text fw={600}>
            {t('memberList.list.found', { count: people.length })}{' '}
            {known === 0 ? null : t('memberList.list.foundKnown', { count: known })}
          </Text>
          <OtherNumbers people={people} others={others} onChange={setOthers} />
          <NamesakeNotice people={people} />
          <PeopleTable people={people} />
          <AddPeople people={people} onAdded={finish} />
        </>
      )}
    </>
  );
}

function useList(draft: ListDraft | null) {
  const country = useGuardiansCountry();
  const now = useNow(HOUR_MS);
  return useMemo(() => {
    if (draft === null) return null;
    const answers = { ...draft.answers, country: draft.answers.country ?? country };
    const list = readMemberList(draft.text, answers, now);
    return 'fault' in list ? null : { list, answers };
  }, [draft, country, now]);
}

/** Takes a list, shows what was understood, and only then invites anyone. */
export default function ListPage(): React.JSX.Element {
  const { t } = useTranslation();
  const [draft, setDraft] = useListDraft();
  const [isEditing, setEditing] = useState(false);
  const read = useList(draft);
  if (draft === null || read === null || isEditing) {
    // Other answers may not fit the new text, which can be another list.
    const take = (text: string): void => {
      setDraft(text === draft?.text ? draft : { text, answers: { country: draft?.answers.country } });
      setEditing(false);
    };
    return (
      <Page key="input" title={t('memberList.inviteList')} text={t('memberList.list.text')} aside={<BackToMembers />}>
        <ListInput text={draft?.text ?? ''} onList={take} />
      </Page>
    );
  }
  const { list, answers } = read;
  return (
    <Page
      key="review"
      title={t('memberList.list.review')}
      text={t('memberList.list.reviewText')}
      aside={<BackToMembers />}
    >
      <Group gap="sm">
        <Button size="sm" variant="default" onClick={() => setEditing(true)}>
          {t('memberList.list.edit')}
        </Button>
        <Button size="sm" variant="default" onClick={() => setDraft(null)}>
          {t('memberList.list.discard')}
        </Button>
      </Group>
      <ListQuestions
        list={list}
        answers={answers}
        onAnswer={(answer) => setDraft({ ...draft, answers: { ...draft.answers, ...answer } })}
      />
      <FaultList faults={list.faults} />
      {list.isSettled && list.people.length > 0 ? <ListPeople list={list} onAllAdded={() => setDraft(null)} /> : null}
    </Page>
  );
}
