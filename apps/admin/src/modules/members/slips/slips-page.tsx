import { Alert, Button, Group, Text } from '@mantine/core';
import { useQueryClient } from '@tanstack/react-query';
import type { MemberView, SlipView } from '@wardkeep/operator';
import { ErrorNotice, Icon, Page } from '@wardkeep/ui';
import { useEffect, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { Link, Navigate } from 'react-router';
import { useAdminQuery } from '../../../api/queries.js';
import { useAction } from '../../../api/use-action.js';
import { Loading } from '../../../shell/loading.js';
import { PrintButton } from '../../../shell/print-button.js';
import { BackToMembers } from '../back-link.js';
import { needsSlip } from '../member-facts.js';
import { Pager } from '../pager.js';
import { ProgressLine } from '../progress-line.js';
import { useShowSlips, useSlipChoice } from './slip-choice.js';
import { Slips } from './slips.js';

/** Ten sheets of paper. A phone cannot draw many more codes at once. */
const SLIPS_AT_ONCE = 40;

/** Asks for one slip after another. The node returns an open slip again, so starting over makes no second one. */
function SlipBundle({ members }: { readonly members: readonly MemberView[] }): React.JSX.Element {
  const { t } = useTranslation();
  const queries = useQueryClient();
  const [made, setMade] = useState<ReadonlyMap<string, SlipView>>(new Map());
  const { mutate, reset, error } = useAction('memberSlip');
  const memberId = members.find((member) => !made.has(member.memberId))?.memberId;
  const isStopped = error !== null;
  useEffect(() => {
    if (memberId === undefined) void queries.invalidateQueries({ queryKey: ['memberList'] });
    if (memberId === undefined || isStopped) return;
    const onSuccess = (slip: SlipView): void => setMade((before) => new Map(before).set(memberId, slip));
    mutate({ params: { memberId }, body: {} }, { onSuccess });
  }, [memberId, isStopped, mutate, queries]);
  const slips = members.flatMap((member) => {
    const slip = made.get(member.memberId);
    return slip === undefined ? [] : { member, slip };
  });
  // Another operator may have erased the member whose slip failed.
  const goOn = (): void => void queries.invalidateQueries({ queryKey: ['memberList'] }).then(reset);
  const [done, total] = [slips.length, members.length];
  return (
    <>
      {memberId === undefined ? (
        <Group gap="sm">
          <Text role="status">{t('memberList.slips.ready', { count: done })}</Text>
          {done === 0 ? null : <PrintButton />}
        </Group>
      ) : (
        <ProgressLine text={t('memberList.slips.making', { done, total })} done={done} total={total} />
      )}
      <ErrorNotice error={error}>
        <Button size="sm" onClick={goOn}>
          {t('memberList.goOn')}
        </Button>
        {done === 0 ? null : <PrintButton />}
      </ErrorNotice>
      <Slips slips={slips} />
    </>
  );
}

export default function SlipsPage(): React.JSX.Element {
  const { t } = useTranslation();
  const choice = useSlipChoice();
  const showSlips = useShowSlips();
  const list = useAdminQuery('memberList');
  if (choice === null) return <Navigate replace to="/members" />;
  const { memberIds, leftOut, page } = choice;
  const byId = new Map(list.data?.members.map((member) => [member.memberId, member]));
  const members = memberIds
    .slice(page * SLIPS_AT_ONCE, (page + 1) * SLIPS_AT_ONCE)
    .flatMap((memberId) => byId.get(memberId) ?? [])
    .filter(needsSlip);
  return (
    <Page title={t('memberList.slips.title')} text={t('memberList.slips.text')} aside={<BackToMembers />}>
      {leftOut === 0 ? null : (
        <Alert color="orange" icon={<Icon name="warning" />} title={t('memberList.slips.leftOut', { count: leftOut })}>
          <Link to="/members/list">{t('memberList.slips.backToList')}</Link>
        </Alert>
      )}
      <Pager
        page={page}
        size={SLIPS_AT_ONCE}
        total={memberIds.length}
        onChange={(next) => showSlips({ ...choice, page: next })}
      />
      <ErrorNotice error={list.error} />
      {list.isPending ? <Loading /> : null}
      {/* An older copy of the list may lack the people who were just added. */}
      {list.data === undefined || (!list.isFetchedAfterMount && list.isFetching) ? null : (
        <SlipBundle key={page} members={members} />
      )}
    </Page>
  );
}
