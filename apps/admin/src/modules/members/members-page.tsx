import { Anchor, Button, Group, NativeSelect, Text, TextInput } from '@mantine/core';
import type { MemberView } from '@wardkeep/operator';
import { EmptyState, ErrorNotice, Hint, Icon, Page, useSaving } from '@wardkeep/ui';
import { useMemo, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { Link } from 'react-router';
import { useAdminQuery, useMe } from '../../api/queries.js';
import { Loading } from '../../shell/loading.js';
import { encodeMemberExport, hasStanding, STANDINGS } from './member-export.js';
import { fitsSearch, nameOf, needsSlip } from './member-facts.js';
import { MembersTable } from './members-table.js';
import { Paged } from './pager.js';
import { useShowSlips } from './slips/slip-choice.js';
import { useInviting } from './use-inviting.js';

function MemberSection(props: {
  readonly members: readonly MemberView[];
  readonly mayInvite: boolean;
}): React.JSX.Element {
  const { t, i18n } = useTranslation();
  const saving = useSaving();
  const showSlips = useShowSlips();
  const [search, setSearch] = useState('');
  const [lacking, setLacking] = useState<(typeof STANDINGS)[number]>();
  const members = useMemo(() => {
    const collator = new Intl.Collator(i18n.language);
    return props.members.toSorted((a, b) => collator.compare(nameOf(a.identity), nameOf(b.identity)));
  }, [props.members, i18n.language]);
  const shown = members.filter(
    (member) => (lacking === undefined || !hasStanding(member, lacking)) && fitsSearch(member, search),
  );
  const memberIds = shown.filter(needsSlip).map(({ memberId }) => memberId);
  const counts = Object.fromEntries(
    STANDINGS.map((each) => [each, members.filter((member) => hasStanding(member, each)).length]),
  );
  const download = (): void =>
    saving.download({
      name: 'members.csv',
      type: 'text/csv;charset=utf-8',
      content: encodeMemberExport(members, t, navigator.language),
    });
  return (
    <>
      <Text fw={600}>{t('memberList.summary', { all: members.length, ...counts })}</Text>
      <Group align="flex-end">
        <TextInput
          type="search"
          flex="2 1 14rem"
          label={t('memberList.search')}
          autoComplete="off"
          value={search}
          onChange={(event) => setSearch(event.currentTarget.value)}
        />
        <NativeSelect
          size="md"
          flex="1 1 12rem"
          label={t('memberList.show')}
          value={lacking ?? ''}
          data={[
            { value: '', label: t('memberList.everyone') },
            ...STANDINGS.map((value) => ({ value, label: t(`memberList.lacking.${value}`) })),
          ]}
          onChange={(event) => setLacking(STANDINGS.find((each) => each === event.currentTarget.value))}
        />
      </Group>
      <Group gap="sm">
        {props.mayInvite && memberIds.length > 0 ? (
          <Button size="sm" variant="default" onClick={() => showSlips({ memberIds, leftOut: 0 })}>
            {t('memberList.slipsFor', { count: memberIds.length })}
          </Button>
        ) : null}
        <Button size="sm" variant="default" leftSection={<Icon name="download" size={16} />} onClick={download}>
          {t('memberList.export')}
        </Button>
      </Group>
      {saving.notice}
      {shown.length === 0 ? (
        <Text role="status">{t('memberList.nobody')}</Text>
      ) : (
        <Paged key={`${lacking} ${search}`} items={shown}>
          {(page) => <MembersTable members={page} />}
        </Paged>
      )}
      <Hint>{t('memberList.legend')}</Hint>
    </>
  );
}

/** The people whom this guardian has invited by name. Other guardians have their own lists. */
export default function MembersPage(): React.JSX.Element {
  const { t } = useTranslation();
  const maySee = useMe().data?.role !== 'viewer';
  const list = useAdminQuery('memberList', { everyMs: 30_000, isWanted: maySee });
  const { mayInvite, notices, error } = useInviting();
  const members = list.data?.members;
  return (
    <Page title={t('memberList.title')} text={t('memberList.text')}>
      {notices}
      {mayInvite ? (
        <Group gap="sm">
          <Button component={Link} to="/members/new" leftSection={<Icon name="plus" />}>
            {t('memberList.inviteOne')}
          </Button>
          <Button component={Link} to="/members/list" variant="light" leftSection={<Icon name="people" />}>
            {t('memberList.inviteList')}
          </Button>
        </Group>
      ) : null}
      <ErrorNotice error={list.error ?? error} />
      {list.isLoading ? <Loading /> : null}
      {maySee ? null : <Text>{t('memberList.notForViewers')}</Text>}
      {members?.length === 0 && mayInvite ? (
        <EmptyState icon="people" title={t('memberList.emptyTitle')} text={t('memberList.emptyText')} />
      ) : null}
      {members === undefined || members.length === 0 ? null : <MemberSection members={members} mayInvite={mayInvite} />}
      <Text>
        {t('memberList.openText')}{' '}
        <Anchor component={Link} to="/members/invites" underline="always">
          {t('invites.title')}
        </Anchor>
      </Text>
    </Page>
  );
}
