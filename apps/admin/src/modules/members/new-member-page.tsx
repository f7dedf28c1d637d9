import { Page } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';
import { useNavigate } from 'react-router';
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
  const row = add.data?.rows[0];
  const refusal = row?.outcome === 'refused' ? new ApiError(row.code, 0, row.detail) : null;
  const goOn = ({ rows: [added] }: NonNullable<typeof add.data>): void => {
    if (added?.outcome === 'added') showSlips({ memberIds: [added.memberId], leftOut: 0 });
    if (added?.outcome === 'known') void navigate(`/members/${added.memberId}?known`);
  };
  return (
    <Page title={t('memberList.inviteOne')} text={t('memberList.person.text')} aside={<BackToMembers />}>
      <div className="ward-card">
        <PersonForm
          action={t('memberList.person.invite')}
          isPending={add.isPending}
          error={add.error ?? refusal}
          onSubmit={(member) => add.mutate({ body: { members: [member] } }, { onSuccess: goOn })}
        />
      </div>
    </Page>
  );
}
