import { Alert, Button, Group, Text } from '@mantine/core';
import type { NewMember } from '@wardkeep/operator';
import { Icon, Page } from '@wardkeep/ui';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { Link, useNavigate } from 'react-router';
import { ApiError } from '../../api/request.js';
import { useAction } from '../../api/use-action.js';
import { BackToMembers } from './back-link.js';
import { PersonForm } from './person-form.js';
import { useShowSlips } from './slips/slip-choice.js';

export default function NewMemberPage(): React.JSX.Element {
  const { t } = useTranslation();
  const navigate = useNavigate();
  const showSlips = useShowSlips();
  const add = useAction('addMembers', { refetch: ['memberList'] });
  const [typed, setTyped] = useState<NewMember>();
  const row = add.data?.rows[0];
  const refusal = row?.outcome === 'refused' ? new ApiError(row.code, 0, row.detail) : null;
  const goOn = ({ rows: [added] }: NonNullable<typeof add.data>): void => {
    if (added?.outcome === 'added') showSlips({ memberIds: [added.memberId], leftOut: 0 });
    if (added?.outcome === 'known' && added.hasOtherNumber !== true) void navigate(`/members/${added.memberId}?known`);
  };
  const send = (member: NewMember): void => {
    setTyped(member);
    add.mutate({ body: { members: [member] } }, { onSuccess: goOn });
  };
  return (
    <Page title={t('memberList.inviteOne')} text={t('memberList.person.text')} aside={<BackToMembers />}>
      <div className="ward-card">
        <PersonForm
          action={t('memberList.person.invite')}
          isPending={add.isPending}
          error={add.error ?? refusal}
          onSubmit={send}
        />
      </div>
      {typed !== undefined && row?.outcome === 'known' && row.hasOtherNumber === true ? (
        <Alert color="orange" icon={<Icon name="warning" />} title={t('memberList.list.namesakes')}>
          <Text size="sm" mb="xs">
            {t('memberList.person.otherNumber')}
          </Text>
          <Group gap="sm">
            <Button size="sm" component={Link} to={`/members/${row.memberId}?known`}>
              {t('memberList.person.same')}
            </Button>
            <Button size="sm" variant="default" onClick={() => send({ ...typed, isNamesake: true })}>
              {t('memberList.person.other')}
            </Button>
          </Group>
        </Alert>
      ) : null}
    </Page>
  );
}
